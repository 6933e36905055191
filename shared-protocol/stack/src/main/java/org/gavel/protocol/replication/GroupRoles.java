package org.gavel.protocol.replication;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

/** Changes this node's role in its group, and runs each role's timers. protocol.md section 7 has the state diagram. */
final class GroupRoles implements Acceptance.Roles, Failover.Outcome {
    private enum TimerKey {
        FAILOVER,
        COMMIT,
        BATCH,
        STALL,
        RECONFIGURATION
    }

    private final long group;
    private final NodeRef self;
    private final Host host;
    private final GroupListener listener;
    private final GroupSettings settings;
    private final GroupLinks links;
    private final Replica replica;
    private final ReplicaTable replicas;
    private final Reachability reachability;
    private final Refill refill;
    private final Acceptance acceptance;
    private final CommandIntake intake;
    private final Successions successions;
    private final Timers<TimerKey> timers;

    private GroupStatus.Role role = GroupStatus.Role.FOLLOWER;

    /** This is null unless the node is a candidate. */
    private Failover failover;

    /** This is null unless the node is the leader. */
    private Leadership leadership;

    private long followedEpoch;
    private PeerId followedLeader;
    private long highestEpoch;
    private boolean isSendScheduled;
    private long failoverTimeoutMs;

    GroupRoles(
            long group,
            NodeRef self,
            long logId,
            Host host,
            GroupLinks links,
            StateMachine machine,
            GroupListener listener,
            GroupSettings settings) {
        this.group = group;
        this.self = self;
        this.host = host;
        this.listener = listener;
        this.settings = settings;
        this.links = links;
        timers = new Timers<>(host, this::onTimer);
        replica = new Replica(group, logId, host, machine, listener, settings, this::onStored, this::onApplied);
        replicas = new ReplicaTable(self, replica, listener);
        reachability = new Reachability(replica.configurations(), replicas, listener);
        intake = new CommandIntake(replica, settings);
        successions = new Successions(group, self.uid(), host, links);
        refill = new Refill(replica, listener, host);
        acceptance = new Acceptance(replica, links, host, listener, settings, this, refill);
    }

    /** Begins as a follower, with the stored log or else with the base configuration. */
    void start(Configuration base, boolean isLogIdKnown) {
        replica.start(base, isLogIdKnown);
        highestEpoch = replica.promisedEpoch();
    }

    void close() {
        leaveRole();
        role = GroupStatus.Role.CLOSED;
        acceptance.onLeaderChanged();
        replica.close();
    }

    // ---------------------------------------------------------------- follower

    @Override
    public void stepDown(long higherEpoch) {
        long own = ownEpoch();
        noteEpoch(higherEpoch);
        followedLeader = null;
        if (own != 0) {
            leaveRole();
            trace(
                    TraceKind.FENCED,
                    Uid.NOBODY,
                    "steps down from epoch " + own + " because epoch " + higherEpoch + " has been promised");
            listener.onDeposed(own, higherEpoch);
        }
    }

    /** Steps down if this node leads, or is a candidate for, an earlier epoch. */
    void outdatedBy(long epoch) {
        if (ownEpoch() != 0 && epoch > ownEpoch()) {
            stepDown(epoch);
        }
    }

    @Override
    public boolean follow(long epoch, PeerId leader) {
        PeerId known = leadership != null && leadership.epoch() == epoch
                ? self.peer()
                : epoch == followedEpoch ? followedLeader : null;
        if (known == null) {
            becomeFollower(epoch, leader);
        } else if (!known.equals(leader)) {
            String description =
                    leader + " appends in epoch " + epoch + " of group " + group + ", which " + known + " leads";
            if (isInGroup(leader)) {
                throw new InvariantViolation(InvariantViolation.ONE_LEADER, description);
            }
            onStranger(leader, description);
            return false;
        }
        return true;
    }

