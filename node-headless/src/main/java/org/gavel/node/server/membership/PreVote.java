package org.gavel.node.server.membership;

import java.util.HashSet;
import java.util.Set;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.replication.ReplicatedGroup;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;

/**
 * Holds back an election against a leader that only this node has presumed dead, because this node may be the one that
 * is cut off (protocol.md section 5). It probes the leader and the acceptors until the leader or a quorum answers.
 */
final class PreVote {
    /** The outcomes of a pre-vote. */
    interface Listener {
        /** The election may begin. */
        void onPassed(String reason);

        /** The leader has answered, so the verdict was wrong. */
        void onLeaderAnswered();
    }

    private enum Timer {
        ROUND
    }

    private static final int ROUNDS_PER_HEARTBEAT = 16;
    private static final long MIN_ROUND_MS = 20;
    /** After this many rounds without a quorum, the group is reported as paused, and the rounds become longer. */
    private static final int QUICK_ROUNDS = 4;

    private final NodeContext context;
    private final ReplicatedGroup group;
    private final NodeRef leader;
    private final Listener listener;
    private final Timers<Timer> timers;
    private final Set<PeerId> answered = new HashSet<>();
    private String reason;
    private int rounds;
    private boolean hadQuorum;
    private boolean over;

    PreVote(NodeContext context, ReplicatedGroup group, NodeRef leader, Listener listener) {
        this.context = context;
        this.group = group;
        this.leader = leader;
        this.listener = listener;
        timers = new Timers<>(context.host(), timer -> endRound());
    }

    /** Returns true if the election must wait. The first such call starts the probes. */
    boolean holdsBack(String electionReason) {
        if (!isNeeded()) {
            stop();
        } else if (reason == null) {
            reason = electionReason;
            beginRound();
        }
        return !over;
    }

    void stop() {
        over = true;
        timers.cancelAll();
    }

    /** A promise to another candidate ends the leader's epoch here, and a node that is a quorum needs no answers. */
    private boolean isNeeded() {
        return !over && group.leader().equals(leader.uid()) && !group.isQuorumWith(Set.of());
    }

    private void beginRound() {
        context.watchlist().probe(leader, this::onLeaderAnswered);
        group.configurations().stream()
                .flatMap(configuration -> configuration.acceptors().stream())
                .map(acceptor -> acceptor.node())
                .filter(node -> !context.isSelf(node) && !node.sameStart(leader))
                .distinct()
                .forEach(node -> context.watchlist().probe(node, () -> answered.add(node.peer())));
        long roundMs = Math.max(MIN_ROUND_MS, context.settings().heartbeatMs() / ROUNDS_PER_HEARTBEAT);
        timers.set(Timer.ROUND, rounds < QUICK_ROUNDS || hadQuorum ? roundMs : QUICK_ROUNDS * roundMs);
    }

    /** The leader gets one more round after a quorum has answered, because the network may only just have healed. */
    private void endRound() {
        if (hadQuorum || !isNeeded()) {
            stop();
            listener.onPassed(reason);
            return;
        }
        hadQuorum = group.isQuorumWith(answered);
        rounds++;
        beginRound();
        if (rounds == QUICK_ROUNDS && !hadQuorum) {
            group.declineTakeOver("no majority of the acceptors answers, so no election is started");
        }
    }

    private void onLeaderAnswered() {
        if (isNeeded()) {
            stop();
            listener.onLeaderAnswered();
        }
    }
}
