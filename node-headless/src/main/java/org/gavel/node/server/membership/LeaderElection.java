package org.gavel.node.server.membership;

import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.replication.ReplicatedGroup;
import org.gavel.protocol.election.ElectionListener;
import org.gavel.protocol.election.ElectionSettings;
import org.gavel.protocol.election.ElectionStatus;
import org.gavel.protocol.election.LcrElection;
import org.gavel.protocol.heartbeat.HeartbeatSettings;
import org.gavel.protocol.heartbeat.HintKind;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Message;

/**
 * Elects the leader of a replicated group by running LCR around its members (protocol.md section 6). LCR only nominates
 * a candidate; the promises of section 7 make it the leader. The election is repeated until a leader serves.
 */
public abstract class LeaderElection {
    private enum Timer {
        RETRY
    }

    /** A leader that has not acted as one for this many heartbeats is no longer regarded as the leader. */
    private static final int SILENT_BEATS = 3;

    private final NodeContext context;
    private final ReplicatedGroup group;
    private final LcrElection lcr;
    private final Timers<Timer> timers;
    private final HeartbeatSettings.Retry retry;
    private final QuorumProbe quorum;
    private final QuorumProbe restartQuorum;
    private final ElectionConsent consent;
    private long lastLedMs;
    /** Null unless this node alone has presumed the current leader dead. */
    private PreVote preVote;

    /**
     * Creates the election.
     *
     * @param number the group's number on the wire
     * @param retry the wait after which an election that produced no leader is repeated
     */
    @SuppressWarnings("this-escape") // Timers and messages arrive on the same thread, after construction.
    protected LeaderElection(
            NodeContext context, ReplicatedGroup group, long number, Links links, HeartbeatSettings.Retry retry) {
        this.context = context;
        this.group = group;
        this.retry = retry;
        timers = new Timers<>(context.host(), timer -> onRetryDue());
        quorum = new QuorumProbe(context, group);
        restartQuorum = new QuorumProbe(context, group);
        ElectionSettings settings = ElectionSettings.of(context.settings().timeouts());
        lcr = new LcrElection(number, context.self(), context.host(), links, new Nominations(), settings);
        consent = new ElectionConsent(context, group, lcr, (to, message) -> links.sendUnreliable(to, number, message));
    }

    /** Called when no leader has emerged in time. */
    public abstract void retry();

    private void onRetryDue() {
        if (context.hasFixedVoters()) {
            retry();
            return;
        }
        scheduleRetry();
        quorum.ifQuorumAnswers(() -> {
            timers.cancel(Timer.RETRY);
            retry();
        });
    }

    public final NodeContext context() {
        return context;
    }

    public final LcrElection lcr() {
        return lcr;
    }

    public final ElectionStatus status() {
        return lcr.status();
    }

    /**
     * Starts an election with an epoch above all known ones. A member may have promised a higher epoch to itself while
     * it was not an acceptor, and would otherwise depose every leader at its first append.
     */
    public final void begin(String reason) {
        if (context.hasFixedVoters()) {
            beginWithConsent(reason);
        } else if (preVote == null || !preVote.holdsBack(reason)) {
            lcr.start(group.highestEpoch() + 1, reason);
        }
        scheduleRetry();
    }

    /** An election that is running repeats itself if it fails. */
    private void beginWithConsent(String reason) {
        if (consent.isWaiting()) {
            consent.startIfGranted();
        } else if (!lcr.isRunning()) {
            consent.request(() -> beginUnlessRunning(reason));
        }
    }

    /** Starts an election without asking anyone, which a leader may do in order to step down. */
    public final void beginUnlessRunning(String reason) {
        if (!lcr.isRunning()) {
            lcr.start(group.highestEpoch() + 1, reason);
        }
    }

    /** Answers another voter's request for an election, given the leader that this node believes in, or null. */
    public final void onPreVote(NodeRef sender, Message.PreVote question, NodeRef leader) {
        consent.onQuestion(sender, question, leader);
    }

    public final void onPreVoteReply(NodeRef sender, Message.PreVoteReply reply) {
        consent.onReply(sender, reply);
    }

    public final void scheduleRetry() {
        timers.set(Timer.RETRY, waitMs());
    }

    public final void scheduleRetryIfIdle() {
        timers.setIfIdle(Timer.RETRY, waitMs());
    }

    public final boolean isRetryScheduled() {
        return timers.isRunning(Timer.RETRY);
    }

    private long waitMs() {
        return retry.delayMs()
                + context.watchlist().graceMs()
                + Math.floorMod(context.host().random(), retry.jitterMs());
    }

    /** Ends the election because a leader serves, which may be another node. */
    public void concluded(long epoch) {
        timers.cancelAll();
        cancelProbes();
        lcr.concluded(epoch);
        lastLedMs = context.host().nowMs();
    }

    /**
     * Handles a heartbeat from the presumed leader, and returns true if that node has stopped leading. After a power
     * cut a former leader answers every probe although it no longer leads. If its disk lacks the latest configuration,
     * the others ignore its election tokens too.
     */
    public final boolean hasLeaderStoppedLeading(Message.Heartbeat beat) {
        if (!beat.members().isEmpty()) {
            lastLedMs = context.host().nowMs();
        }
        return !hasRecentLeader(); // Before the timeout, the heartbeat may be a delayed one from before its election.
    }

    public final boolean hasRecentLeader() {
        return context.host().nowMs() - lastLedMs
                <= SILENT_BEATS * context.settings().heartbeatMs();
    }

    public final void dead(Uid uid) {
        if (!context.hasFixedVoters() && preVote == null && uid.equals(group.leader())) {
            context.watchlist()
                    .presumedDeadAlone(uid, group::isQuorumWith)
                    .ifPresent(leader -> preVote = new PreVote(context, group, leader, new PreVoteOutcomes()));
        }
        lcr.dead(uid);
    }

    public final void alive(Uid uid) {
        lcr.alive(uid);
        consent.onAlive(uid);
    }

    public final void stop() {
        timers.cancelAll();
        cancelProbes();
        lcr.stop();
    }

    private void cancelProbes() {
        quorum.cancel();
        restartQuorum.cancel();
        consent.cancel();
        if (preVote != null) {
            preVote.stop();
            preVote = null;
        }
    }

    public void onMessage(PeerId from, Message message) {
        lcr.onMessage(from, message);
    }

    /** An election that another member has started in the meantime takes precedence over either outcome. */
    private final class PreVoteOutcomes implements PreVote.Listener {
        @Override
        public void onPassed(String reason) {
            if (!lcr.isRunning()) {
                begin(reason);
            }
        }

        @Override
        public void onLeaderAnswered() {
            if (!lcr.isRunning()) {
                group.followAgain();
            }
        }
    }

    private final class Nominations implements ElectionListener {
        @Override
        public void onNominated(long epoch) {
            group.takeOver(epoch);
        }

        @Override
        public void onElected(long epoch, Uid elected) {
            scheduleRetry();
        }

        @Override
        public long highestEpoch() {
            return group.highestEpoch();
        }

        @Override
        public long graceMs() {
            return context.watchlist().graceMs();
        }

        @Override
        public void beforeRetry(Runnable retryElection) {
            if (context.hasFixedVoters()) {
                consent.request(retryElection);
            } else {
                restartQuorum.ifQuorumAnswers(retryElection);
            }
        }

        @Override
        public void onSkipped(NodeRef successor) {
            context.watchlist().doubt(successor, HintKind.TOKEN_UNACKNOWLEDGED);
        }

        @Override
        public void onNoResult(long epoch) {
            scheduleRetryIfIdle();
        }
    }
}