    private void becomeFollower(long epoch, PeerId leader) {
        stepDown(epoch);
        if (epoch > replica.promisedEpoch()) {
            acceptance.storePromise(epoch, leader, () -> {});
        }
        followedEpoch = epoch;
        followedLeader = leader;
        successions.onLeader(epoch, leader.uid());
        replicas.onLeader();
        acceptance.onLeaderChanged();
        trace(TraceKind.FOLLOWS, leader.uid(), "follows the leader of epoch " + epoch, epoch, null);
        listener.onLeader(epoch, leader.uid());
    }

    void followAgain() {
        trace(TraceKind.FOLLOWS, leader(), "follows the leader of epoch " + followedEpoch + " again");
        listener.onLeader(followedEpoch, leader());
    }

    @Override
    public boolean follows(long epoch, PeerId leader) {
        return epoch == followedEpoch && leader.equals(followedLeader);
    }

    @Override
    public boolean isInGroup(PeerId peer) {
        return replicas.contains(peer.uid());
    }

    @Override
    public void onStranger(PeerId peer, String description) {
        trace(TraceKind.FOREIGN_LOG, peer.uid(), description + "; it is not a member of this group and is ignored");
    }

    /** Returns to being a follower without a leader, and tells nobody. */
    private void leaveRole() {
        role = GroupStatus.Role.FOLLOWER;
        if (leadership != null) {
            leadership.end();
        }
        failover = null;
        leadership = null;
        followedLeader = null;
        intake.close();
        timers.cancelAll();
    }

    // ---------------------------------------------------------------- candidate

    /** Starts a failover, unless that of this epoch has been started: an election may nominate a node twice. */
    void takeOver(long epoch) {
        if (role == GroupStatus.Role.CLOSED || epoch == ownEpoch()) {
            return;
        }
        if (epoch <= replica.promisedEpoch() || !replica.knowsConfiguration()) {
            String reason = replica.knowsConfiguration()
                    ? "epoch " + replica.promisedEpoch() + " has already been promised by this node"
                    : "this node has not received a configuration yet";
            host.atEndOfPass(() -> listener.onTakeOverFailed(epoch, reason));
            return;
        }
        becomeCandidate(epoch);
    }

    /** An epoch's quorum never changes, so counting other acceptors takes a new one. */
    void startNewEpoch(TraceKind kind, Uid subject, String reason) {
        trace(kind, subject, reason);
        if (kind == TraceKind.FORGOTTEN) {
            successions.onForgetting();
        } else {
            successions.onConfirmedDead(subject);
        }
        takeOver(highestEpoch + 1);
    }

    private void becomeCandidate(long wanted) {
        leaveRole();
        role = GroupStatus.Role.CANDIDATE;
        Set<Long> excluded = reachability.excludedLogIds();
        long epoch = excluded.isEmpty() ? wanted : EpochGeneration.above(Math.max(wanted, highestEpoch), host.random());
        noteEpoch(epoch);
        Failover attempt = new Failover(
                epoch, self, replica, replicas, links, reachability.quorumWithout(excluded), listener, settings, this);
        failover = attempt;
        refill.onNewEpoch(epoch, self.peer());
        trace(TraceKind.CANDIDATE, Uid.NOBODY, "asks for promises for epoch " + epoch, epoch, null);
        successions.onCandidate();
        startFailoverTimer();
        replica.promise(epoch, self.peer(), () -> {
            if (failover == attempt) {
                attempt.onOwnPromiseStored();
            }
        });
        attempt.prepare();
    }

    /**
     * A doubtful replica follows only a new epoch. That includes a learner, because this leader may have been deposed
     * by one that made the learner an acceptor. A failover asks only acceptors, so the learners are asked here.
     */
    void onDoubtful(NodeRef node, Message.Doubtful answer) {
        replicas.onDoubt(node.peer(), answer.nonce());
        if (leadership == null || answer.epoch() != leadership.epoch()) {
            return;
        }
        // All doubtful learners are asked, or two of them could take turns in ending each other's epoch.
        List<NodeRef> recipients =
                replicas.progress().stream().map(peer -> peer.node).toList();
        takeOver(highestEpoch + 1);
        if (failover != null) {
            recipients.forEach(failover::announceIfDoubtful);
        }
    }

