package org.gavel.node.cli.event;

import java.nio.file.Path;
import org.gavel.node.event.BackupRestorer;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.EventNetwork;
import org.gavel.node.event.Events;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Continues an event from a backup. */
@Command(
        name = "restore",
        description = "Continues an event from a backup, under a new name, and starts this computer's node in the"
                + " background. The event must not be running anywhere on the network.")
final class RestoreCommand extends EventCommand {
    @Parameters(paramLabel = "FILE", description = "a file that 'event backup' has saved")
    Path file;

    @Mixin
    PassphraseOption passphrase;

    @Mixin
    NetworkOptions where;

    @Override
    void run(Events events) throws InterruptedException {
        EventNetwork network = where.network();
        BackupRestorer.check(file);
        EventFolder folder = BackupRestorer.restore(events, file, passphrase.read(context, "the backup"), network);
        printStarted(folder, toJson(folder));
    }
}
