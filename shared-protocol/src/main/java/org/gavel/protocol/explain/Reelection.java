package org.gavel.protocol.explain;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;

/**
 * Says why a leader was elected again.
 *
 * @param node the node that the reason is about
 * @param withoutQuorum true if an earlier attempt failed because no quorum answered
 */
public record Reelection(Reason reason, Uid node, boolean withoutQuorum) {
    /** The start of the sentence with which a candidate reports that too few replicas answered. */
    private static final String NO_QUORUM = "no majority";

    /** What led to the election. */
    public enum Reason {
        /** The node suspected the leader, which may have continued to serve the others. */
        LOST_CONTACT,
        /** The node was confirmed dead, and only a new epoch could leave it out of the quorum. */
        CONFIRMED_DEAD,
        /** The node called the election, and no event shows a suspicion against the leader. */
        CALLED
    }

    /**
     * Returns the reason that the events hold, if any.
     *
     * @param verdicts the suspicions against the leader
     * @param since the group's events since the leader last began to serve
     */
    static Optional<Reelection> of(List<TraceEvent> verdicts, List<TraceEvent> since) {
        boolean withoutQuorum = since.stream()
                .anyMatch(e -> e.is(TraceKind.TAKE_OVER_FAILED) && e.sentence().startsWith(NO_QUORUM));
        return Stream.of(
                        earliest(verdicts, e -> true)
                                .map(e -> new Reelection(Reason.LOST_CONTACT, e.node(), withoutQuorum)),
                        earliest(since, e -> e.is(TraceKind.FRESH_EPOCH))
                                .map(e -> new Reelection(Reason.CONFIRMED_DEAD, e.subject(), withoutQuorum)),
                        earliest(since, e -> e.is(TraceKind.STARTED))
                                .map(e -> new Reelection(Reason.CALLED, e.node(), withoutQuorum)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<TraceEvent> earliest(List<TraceEvent> events, Predicate<TraceEvent> test) {
        return events.stream().filter(test).min(Comparator.comparingLong(TraceEvent::atMs));
    }

    /** Returns the reason as a sentence, such as "birch lost contact with amber." */
    String sentence(Uid leader, ElectionAccount.Names names) {
        String what =
                switch (reason) {
                    case LOST_CONTACT -> " lost contact with " + names.node(leader);
                    case CONFIRMED_DEAD -> " was confirmed dead and had to be left out of the quorum";
                    case CALLED -> " called an election";
                };
        return names.node(node) + what + (withoutQuorum ? ", and an election found no quorum." : ".");
    }
}
