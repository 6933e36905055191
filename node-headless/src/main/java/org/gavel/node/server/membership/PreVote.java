package org.gavel.node.server.membership;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.replication.ReplicatedGroup;
import org.gavel.protocol.election.ElectionStatus;
import org.gavel.protocol.heartbeat.Poll;
import org.gavel.protocol.heartbeat.Turns;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.link.WaitFactor;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;

/**
 * Lets a node start an election only if a quorum lacks a working leader too (protocol.md section 5, rule 8). A node
 * that wakes, restarts or is cut off therefore deposes nobody, however slow it is.
 */
final class PreVote {
    private enum Timer {
        ROUND
    }

    /** The pause between two rounds starts at this fraction of a heartbeat, and doubles up to a whole one. */
    private static final int FIRST_ROUNDS_PER_HEARTBEAT = 16;

    /**
     * This many candidates ask at once, and fewer in a large ring. Their token reaches the others before their turns.
     */
    private static final int IN_FIRST_TURN = 8;

    private final NodeContext context;
    private final ReplicatedGroup group;
    private final LeaderElection election;
    private final BiConsumer<NodeRef, Message> send;
    private final Timers<Timer> timers;
    private final Set<PeerId> answered = new HashSet<>();

    /** The questions that this node has refused because it had a leader. */
    private final Map<NodeRef, Message.PreVote> refused = BoundedCollections.map(RingView.MEMBERS_MAX);

    /** Null unless an election is waiting. */
    private Poll poll;

    private Runnable waiting;
    private long nonce;
    private long pauseMs;
    private boolean reportedPause;

    PreVote(NodeContext context, ReplicatedGroup group, LeaderElection election, BiConsumer<NodeRef, Message> send) {
        this.context = context;
        this.group = group;
        this.election = election;
        this.send = send;
        timers = new Timers<>(context.host(), timer -> beginRound());
    }

    /** Runs the action once a quorum agrees. It takes the place of one that is waiting. */
    void request(Runnable action) {
        waiting = action;
        if (poll == null) {
            poll = new Poll(this::ask);
            nonce = context.randomId();
            reportedPause = false;
            pauseMs = 0;
            answered.clear();
            awaitTurn();
        } else {
            passIfGranted();
        }
    }

    private void awaitTurn() {
        int inFirstTurn = Math.max(1, IN_FIRST_TURN / waitFactor());
        int turns = Turns.before(context.self(), election.livingCandidatesFirst(), inFirstTurn);
        if (turns == 0) {
            beginRound();
        } else if (!passIfGranted()) {
            long turnMs = waitFactor() * context.settings().heartbeatMs() / FIRST_ROUNDS_PER_HEARTBEAT;
            timers.set(Timer.ROUND, turns * (turnMs + context.detector().graceMs()));
        }
    }

    private int waitFactor() {
        return WaitFactor.of(voters().size() + 1);
    }

    boolean isWaiting() {
        return poll != null;
    }

    void cancel() {
        poll = null;
        timers.cancelAll();
    }

    /** Asks a node at once if an election is waiting. */
    void ask(NodeRef node) {
        if (isWaiting()) {
            send.accept(
                    node, new Message.PreVote(nonce, election.status().view(), group.highestEpoch(), group.logId()));
        }
    }

    private void beginRound() {
        if (passIfGranted()) {
            return;
        }
        long heartbeatMs = context.settings().heartbeatMs();
        if (pauseMs == heartbeatMs) {
            poll.expire();
        }
        poll.beginRound(voters());
        pauseMs = Math.min(heartbeatMs, Math.max(2 * pauseMs, 1 + heartbeatMs / FIRST_ROUNDS_PER_HEARTBEAT));
        timers.set(
                Timer.ROUND,
                Math.min(heartbeatMs, waitFactor() * pauseMs)
                        + context.detector().graceMs());
        if (pauseMs > heartbeatMs / 4 && !reportedPause && !election.isLeading() && !group.isQuorumWith(answered)) {
            reportedPause = true;
            group.declineTakeOver("no majority of the voters answers, so no election is started");
        }
    }

    /** Returns the other acceptors and the last leader, which may not be one of them. */
    List<NodeRef> voters() {
        Stream<NodeRef> acceptors = group.configurations().stream()
                .flatMap(configuration -> configuration.acceptors().stream())
                .map(Acceptor::node);
        return Stream.concat(Stream.ofNullable(election.member(group.leader())), acceptors)
                .filter(node -> !context.isSelf(node))
                .distinct()
                .toList();
    }

    /** Runs the waiting action if it has its quorum, which a confirmed death or an operator may have made smaller. */
    boolean passIfGranted() {
        if (!isWaiting() || !group.isQuorumWith(poll.agreeing())) {
            return false;
        }
        cancel();
        waiting.run();
        return true;
    }

    /**
     * Tokens do not pass between different views, so a candidate with a newer view refuses, and asks in turn.
     *
     * <p>A follower defends only a leader that has a quorum. It still refuses the first round, because the asker may be
     * the very voter for which that leader has been waiting.
     */
    void onQuestion(NodeRef asker, Message.PreVote question) {
        NodeRef leader = election.leader();
        boolean leads = election.isLeading();
        boolean follows = leader != null && !context.isSelf(leader);
        boolean givesUpLeader = false;
        if (leads) {
            group.peerUp(asker);
        } else if (follows) {
            Message.PreVote earlier = refused.put(asker, question);
            givesUpLeader = election.isLeaderPaused() && earlier != null && earlier.nonce() == question.nonce();
            context.detector().hint(leader.peer(), FailureCause.ELECTION_REQUESTED);
        }
        ElectionStatus own = election.status();
        boolean isAhead = own.candidate() && own.view().isNewerThan(question.view());
        boolean isGranted = givesUpLeader || !leads && !follows && !isAhead;
        send.accept(
                asker, new Message.PreVoteReply(question.nonce(), isGranted, leads ? group.epoch() : 0, group.logId()));
        if (isAhead) {
            ask(asker);
        }
    }

    /** Answers the nodes that noticed the leader's failure first, so that they need not wait for their next round. */
    void onLeaderLost() {
        Map<NodeRef, Message.PreVote> questions = new LinkedHashMap<>(refused);
        refused.clear();
        questions.forEach((asker, question) -> {
            if (question.epoch() >= group.epoch()) {
                onQuestion(asker, question);
            }
        });
    }

    void onReply(NodeRef voter, Message.PreVoteReply reply) {
        if (!isWaiting() || reply.nonce() != nonce) {
            return;
        }
        answered.add(voter.peer());
        poll.onAnswer(voter.peer(), reply.granted());
        if (reply.ledEpoch() == group.epoch() && voter.uid().equals(group.leader())) {
            election.stop();
            context.detector().answered(voter.peer());
            group.followAgain();
        } else {
            passIfGranted();
        }
    }
}
