package org.gavel.protocol.explain;

import java.util.Optional;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.Succession;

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

    /** Returns the reason that the record holds, if any. */
    static Optional<Reelection> of(Succession record) {
        ElectionCause cause = record.election().cause();
        Succession.Occasion occasion = record.occasion();
        boolean withoutQuorum = record.effort().hadNoQuorum();
        Reelection found;
        if (cause.kind() == ElectionCause.Kind.FAILED) {
            found = new Reelection(Reason.LOST_CONTACT, cause.witness(), withoutQuorum);
        } else if (!occasion.confirmedDead().isNobody()) {
            found = new Reelection(Reason.CONFIRMED_DEAD, occasion.confirmedDead(), withoutQuorum);
        } else {
            found = new Reelection(Reason.CALLED, occasion.caller(), withoutQuorum);
        }
        return Optional.of(found).filter(reason -> !reason.node().isNobody());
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