    void continueAlone(long epoch, String payload) {
        stepDown(epoch);
        acceptance.onLeaderChanged();
        successions.onNewGeneration(epoch, replica.log().lastEpoch());
        replica.beginGeneration(epoch, List.of(new Acceptor(self, replica.logId())), payload);
        takeOver(epoch + 1);
    }

    void declineTakeOver(String reason) {
        listener.onTakeOverFailed(epoch(), reason);
    }

    @Override
    public void onProgress() {
        startFailoverTimer();
    }

    private void startFailoverTimer() {
        failoverTimeoutMs = settings.takeOverTimeoutMs()
                + listener.graceMs((int) replicas.nodes().count());
        timers.set(TimerKey.FAILOVER, failoverTimeoutMs);
    }

    @Override
    public void onFailed(String reason) {
        long epoch = failover.epoch();
        leaveRole();
        trace(TraceKind.TAKE_OVER_FAILED, Uid.NOBODY, reason, epoch, null);
        listener.onTakeOverFailed(epoch, reason);
    }

    // ---------------------------------------------------------------- leader

    @Override
    public void onWon() {
        Failover won = failover;
        leaveRole();
        role = GroupStatus.Role.LEADER;
        leadership = new Leadership(won.epoch(), self, replica, replicas, links, won.quorum(), listener, settings);
        trace(
                TraceKind.PROMISED,
                Uid.NOBODY,
                "has a quorum of promises for epoch " + won.epoch() + " and the most up-to-date log, up to entry "
                        + replica.lastIndex(),
                won.epoch(),
                won.promisers());
        Optional<Message> record = successions.onWon(won.epoch(), replica.log(), listener);
        leadership.start();
        record.ifPresent(message -> replicas.progress().forEach(peer -> links.send(peer.node, message)));
        scheduleSend();
    }

    private void beginServing() {
        Leadership current = leadership;
        role = GroupStatus.Role.SERVING;
        replicas.onLeader();
        intake.open(current.epoch());
        successions.onServing(current.epoch(), replica.committedIndex());
        listener.onServing(current.epoch());
        if (leadership == current && !current.pauseReason().isEmpty()) {
            listener.onPaused(true, current.pauseReason()); // The listener takes a new leader to have a quorum.
        }
    }

    private void onStored() {
        refill.onProgress();
        acceptance.onStored();
        if (leadership != null) {
            onAcknowledged();
        }
    }

    /** Lets the leader continue after any replica has stored more. The listener may end its epoch at each step. */
    void onAcknowledged() {
        Leadership current = leadership;
        if (current.commit() && leadership == current && role == GroupStatus.Role.LEADER && current.isServing()) {
            beginServing();
        }
        if (leadership == current) {
            if (current.reconfiguration().appendIfReady()) {
                timers.cancel(TimerKey.RECONFIGURATION);
            }
            appendWaitingCommands();
            current.completeRollCall();
        }
    }

    private void appendWaitingCommands() {
        if (takesCommands()) {
            intake.unblock();
        }
        scheduleSend();
    }

    private boolean takesCommands() {
        return role == GroupStatus.Role.SERVING && !leadership.reconfiguration().isBlocking();
    }

    /** Begins a change of acceptors, and limits how long it may hold commands back. */
    boolean reconfigure(List<Acceptor> acceptors, String payload) {
        if (!leadership.reconfiguration().begin(acceptors, payload)) {
            return false;
        }
        if (leadership.reconfiguration().isWaiting()) {
            // A busy leader sends the last entries to every acceptor, reads their answers, and sends the commit.
            timers.set(TimerKey.RECONFIGURATION, settings.queueTimeoutMs() + 3 * listener.graceMs(acceptors.size()));
        }
        scheduleSend();
        return true;
    }

    private void onApplied(LogEntry entry, LazyOutcome outcome) {
        if (entry.epoch() != ownEpoch()) {
            successions.onApplied(entry, followedLeader == null ? 0 : followedEpoch);
        }
        if (ownEpoch() == 0) {
            links.trace().committed(entry, links.logNumber());
        }
        if (entry.kind() == LogEntry.Kind.CONFIG) {
            replicas.onConfigurationCommitted();
        }
        refill.onProgress();
        intake.onApplied(entry, outcome);
        listener.onApplied(entry, outcome);
    }

