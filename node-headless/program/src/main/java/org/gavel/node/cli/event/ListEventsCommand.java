package org.gavel.node.cli.event;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.cli.output.TerminalColumns;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.Events;
import org.gavel.node.event.SavedEvent;
import org.gavel.node.event.SavedEvents;
import org.gavel.protocol.text.PlainText;
import picocli.CommandLine.Command;

/** Lists the events that this computer remembers. */
@Command(name = "list", description = "Lists the events that this computer has created or joined.")
final class ListEventsCommand extends EventCommand {
    @Override
    void run(Events events) {
        List<SavedEvent> all = events.saved().all(context.lines()::err);
        List<List<String>> rows = new ArrayList<>(List.of(List.of("NAME", "TITLE", "STATE", "LAST USED")));
        for (SavedEvent event : all) {
            EventFolder folder = events.saved().find(event.name());
            print(toJson(folder));
            rows.add(List.of(
                    event.name(),
                    PlainText.line(event.title()),
                    !event.runsNodes() ? "desk" : folder.isRunning() ? "running" : "stopped",
                    LocalDate.ofInstant(Instant.ofEpochMilli(event.lastUsedMs()), ZoneId.systemDefault())
                            .toString()));
        }
        List<EventFolder> notJoined = events.saved().ofOtherComputers();
        if (all.isEmpty() && notJoined.isEmpty()) {
            context.lines().err("this computer has no event yet; 'event create TITLE --currency SIGN' creates one");
        } else if (!all.isEmpty() && !json) {
            TerminalColumns.aligned(rows).forEach(context.lines()::out);
        }
        notJoined.forEach(folder -> context.lines().err(SavedEvents.notOurs(folder)));
    }
}
