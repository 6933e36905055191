package org.gavel.desktop.screens.learn;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gavel.desktop.screens.learn.lesson.Diagram;
import org.gavel.desktop.screens.learn.lesson.Diagram.Cell;
import org.gavel.desktop.screens.learn.lesson.Diagram.Row;
import org.gavel.desktop.screens.learn.lesson.Diagram.Table;
import org.gavel.desktop.screens.learn.lesson.Diagram.Tone;
import org.gavel.node.verification.mutation.LogFrame;
import org.gavel.node.verification.mutation.LogFrame.Entry;
import org.gavel.node.verification.mutation.LogFrame.Replica;

/** Draws the replicas' logs in the scenario of a broken rule, with one table for each auction. */
final class RuleLogs {
    /** This many bids fit side by side, in all tables together. */
    private static final int COLUMNS_MAX = 4;

    private RuleLogs() {}

    static Diagram draw(LogFrame frame) {
        Map<Long, List<Replica>> auctions = frame.replicas().stream()
                .collect(Collectors.groupingBy(Replica::group, LinkedHashMap::new, Collectors.toList()));
        int columns = Math.max(1, COLUMNS_MAX / (auctions.size() * auctions.size()));
        List<Table> tables = auctions.values().stream()
                .map(replicas -> table(replicas, columns))
                .toList();
        return new Diagram("Logs", frame.caption(), List.of(), List.of(), tables);
    }

    private static Table table(List<Replica> replicas, int columns) {
        List<Long> indexes = replicas.stream()
                .flatMap(replica -> replica.entries().stream())
                .map(Entry::index)
                .distinct()
                .sorted()
                .toList();
        List<Long> shown = indexes.subList(Math.max(0, indexes.size() - columns), indexes.size());
        List<Row> rows = new ArrayList<>();
        for (Replica replica : replicas) {
            List<Cell> cells = replica.entries().stream()
                    .filter(entry -> shown.contains(entry.index()))
                    .map(RuleLogs::cell)
                    .toList();
            rows.add(new Row(replica.node(), replica.role(), cells));
        }
        String which = shown.size() < indexes.size() ? "The latest bids" : "Bids";
        return new Table(which + " in each log of " + replicas.get(0).auctionId(), rows);
    }

    private static Cell cell(Entry entry) {
        String number = "#" + entry.index() + " ";
        return switch (entry.state()) {
            case STORED -> new Cell(number + entry.label(), Tone.WAITING);
            case ACCEPTED -> new Cell(number + entry.label(), Tone.DONE);
            case MISSING -> new Cell(number + "missing", Tone.MISSING);
        };
    }
}
