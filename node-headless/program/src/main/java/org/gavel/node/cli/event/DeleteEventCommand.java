package org.gavel.node.cli.event;

import com.google.gson.JsonObject;
import org.gavel.node.cli.command.Question;
import org.gavel.node.event.EventException;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.EventSentences;
import org.gavel.node.event.Events;
import org.gavel.node.event.LocalChecks;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Deletes an event from this computer. */
@Command(
        name = "delete",
        description =
                "Stops an event on this computer, and deletes its data and its passphrase here. Save the results first.")
final class DeleteEventCommand extends SavedEventCommand {
    @Option(names = "--yes", description = "delete without asking")
    boolean yes;

    @Override
    void run(Events events, EventFolder folder) throws InterruptedException {
        if (!yes) {
            String risk = risk(folder);
            Question.requireSomebody(context, risk); // The passphrase must not end up in a script's log.
            Question.ask(context, risk + passphraseReminder(folder), "Delete the event?");
        }
        events.delete(folder);
        JsonObject deleted = Json.object("deleted", folder.name());
        print(deleted, "The event " + folder.name() + " is deleted from this computer.");
    }

    private static String passphraseReminder(EventFolder folder) {
        try {
            return " " + EventSentences.keepPassphrase() + " " + folder.passphrase() + ".";
        } catch (EventException e) {
            return " The event's backups open only with its five words, which this computer can no longer read.";
        }
    }

    /** An event whose file is damaged can be deleted too. */
    private static String risk(EventFolder folder) {
        try {
            if (folder.hasOldCopies()) {
                return LocalChecks.OLD_COPIES + " " + EventSentences.deletion(folder.read());
            }
            return EventSentences.deletion(folder.read())
                    + " To keep the results, first run 'gavel-node results --save FILE --event " + folder.name() + "'.";
        } catch (EventException e) {
            return e.getMessage() + " Deleting it cannot be undone.";
        }
    }
}
