package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gavel.desktop.screens.learn.lesson.Diagram.Cell;
import org.gavel.desktop.screens.learn.lesson.Diagram.Row;
import org.gavel.desktop.screens.learn.lesson.Diagram.Table;
import org.gavel.desktop.screens.learn.lesson.Diagram.Tone;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/** Counts the hops of each token, and draws the elections of a lesson side by side. */
final class TokenCounts {
    private final List<Table> elections = new ArrayList<>();

    /** Adds the election in these events, and returns the diagram of all that were added. */
    Diagram add(String name, List<TraceEvent> events) {
        Map<Uid, Integer> hops = new TreeMap<>();
        events.stream()
                .filter(event -> event.is(TraceKind.TOKEN_SENT))
                .forEach(event -> hops.merge(event.subject(), 1, Integer::sum));
        List<Row> rows = new ArrayList<>();
        hops.forEach((uid, count) -> rows.add(new Row(
                uid.shortForm(), Plurals.count(count, "hop"), Collections.nCopies(count, new Cell("", Tone.TOKEN)))));
        int total = hops.values().stream().mapToInt(Integer::intValue).sum();
        elections.add(new Table(name + ": " + total + " messages", rows));
        return new Diagram("Token messages", "Each square is one hop of a token.", List.of(), List.of(), elections);
    }
}
