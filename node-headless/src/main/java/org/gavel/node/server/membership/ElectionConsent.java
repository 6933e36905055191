package org.gavel.node.server.membership;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.replication.ReplicatedGroup;
import org.gavel.protocol.election.ElectionStatus;
import org.gavel.protocol.election.LcrElection;
import org.gavel.protocol.heartbeat.HintKind;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Message;

/**
 * Lets a voter of an event start an election only if a quorum lacks a leader too, as Raft's pre-vote does (protocol.md
 * section 8). A computer that wakes, restarts or reconnects therefore deposes nobody, however slow it is.
 */
final class ElectionConsent {
    private enum Timer {
        ROUND
    }

    /** The pause between two rounds starts at this fraction of a heartbeat, and doubles up to a whole one. */
    private static final int FIRST_ROUNDS_PER_HEARTBEAT = 16;

    private final NodeContext context;
    private final ReplicatedGroup group;
    private final LcrElection lcr;
    private final BiConsumer<NodeRef, Message> send;
    private final Timers<Timer> timers;
    private final Set<PeerId> answered = new HashSet<>();
    private final Set<PeerId> granted = new HashSet<>();

    /** The election that is waiting, or null. */
    private Runnable election;

    private long nonce;
    private long pauseMs;
    private boolean reportedPause;

    ElectionConsent(NodeContext context, ReplicatedGroup group, LcrElection lcr, BiConsumer<NodeRef, Message> send) {
        this.context = context;
        this.group = group;
        this.lcr = lcr;
        this.send = send;
        timers = new Timers<>(context.host(), timer -> endRound());
    }

    /** Runs the election once a quorum consents. It takes the place of one that is waiting. */
    void request(Runnable wanted) {
        boolean isAsking = election != null;
        election = wanted;
        if (!isAsking) {
            nonce = context.randomId();
            reportedPause = false;
            answered.clear();
            granted.clear();
        }
        if (!startIfGranted() && !isAsking) {
            pauseMs = 0;
            endRound();
        }
    }

    boolean isWaiting() {
        return election != null;
    }

    /** Asks a voter that has returned, without waiting for the next round. */
    void onAlive(Uid voter) {
        ask(node -> node.uid().equals(voter));
    }

    private void ask(Predicate<NodeRef> isAsked) {
        if (isWaiting()) {
            Message question = new Message.PreVote(nonce, lcr.status().view(), group.logId());
            group.configurations().stream()
                    .flatMap(configuration -> configuration.acceptors().stream())
                    .map(Acceptor::node)
                    .filter(node -> !context.isSelf(node) && isAsked.test(node))
                    .distinct()
                    .forEach(node -> send.accept(node, question));
        }
    }

    void cancel() {
        election = null;
        timers.cancelAll();
    }

    private void endRound() {
        if (startIfGranted()) {
            return;
        }
        ask(node -> true);
        long heartbeatMs = context.settings().heartbeatMs();
        pauseMs = Math.min(heartbeatMs, Math.max(2 * pauseMs, 1 + heartbeatMs / FIRST_ROUNDS_PER_HEARTBEAT));
        timers.set(Timer.ROUND, pauseMs + context.watchlist().graceMs());
        if (pauseMs == heartbeatMs && !reportedPause && !isLeading() && !group.isQuorumWith(answered)) {
            reportedPause = true;
            group.declineTakeOver("no majority of the acceptors answers, so no election is started");
        }
    }

    /** Starts the waiting election if it has its quorum, which an operator's command may have made smaller. */
    boolean startIfGranted() {
        if (!isWaiting() || !group.isQuorumWith(granted)) {
            return false;
        }
        Runnable granting = election;
        cancel();
        granting.run();
        return true;
    }

    private boolean isLeading() {
        return group.leader().equals(context.self().uid());
    }

    /**
     * Answers another voter. Tokens do not pass between different views, so a candidate with a newer view refuses, and
     * starts the election itself.
     *
     * @param leader the leader that this node believes in, or null
     */
    void onQuestion(NodeRef asker, Message.PreVote question, NodeRef leader) {
        boolean followsAnother = leader != null && !context.isSelf(leader);
        if (isLeading() && !context.watchlist().isDead(asker)) {
            group.peerUp(asker);
        } else if (followsAnother) {
            context.watchlist().doubt(leader, HintKind.ELECTION_REQUESTED);
        }
        ElectionStatus own = lcr.status();
        boolean isAhead = own.candidate() && own.view().isNewerThan(question.view());
        boolean grants = !isLeading() && !followsAnother && !isAhead;
        send.accept(
                asker,
                new Message.PreVoteReply(question.nonce(), grants, isLeading() ? group.epoch() : 0, group.logId()));
        if (isAhead) {
            ask(asker::sameStart);
        }
    }

    void onReply(NodeRef voter, Message.PreVoteReply reply) {
        if (!isWaiting() || reply.nonce() != nonce) {
            return;
        }
        answered.add(voter.peer());
        if (reply.granted()) {
            granted.add(voter.peer());
            startIfGranted();
        } else {
            granted.remove(voter.peer());
            if (reply.ledEpoch() == group.epoch() && voter.uid().equals(group.leader())) {
                lcr.stop();
                group.followAgain();
            }
        }
    }
}