    /** Makes the leader send at the end of this event-loop iteration, so that its entries share messages. */
    void scheduleSend() {
        if (!isSendScheduled) {
            isSendScheduled = true;
            host.atEndOfPass(this::send);
        }
    }

    private void send() {
        isSendScheduled = false;
        if (leadership == null) {
            return;
        }
        boolean mayDefer = settings.isPaced() && takesCommands();
        if (mayDefer && timers.isRunning(TimerKey.BATCH)) {
            leadership.batching().toQuorum();
        } else {
            long deferMs = leadership.batching().toAll(mayDefer ? settings.deferMs() : 0);
            if (deferMs > 0) {
                timers.set(TimerKey.BATCH, deferMs);
            }
        }
        if (!timers.isRunning(TimerKey.COMMIT) && leadership.sender().hasUnsentCommitIndex()) {
            timers.set(TimerKey.COMMIT, settings.commitDelayMs());
        }
        timers.setIfIdle(TimerKey.STALL, settings.stallMs());
    }

    private void onTimer(TimerKey key) {
        switch (key) {
            case FAILOVER -> {
                String reason = "no majority within " + failoverTimeoutMs + " ms: " + failover.describeMissing();
                if (!failover.skipLateAcceptors()) {
                    onFailed(reason);
                }
            }
            case COMMIT -> leadership.sender().sendCommitIndex();
            case BATCH -> scheduleSend();
            case STALL -> {
                // After a late timer, the answers may be waiting unread.
                if (host.lastTimerLatenessMs() > settings.stallMs() / 4
                        || leadership.sender().probeStalled()) {
                    scheduleSend();
                }
            }
            case RECONFIGURATION -> {
                leadership.reconfiguration().cancel();
                appendWaitingCommands();
                listener.onReconfigurationFailed("a joining node did not catch up in time");
            }
        }
    }

    // ---------------------------------------------------------------- queries

    GroupStatus.Role role() {
        return role;
    }

    /** Returns null unless this node is a candidate. */
    Failover failover() {
        return failover;
    }

    /** Returns null unless this node is the leader. */
    Leadership leadership() {
        return leadership;
    }

    Replica replica() {
        return replica;
    }

    ReplicaTable replicas() {
        return replicas;
    }

    Reachability reachability() {
        return reachability;
    }

    @Override
    public Uid leaderOf(long epoch) {
        return successions.leaderOf(epoch);
    }

    Successions successions() {
        return successions;
    }

    Acceptance acceptance() {
        return acceptance;
    }

    CommandIntake intake() {
        return intake;
    }

    /** Returns the epoch that this node leads or is a candidate for, or 0. */
    long ownEpoch() {
        return leadership != null ? leadership.epoch() : failover != null ? failover.epoch() : 0;
    }

    long epoch() {
        return Math.max(ownEpoch(), followedEpoch);
    }

    Uid leader() {
        return leadership != null ? self.uid() : followedLeader != null ? followedLeader.uid() : Uid.NOBODY;
    }

    /** Notes an epoch that some node has used, so that the next election asks for a higher one. */
    void noteEpoch(long epoch) {
        highestEpoch = Math.max(highestEpoch, epoch);
    }

    long highestEpoch() {
        return highestEpoch;
    }

    void trace(TraceKind kind, Uid subject, String sentence) {
        trace(kind, subject, sentence, epoch(), null);
    }

    private void trace(TraceKind kind, Uid subject, String sentence, long epoch, List<Uid> promisers) {
        if (host.tracing()) {
            long index = promisers == null ? replica.committedIndex() : replica.lastIndex();
            host.trace(TraceEvent.of(
                            host.wallClockMs(),
                            self.uid(),
                            TraceProtocol.REPLICATION.word(),
                            kind.word(),
                            group,
                            subject,
                            sentence)
                    .with(links.logNumber(), epoch, index, promisers));
        }
    }
}
