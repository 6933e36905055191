package org.gavel.protocol.explain;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.ElectionRecord.Part;

/** Reads an election's record from the event in which the nominee, or any other member, has kept it. */
public record Nomination(TraceEvent event) {
    /** Returns the latest record among the events. The nominee's own copy has the most exact times. */
    public static Optional<Nomination> latest(List<TraceEvent> events, Predicate<Nomination> isWanted) {
        return events.stream()
                .filter(event -> event.facts() != null && event.facts().election() != null)
                .sorted(Comparator.comparingLong(TraceEvent::epoch).thenComparing(e -> e.is(TraceKind.NOMINATED)))
                .map(Nomination::new)
                .filter(isWanted)
                .reduce((first, second) -> second);
    }

    /** Returns the nomination in a new leader's record. It has no members if no election was held. */
    public static Nomination in(TraceEvent report) {
        return new Nomination(report.withRecord(report.succession().election()));
    }

    /** Returns the nomination in this node's record as the new leader, or else its latest one. */
    public static Optional<Nomination> of(Uid nominee, List<TraceEvent> events) {
        return events.stream()
                .filter(event -> event.succession() != null && event.subject().equals(nominee))
                .filter(report -> !report.succession().election().parts().isEmpty())
                .reduce((first, second) -> second)
                .map(Nomination::in)
                .or(() -> latest(events, found -> found.event.subject().equals(nominee)));
    }

    public List<Uid> members(Part part) {
        return event.facts().election().members(part);
    }

    public ElectionCause recorded() {
        return event.facts().election().cause();
    }

    /** Returns what happened to the previous leader. */
    public Cause cause() {
        return switch (recorded().kind()) {
            case NONE, NOT_LEADING -> Cause.UNKNOWN;
            case STEPPED_DOWN -> Cause.YIELDED;
            case FAILED ->
                recorded().finding() != null && recorded().finding().showsCrash() ? Cause.ENDED : Cause.SILENT;
        };
    }
}
