package org.gavel.node.cli.event;

import java.nio.file.Path;
import org.gavel.node.event.BackupSaver;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.Events;
import org.gavel.node.event.SavedBackup;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves an event as one file. */
@Command(
        name = "backup",
        description = "Saves a running event with its photos as one file, which is encrypted with its passphrase.")
final class BackupCommand extends SavedEventCommand {
    @Parameters(index = "1", paramLabel = "FILE", description = "a new file, or an earlier backup to replace")
    Path file;

    @Option(names = "--old-copy", description = "save what this computer had when it was removed from the event")
    boolean oldCopy;

    @Override
    void run(Events events, EventFolder folder) throws InterruptedException {
        SavedBackup backup = oldCopy ? BackupSaver.saveOldCopy(folder, file) : BackupSaver.save(folder, file);
        print(
                Json.object(
                        "file",
                        SystemText.name(backup.file()),
                        "pictures",
                        backup.pictures(),
                        "missingPictures",
                        backup.missingPictures(),
                        "warnings",
                        Json.array(backup.warnings(), warning -> warning),
                        "incomplete",
                        backup.incomplete() ? true : null),
                backup.sentence(),
                "Only the event's passphrase opens it, so keep a copy of " + SystemText.name(folder.passphraseFile())
                        + " elsewhere.");
        backup.warnings().stream().map(PlainText::line).forEach(context.lines()::err);
        if (backup.incomplete() && !oldCopy) {
            exitCode = ExitCode.INCOMPLETE;
        }
    }
}
