package org.gavel.node.cli.event;

import java.nio.file.Path;
import org.gavel.node.event.BackupSaver;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.Events;
import org.gavel.node.event.SavedBackup;
import org.gavel.node.text.SystemText;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Saves an event as one file. */
@Command(
        name = "backup",
        description = "Saves a running event with its photos as one file, which is encrypted with its passphrase.")
final class BackupCommand extends SavedEventCommand {
    @Parameters(index = "1", paramLabel = "FILE", description = "a new file, or an earlier backup to replace")
    Path file;

    @Override
    void run(Events events, EventFolder folder) throws InterruptedException {
        SavedBackup backup = BackupSaver.save(folder, file);
        print(
                Json.object(
                        "file", SystemText.name(backup.file()),
                        "pictures", backup.pictures(),
                        "missingPictures", backup.missingPictures()),
                backup.sentence(),
                "Only the event's passphrase opens it, so keep a copy of " + SystemText.name(folder.passphraseFile())
                        + " elsewhere.");
    }
}
