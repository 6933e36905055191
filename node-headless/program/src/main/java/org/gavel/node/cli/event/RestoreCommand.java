package org.gavel.node.cli.event;

import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.gavel.node.cli.command.Question;
import org.gavel.node.event.BackupRestorer;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.EventNetwork;
import org.gavel.node.event.Events;
import org.gavel.node.event.RestoredBackup;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Continues an event from a backup. */
@Command(
        name = "restore",
        description = "Continues an event from a backup, under a new name, and starts this computer's node in the"
                + " background. What was open waits in a break. The event must not be running anywhere on the network.")
final class RestoreCommand extends EventCommand {
    @Parameters(paramLabel = "FILE", description = "a file that 'event backup' has saved")
    Path file;

    @Mixin
    PassphraseOption passphrase;

    @Mixin
    NetworkOptions where;

    @Option(names = "--yes", description = "do not ask, even if the backup was saved as incomplete")
    boolean yes;

    @Override
    void run(Events events) throws InterruptedException {
        EventNetwork network = where.network();
        BackupRestorer.check(file);
        Phrase words = passphrase.read(context, "the backup");
        Question.confirm(context, yes, BackupRestorer.entry(file, words));
        RestoredBackup backup = BackupRestorer.restore(events, file, words, network);
        EventFolder folder = events.saved().find(backup.name());
        printStarted(
                folder,
                Json.add(
                        toJson(folder),
                        "savedAtMs",
                        backup.savedAt().toEpochMilli(),
                        "openSales",
                        Json.array(
                                backup.openSales(),
                                sale -> Json.object(
                                        "auctionId", sale.id(), "title", sale.title(), "paused", sale.paused()))),
                backup.sentence());
        UnaryOperator<String> resume = id -> "run 'gavel-node clerk " + id + " resume --event " + backup.name() + "'.";
        backup.saleSentences(
                        sale -> resume.apply(sale)
                                + " If you are not its clerk yet, first run that command with 'desk' in place of 'resume'.",
                        resume)
                .forEach(context.lines()::err);
    }
}
