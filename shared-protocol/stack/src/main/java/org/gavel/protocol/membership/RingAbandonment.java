package org.gavel.protocol.membership;

import java.util.List;
import java.util.function.Predicate;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplicaTable;
import org.gavel.protocol.wire.Acceptor;

/**
 * Makes a node leave a ring that can never regain a quorum, so that it can join or bootstrap another (protocol.md
 * section 4). A ring with users' data is never abandoned: only an operator may continue it.
 *
 * <p>A ring without users' data, even in uncommitted entries, is abandoned when too few replicas remain for a quorum,
 * in its view or in a next view that may be committed. The survivor of a ring of two abandons it when another ring or a
 * joining node appears, because it cannot admit anyone alone.
 */
final class RingAbandonment {
    private final NodeContext context;
    private final RingParticipant<?> participant;

    RingAbandonment(NodeContext context, RingParticipant<?> participant) {
        this.context = context;
        this.participant = participant;
    }

    /** Returns true if this node has left, because too many replicas are lost. */
    boolean onReplicaLost() {
        return participant.view() != null && leaveIf(hasLostQuorum(node -> false));
    }

    /** Returns true if this node has left for another ring that it can hear. */
    boolean onOtherRing() {
        return leaveIf(hasLostQuorum(participant.ring()::isKnownEnded) || isWaitingInVain());
    }

    /** A node that asks to be admitted can bootstrap another ring with this one. */
    void onJoinerWaiting() {
        leaveIf(isWaitingInVain());
    }

    /** A candidate needs a quorum of the last configuration too, because it may have been committed. */
    private boolean hasLostQuorum(Predicate<NodeRef> isConfirmedDead) {
        RingGroup<?> ring = participant.ring();
        return !hasQuorum(ring.view().acceptors(), one -> !isConfirmedDead.test(one.node()))
                || !hasQuorum(ring.group().latestConfiguration().acceptors(), one -> true);
    }

    /**
     * Returns true if too few replicas respond, and the missing ones cannot have committed anything without this one.
     * An example is the last of two members. A manager knows that the configurations it has appended are not committed.
     */
    private boolean isWaitingInVain() {
        RingGroup<?> ring = participant.ring();
        List<Configuration> mayBeCommitted = ring.isManager()
                ? List.of(ring.group().committedConfiguration())
                : ring.group().configurations();
        return !ring.isLed()
                && !hasQuorum(ring.view().acceptors(), one -> !context.health().isDead(one.node()))
                && mayBeCommitted.stream()
                        .noneMatch(one -> hasQuorum(one.acceptors(), other -> other.logId() != ring.logId()));
    }

    private boolean hasQuorum(List<Acceptor> acceptors, Predicate<Acceptor> counts) {
        ReplicaTable replicas = participant.ring().group().replicas();
        return Quorum.majority(acceptors, counts.and(one -> !replicas.isLost(one)))
                .isReached();
    }

    /** If a living replica has a later view, this node cannot know whether the ring has users' data, or who counts. */
    private boolean isBehind(RingGroup<?> ring) {
        NodeRef ahead = ring.election().ahead();
        return ahead != null
                && !ring.isKnownEnded(ahead)
                && ring.view().member(ahead.uid()).filter(ring::isLost).isEmpty();
    }

    private boolean leaveIf(boolean hasNoQuorum) {
        RingGroup<?> ring = participant.ring();
        boolean leaves = hasNoQuorum && ring.hasThisNode() && !ring.mayHoldUsersData() && !isBehind(ring);
        if (leaves) {
            participant.membership().reset("the ring has too few replicas left for a quorum and has no users' data");
        }
        return leaves;
    }
}
