package org.gavel.protocol.explain;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.wire.ElectionCause;

/**
 * Says why a leader was elected again.
 *
 * @param node the node that the reason is about
 * @param withoutQuorum true if an earlier attempt got no quorum of promises
 */
public record Reelection(Reason reason, Uid node, boolean withoutQuorum) {
    /** What led to the election. */
    public enum Reason {
        /** The node suspected the leader, which may have continued to serve the others. */
        LOST_CONTACT,
        /** The node was confirmed dead, and only a new epoch could leave it out of the quorum. */
        CONFIRMED_DEAD,
        /** The node called the election, and the record holds no verdict against the leader. */
        CALLED
    }

    /**
     * Returns the reason that the events hold, if any.
     *
     * @param since the group's events since the leader last began to serve
     */
    static Optional<Reelection> of(ElectionCause cause, List<TraceEvent> since) {
        boolean withoutQuorum = since.stream().anyMatch(e -> e.is(TraceKind.TAKE_OVER_FAILED));
        if (cause.kind() == ElectionCause.Kind.FAILED) {
            return Optional.of(new Reelection(Reason.LOST_CONTACT, cause.witness(), withoutQuorum));
        }
        return earliest(since, TraceKind.FRESH_EPOCH)
                .map(e -> new Reelection(Reason.CONFIRMED_DEAD, e.subject(), withoutQuorum))
                .or(() -> earliest(since, TraceKind.STARTED)
                        .map(e -> new Reelection(Reason.CALLED, e.node(), withoutQuorum)));
    }

    private static Optional<TraceEvent> earliest(List<TraceEvent> events, TraceKind kind) {
        return events.stream().filter(e -> e.is(kind)).min(Comparator.comparingLong(TraceEvent::atMs));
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
