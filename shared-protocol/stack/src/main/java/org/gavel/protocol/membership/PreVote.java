package org.gavel.protocol.membership;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.election.ElectionStatus;
import org.gavel.protocol.heartbeat.Poll;
import org.gavel.protocol.heartbeat.Turns;
import org.gavel.protocol.heartbeat.Waits;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.replication.ReplicatedGroup;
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
        /** This node's turn has come. */
        TURN,
        ROUND,
        /** The last leader has not returned with the other voters. */
        LEADER
    }

    private record Refusal(Message.PreVote question, long atMs) {}

    /** The candidates of the first turn ask this many questions in all, which lets all of nine members ask at once. */
    private static final int QUESTIONS_IN_FIRST_TURN = 64;

    /** A candidate of a hundred members then has its quorum after two round trips. */
    private static final int ASKED_PER_AGREEMENT = 4;

    private final NodeContext context;
    private final ReplicatedGroup group;
    private final LeaderElection election;
    private final BiConsumer<NodeRef, Message> send;
    private final Timers<Timer> timers;
    private final Set<PeerId> answered = new HashSet<>();

    /** The voters that have agreed since the rounds were last short, even if their agreement has expired. */
    private final Set<PeerId> willing = new HashSet<>();

    /** The questions that this node has refused because it had a leader. */
    private final Map<NodeRef, Refusal> refused = BoundedCollections.map(RingView.MEMBERS_MAX);

    /** Null unless an election is waiting. */
    private Poll poll;

    private Runnable waiting;
    private long nonce;
    private long pauseMs;

    /** How many voters had agreed when the last round began. */
    private int agreed;

    /** Whether too few voters have answered for a quorum, which has been reported. */
    private boolean wasCutOff;

    /** Whether the voters may have only just returned, so that the last leader gets one round to return too. */
    private boolean awaitsLeader;

    /** The first candidate that this node has let start, or null, and until when its token may still arrive. */
    private NodeRef starter;

    private long tokenDueMs;

    PreVote(NodeContext context, ReplicatedGroup group, LeaderElection election, BiConsumer<NodeRef, Message> send) {
        this.context = context;
        this.group = group;
        this.election = election;
        this.send = send;
        timers = new Timers<>(context.host(), this::onTimer);
    }

    /** Runs the action once a quorum agrees. It takes the place of one that is waiting. */
    void request(Runnable action) {
        request(action, false);
    }

    /** Does the same when nobody has started an election in time, which usually means that the network was down. */
    void requestAfterSilence(Runnable action) {
        request(action, true);
    }

    private void request(Runnable action, boolean isAfterSilence) {
        waiting = action;
        if (poll == null) {
            poll = new Poll(this::ask, ASKED_PER_AGREEMENT);
            nonce = context.randomId();
            wasCutOff = false;
            awaitsLeader = isAfterSilence;
            answered.clear();
            useShortRounds();
            awaitTurn();
        } else {
            passIfGranted();
        }
    }

    private void awaitTurn() {
        int inFirstTurn = Math.max(1, QUESTIONS_IN_FIRST_TURN / Math.max(1, voters().size()));
        int turns = Turns.before(context.self(), election.livingCandidatesFirst(), inFirstTurn);
        if (turns == 0) {
            beginRound();
        } else if (!passIfGranted()) {
            timers.set(Timer.TURN, turns * election.waits().preVoteMs());
        }
    }

    private void onTimer(Timer timer) {
        if (timer == Timer.LEADER) {
            wasCutOff = false;
            awaitsLeader = false;
            passIfGranted();
        } else if (timer == Timer.TURN && expectsToken()) {
            timers.set(Timer.TURN, tokenDueMs - context.host().nowMs());
        } else {
            beginRound();
        }
    }

    /** Returns true if another candidate is probably starting an election, so that this node need not. */
    boolean expectsToken() {
        return starter != null && context.host().nowMs() < tokenDueMs;
    }

    void onAbsent(NodeRef member) {
        if (starter != null && starter.sameStart(member)) {
            starter = null;
            if (timers.isRunning(Timer.TURN)) {
                timers.cancel(Timer.TURN);
                awaitTurn();
            }
        }
    }

    boolean isWaiting() {
        return poll != null;
    }

    void cancel() {
        poll = null;
        starter = null;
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
        if (hasBackedOff() && group.isQuorumWith(willing)) {
            useShortRounds(); // A death or an operator has made the quorum smaller.
        } else if (pauseMs == heartbeatMs) {
            poll.expire();
        }
        poll.beginRound(voters());
        // The pause doubles only after a round that has brought nothing.
        boolean isProgress = poll.agreeing().size() > agreed;
        agreed = poll.agreeing().size();
        Waits waits = election.waits();
        long shortestMs = waits.preVoteMs() - waits.graceMs();
        pauseMs = Math.min(heartbeatMs, Math.max(isProgress ? pauseMs : 2 * pauseMs, shortestMs));
        timers.set(Timer.ROUND, pauseMs + waits.graceMs());
        boolean isStuck = !isProgress && pauseMs >= Math.min(heartbeatMs, 4 * shortestMs);
        if (isStuck && !wasCutOff && !election.isLeading() && !group.isQuorumWith(answered)) {
            wasCutOff = true;
            awaitsLeader = true;
            group.declineTakeOver("no majority of the voters answers, so no election is started");
        }
    }

    /** Returns true if the rounds are a heartbeat apart, and could be shorter. */
    private boolean hasBackedOff() {
        Waits waits = election.waits();
        return pauseMs == context.settings().heartbeatMs() && waits.preVoteMs() - waits.graceMs() < pauseMs;
    }

    /**
     * Asks everybody afresh, in short rounds. On a lossy network, a single long one hardly ever collects all of a bare
     * majority.
     */
    private void useShortRounds() {
        poll.expire();
        willing.clear();
        agreed = 0;
        pauseMs = 0;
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
        if (awaitsLeader && mayLeaderReturn()) {
            if (!timers.isRunning(Timer.LEADER)) {
                ask(election.member(group.leader()));
                timers.set(Timer.LEADER, election.waits().preVoteMs());
            }
            return false;
        }
        cancel();
        waiting.run();
        return true;
    }

    private boolean mayLeaderReturn() {
        NodeRef leader = election.member(group.leader());
        return leader != null && !context.isSelf(leader) && !context.health().hasCrashed(leader);
    }

    /**
     * Tokens do not pass between different views, so a candidate with a newer view refuses, and asks in turn, unless it
     * stands back.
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
            Refusal earlier =
                    refused.put(asker, new Refusal(question, context.host().nowMs()));
            givesUpLeader = election.isLeaderPaused()
                    && earlier != null
                    && earlier.question().nonce() == question.nonce();
            context.detector().hint(leader.peer(), FailureCause.ELECTION_REQUESTED);
        }
        ElectionStatus own = election.status();
        boolean isAhead =
                own.candidate() && !election.standsBack() && own.view().isNewerThan(question.view());
        boolean isGranted = givesUpLeader || !leads && !follows && !isAhead;
        send.accept(
                asker, new Message.PreVoteReply(question.nonce(), isGranted, leads ? group.epoch() : 0, group.logId()));
        if (isAhead) {
            ask(asker);
        }
        if (isGranted && starter == null) {
            starter = asker;
            tokenDueMs = context.host().nowMs() + election.waits().lapMs();
        }
    }

    /**
     * Answers the nodes that were first to notice that the leader has failed or has no quorum, so that they need not
     * wait for their next round.
     */
    void reconsiderRefusals() {
        Map<NodeRef, Refusal> refusals = new LinkedHashMap<>(refused);
        long oldestMs = context.host().nowMs() - context.settings().heartbeatMs();
        refusals.forEach((asker, refusal) -> {
            if (refusal.question().epoch() >= group.epoch() && refusal.atMs() >= oldestMs) {
                onQuestion(asker, refusal.question());
            }
        });
        if (election.leader() == null) {
            refused.clear();
        }
    }

    void onReply(NodeRef voter, Message.PreVoteReply reply) {
        if (!isWaiting() || reply.nonce() != nonce) {
            return;
        }
        answered.add(voter.peer());
        poll.onAnswer(voter.peer(), reply.granted());
        if (!reply.granted()) {
            willing.remove(voter.peer());
        } else if (willing.add(voter.peer()) && hasBackedOff() && !group.isQuorumWith(poll.agreeing())) {
            useShortRounds();
            timers.set(Timer.ROUND, election.waits().preVoteMs());
        }
        if (reply.ledEpoch() == group.epoch() && voter.uid().equals(group.leader())) {
            election.stop();
            context.detector().answered(voter.peer());
            group.followAgain();
        } else {
            passIfGranted();
        }
    }
}
