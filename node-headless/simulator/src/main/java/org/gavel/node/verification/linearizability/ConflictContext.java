package org.gavel.node.verification.linearizability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.gavel.node.verification.linearizability.Contradiction.Bar;
import org.gavel.node.verification.linearizability.Contradiction.Role;

/** Selects the operations to show with a contradiction: those involved in it, and their neighbours in time. */
final class ConflictContext {
    private static final int CONCURRENT_MAX = 8;
    private static final int BEFORE_MAX = 4;

    private final Conflict conflict;
    private final LineDetails notes;
    private final OperationText text;
    private final List<Operation> shown;
    private final List<Integer> moments;
    private final Map<Integer, Integer> places = new HashMap<>();

    /**
     * @param failing the shortest prefix of the history that fails
     * @param order an order that explains every answer except the last; empty if none is known
     */
    ConflictContext(AuctionHistory failing, Conflict conflict, List<Operation> order) {
        this.conflict = conflict;
        notes = failing.notes();
        text = new OperationText(notes);
        List<Operation> rest = failing.operations().stream()
                .filter(o -> o != conflict.wrong() && !conflict.against().contains(o) && o.op() != Op.RESULT)
                .sorted(Comparator.comparingInt(this::distance))
                .toList();
        shown = Stream.of(
                        Stream.of(conflict.wrong()),
                        conflict.against().stream(),
                        rest.stream().filter(o -> distance(o) == 0).limit(CONCURRENT_MAX),
                        rest.stream().filter(o -> distance(o) > 0).limit(BEFORE_MAX))
                .flatMap(s -> s)
                .sorted(Comparator.comparingInt(Operation::invokedAt))
                .toList();
        TreeSet<Integer> lines = new TreeSet<>();
        shown.forEach(o -> {
            lines.add(o.invokedAt());
            lines.add(o.returnedAt());
        });
        lines.remove(Operation.NEVER);
        moments = new ArrayList<>(lines);
        order.stream()
                .filter(o -> o.invokedAt() > 0
                        && o.invokedAt() != conflict.wrong().invokedAt()
                        && shown.stream().anyMatch(s -> s.invokedAt() == o.invokedAt()))
                .forEach(o -> places.put(o.invokedAt(), places.size() + 1));
    }

    /** Returns the number of lines between this operation and the wrong one, or 0 if they overlap. */
    private int distance(Operation o) {
        int end = o.isAnswered() ? o.returnedAt() : o.invokedAt();
        return Math.max(0, conflict.wrong().invokedAt() - end);
    }

    Contradiction show() {
        return new Contradiction(
                conflict.sentence(), shown.stream().map(this::bar).toList(), moments.size());
    }

    /**
     * Returns the row label: the client, plus its process if the client has concurrent operations. Waiting for the
     * result overlaps everything else, so it gets its own row.
     */
    private String row(Operation o) {
        String client = text.name(o);
        boolean several = shown.stream()
                .anyMatch(p -> p != o
                        && p.client().equals(o.client())
                        && shown.stream().anyMatch(q -> areConcurrent(p, q)));
        return o.op() == Op.RESULT
                ? client + " (watching)"
                : several && !client.equals(o.process()) ? client + " (" + o.process() + ")" : client;
    }

    private static boolean areConcurrent(Operation one, Operation other) {
        return one.client().equals(other.client())
                && !one.process().equals(other.process())
                && one.op() != Op.RESULT
                && other.op() != Op.RESULT
                && one.invokedAt() < other.returnedAt()
                && other.invokedAt() < one.returnedAt();
    }

    private Bar bar(Operation o) {
        Role role =
                o == conflict.wrong() ? Role.IMPOSSIBLE : conflict.against().contains(o) ? Role.AGAINST : Role.AROUND;
        String from = notes.time(o.invokedAt(), true);
        String to = o.isAnswered() ? notes.time(o.returnedAt(), true) : "";
        return new Bar(
                role,
                text.name(o),
                row(o),
                text.asked(o),
                text.answer(o),
                moments.indexOf(o.invokedAt()),
                o.isAnswered() ? moments.indexOf(o.returnedAt()) : moments.size(),
                notes.places(o),
                o.isAnswered(),
                from.isEmpty() && to.isEmpty() ? "" : from + " to " + (to.isEmpty() ? "?" : to),
                places.getOrDefault(o.invokedAt(), 0));
    }
}
