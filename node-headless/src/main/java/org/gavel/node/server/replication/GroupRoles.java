package org.gavel.node.server.replication;

import java.util.List;
import java.util.Set;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

/** Which role this node has in its group, the turns from one to the other, and the deadlines of each. */
final class GroupRoles implements Acceptance.Roles, TakeOver.Outcome {
    private enum TimerKey { TAKE_OVER, COMMIT, SPARE, STALL, NEWCOMER }

    private final long group;
    private final NodeRef self;
    private final Host host;
    private final GroupListener listener;
    private final GroupSettings settings;
    private final GroupLinks links;
    private final Replica replica;
    private final Parties parties;
    private final Reachability reach;
    private final Refill refill;
    private final Acceptance acceptance;
    private final CommandIntake intake;
    private final Timers<TimerKey> timers;
    private GroupStatus.Role role = GroupStatus.Role.FOLLOWER;
    /** Not null as a candidate only. */
    private TakeOver takeOver;
    /** Not null as a leader only. */
    private Leadership leadership;
    /** Not null as a leader only. */
    private Reconfiguration reconfiguration;
    private long followedEpoch;
    private PeerId followedLeader;
    private long highestEpoch;
    private boolean endOfPassDue;
    private long promisesTimeoutMs;

    GroupRoles(long group, NodeRef self, long logId, Host host, GroupLinks links, StateMachine machine, GroupListener listener,
               GroupSettings settings) {
        this.group = group;
        this.self = self;
        this.host = host;
        this.listener = listener;
        this.settings = settings;
        this.links = links;
        this.timers = new Timers<>(host, this::onTimer);
        this.replica = new Replica(group, logId, host, machine, listener, settings, this::onStored, this::onApplied);
        this.parties = new Parties(replica);
        this.reach = new Reachability(self, replica, links, listener);
        this.intake = new CommandIntake(replica, settings);
        this.refill = new Refill(replica, listener);
        this.acceptance = new Acceptance(replica, links, host, listener, settings, this, refill);
    }

    /** Begins from what the store kept, else from the base configuration. */
    void start(Configuration base, boolean ownLogIdKnown) {
        replica.start(base, ownLogIdKnown);
        highestEpoch = replica.promisedEpoch();
    }

    /** Drops all timers; nothing is answered any more. */
    void close() {
        leaveRole();
        role = GroupStatus.Role.CLOSED;
        acceptance.newLeader();
        replica.close();
    }

    // ---------------------------------------------------------------- roles

    @Override
    public void outdated(long higherEpoch) {
        becomeDeposed(higherEpoch);
    }

    /** Hearing of a later epoch ends a leader or candidate. */
    void outdatedBy(long epoch) {
        if (ownEpoch() != 0 && epoch > ownEpoch()) {
            becomeDeposed(epoch);
        }
    }

    @Override
    public boolean follow(long epoch, PeerId leader) {
        PeerId present = leadership != null && leadership.epoch() == epoch ? self.peer() : epoch == followedEpoch ? followedLeader : null;
        if (present == null) {
            becomeFollower(epoch, leader);
        } else if (!present.equals(leader)) {
            String sentence = leader + " appends in epoch " + epoch + " of group " + group + ", which " + present + " leads";
            if (isParty(leader)) {
                throw new InvariantViolation(InvariantViolation.ONE_LEADER, sentence);
            }
            foreign(leader, sentence);
            return false;
        }
        return true;
    }

    @Override
    public boolean follows(long epoch, PeerId leader) {
        return epoch == followedEpoch && leader.equals(followedLeader);
    }

    @Override
    public boolean isParty(PeerId peer) {
        return parties.contains(peer.uid());
    }

    @Override
    public void foreign(PeerId peer, String sentence) {
        trace(TraceKind.FOREIGN_LOG, peer.uid(), sentence + "; it is not a member of this group and is ignored");
    }

    @Override
    public void won() {
        becomeLeader();
    }

    @Override
    public void failed(String reason) {
        becomeFailed(reason);
    }

    @Override
    public void fetchedMore() {
        awaitPromises();
    }

    /** Nominated: asks for promises, unless it cannot be. */
    void takeOver(long epoch) {
        if (role == GroupStatus.Role.CLOSED || epoch == ownEpoch()) {
            return; // an election begun anew may nominate twice: the take-over of that epoch is under way, or done
        }
        if (epoch <= replica.promisedEpoch() || !replica.knowsConfiguration()) {
            String reason = replica.knowsConfiguration() ? "epoch " + replica.promisedEpoch() + " has already been promised by this node"
                    : "this node has not received a configuration yet";
            host.atEndOfPass(() -> listener.onTakeOverFailed(epoch, reason));
            return;
        }
        becomeCandidate(epoch);
    }

    /** A doubtful acceptor follows only a new epoch. Any other replica is counted by no quorum yet, and is asked for the present one. */
    void onDoubtful(NodeRef node, Message.Doubtful m) {
        if (leadership == null || m.epoch() != leadership.epoch()) {
            return;
        }
        if (replica.configurations().all().stream().anyMatch(c -> c.contains(node.uid(), m.logId()))) {
            takeOver(highestEpoch + 1);
        } else {
            links.send(node, new Message.Prepare(m.epoch(), replica.logId(), replica.configurations().committed().index()));
        }
    }

    void continueAlone(long epoch, String payload) {
        becomeDeposed(epoch);
        acceptance.newLeader();
        replica.beginGeneration(epoch, List.of(new Acceptor(self, replica.logId())), payload);
        takeOver(epoch + 1);
    }

    void declineTakeOver(String reason) {
        listener.onTakeOverFailed(epoch(), reason);
    }

    void followAgain() {
        trace(TraceKind.FOLLOWS, leader(), "follows the leader of epoch " + followedEpoch + " again");
        listener.onLeader(followedEpoch, leader());
    }

    private void becomeCandidate(long wanted) {
        leaveRole();
        role = GroupStatus.Role.CANDIDATE;
        Set<Long> leftOut = reach.excludedLogIds();
        long epoch = leftOut.isEmpty() ? wanted : EpochGeneration.above(Math.max(wanted, highestEpoch), host.random());
        highestEpoch = Math.max(highestEpoch, epoch);
        TakeOver attempt = new TakeOver(epoch, self, replica, links, new Quorum(links.ended(), leftOut, reach.lostLogIds()), listener, settings, this);
        takeOver = attempt;
        refill.onAsked(epoch);
        trace(TraceKind.CANDIDATE, Uid.NOBODY, "asks for promises for epoch " + epoch, epoch, replica.committedIndex());
        awaitPromises();
        replica.promise(epoch, self.peer(), () -> {
            if (takeOver == attempt) {
                attempt.ownPromiseStored();
            }
        });
        attempt.start();
    }

    private void becomeLeader() {
        TakeOver won = takeOver;
        leaveRole();
        role = GroupStatus.Role.LEADER;
        leadership = new Leadership(won.epoch(), self, replica, links, won.quorum(), listener, settings);
        reconfiguration = new Reconfiguration(self, replica, leadership, settings);
        trace(TraceKind.PROMISED, Uid.NOBODY, "has a quorum of promises for epoch " + won.epoch() + " and the most up-to-date log, up to entry " + replica.lastIndex(), won.epoch(), replica.lastIndex(),
            won.promisers());
        leadership.start(parties);
        wake();
    }

    private void becomeServing() {
        role = GroupStatus.Role.SERVING;
        links.clearDoubts();
        intake.open(leadership.epoch());
        trace(TraceKind.SERVING, self.uid(), "serves as leader of epoch " + leadership.epoch(), leadership.epoch(), replica.committedIndex());
        Leadership now = leadership;
        listener.onServing(now.epoch());
        if (leadership == now && !now.paused().isEmpty()) {
            listener.onPaused(true, now.paused()); // said before it served: by the change of acceptors with which its own entry was committed, say
        }
    }

    private void becomeFailed(String reason) {
        long epoch = takeOver.epoch();
        leaveRole();
        trace(TraceKind.TAKE_OVER_FAILED, Uid.NOBODY, reason, epoch, replica.committedIndex());
        listener.onTakeOverFailed(epoch, reason);
    }

    private void becomeDeposed(long higherEpoch) {
        long own = ownEpoch();
        highestEpoch = Math.max(highestEpoch, higherEpoch);
        followedLeader = null;
        if (own != 0) {
            leaveRole();
            trace(TraceKind.FENCED, Uid.NOBODY, "steps down from epoch " + own + " because epoch " + higherEpoch + " has been promised");
            listener.onDeposed(own, higherEpoch);
        }
    }

    private void becomeFollower(long epoch, PeerId leader) {
        becomeDeposed(epoch);
        if (epoch > replica.promisedEpoch()) {
            acceptance.promise(epoch, leader, () -> { });
        }
        followedEpoch = epoch;
        followedLeader = leader;
        links.clearDoubts();
        acceptance.newLeader();
        trace(TraceKind.FOLLOWS, leader.uid(), "follows the leader of epoch " + epoch, epoch, replica.committedIndex());
        listener.onLeader(epoch, leader.uid());
    }

    /** To a plain follower, without a word. */
    private void leaveRole() {
        role = GroupStatus.Role.FOLLOWER;
        takeOver = null;
        leadership = null;
        reconfiguration = null;
        followedLeader = null;
        intake.close();
        timers.cancelAll();
    }

    /** Epoch led or asked for; 0 for a follower. */
    long ownEpoch() {
        return leadership != null ? leadership.epoch() : takeOver != null ? takeOver.epoch() : 0;
    }

    // ---------------------------------------------------------------- a leader's progress

    private void onStored() {
        refill.onProgress();
        acceptance.onStored();
        if (leadership != null) {
            progress();
        }
    }

    /** Someone holds more than before. */
    void progress() {
        Leadership now = leadership;
        if (now.advance() && leadership == now && role == GroupStatus.Role.LEADER && now.isServing()) {
            becomeServing();
        }
        if (leadership == now) {
            if (reconfiguration.continueIfReady()) {
                timers.cancel(TimerKey.NEWCOMER);
            }
            unblock();
            wake();
            now.completeRollCall();
        }
    }

    void unblock() {
        if (role == GroupStatus.Role.SERVING && !reconfiguration.isBlocking()) {
            intake.unblock();
        }
    }

    private void onApplied(LogEntry entry, LazyOutcome outcome) {
        if (leadership == null && takeOver == null) {
            links.trace().committed(entry, links.logNumber(), followedEpoch, leader());
        }
        if (entry.kind() == LogEntry.Kind.CONFIG) {
            parties.onConfiguration();
        }
        refill.onProgress();
        intake.onApplied(entry, outcome);
        listener.onApplied(entry, outcome);
    }

    void wake() {
        if (!endOfPassDue) {
            endOfPassDue = true;
            host.atEndOfPass(this::endOfPass);
        }
    }

    private void endOfPass() {
        endOfPassDue = false;
        if (leadership != null) {
            boolean paced = settings.isPaced() && role == GroupStatus.Role.SERVING && !reconfiguration.isBlocking();
            if (paced && timers.isRunning(TimerKey.SPARE)) {
                leadership.pace().toQuorum();
            } else {
                long holdMs = leadership.pace().toAll(paced ? settings.spareMs() : 0);
                if (holdMs > 0) {
                    timers.set(TimerKey.SPARE, holdMs);
                }
            }
            if (!timers.isRunning(TimerKey.COMMIT) && leadership.hasUntoldCommit()) {
                timers.set(TimerKey.COMMIT, settings.commitDelayMs());
            }
            timers.setIfIdle(TimerKey.STALL, settings.stallMs());
        }
    }

    private void awaitPromises() {
        promisesTimeoutMs = settings.takeOverTimeoutMs() + listener.graceMs();
        timers.set(TimerKey.TAKE_OVER, promisesTimeoutMs);
    }

    private void onTimer(TimerKey key) {
        switch (key) {
            case TAKE_OVER -> becomeFailed("no majority within " + promisesTimeoutMs + " ms: " + takeOver.missing());
            case COMMIT -> leadership.tellCommit();
            case SPARE -> wake();
            case STALL -> {
                if (leadership.probeStalled()) {
                    wake();
                }
            }
            case NEWCOMER -> {
                reconfiguration.giveUp();
                unblock();
                wake();
                listener.onReconfigurationFailed("a joining node did not catch up within " + settings.queueTimeoutMs() + " ms");
            }
        }
    }

    /** Waits for the newcomers of a change of acceptors, but not for ever. */
    void awaitNewcomers() {
        if (reconfiguration.isWaiting()) {
            timers.set(TimerKey.NEWCOMER, settings.queueTimeoutMs());
        }
        wake();
    }

    void heardOf(long epoch) {
        highestEpoch = Math.max(highestEpoch, epoch);
    }

    // ---------------------------------------------------------------- what is there

    GroupStatus.Role role() {
        return role;
    }

    /** Null unless a candidate. */
    TakeOver takeOver() {
        return takeOver;
    }

    /** Null unless a leader. */
    Leadership leadership() {
        return leadership;
    }

    /** Null unless a leader. */
    Reconfiguration reconfiguration() {
        return reconfiguration;
    }

    Replica replica() {
        return replica;
    }

    /** Who follows besides the acceptors. */
    Parties parties() {
        return parties;
    }

    Reachability reach() {
        return reach;
    }

    Acceptance acceptance() {
        return acceptance;
    }

    CommandIntake intake() {
        return intake;
    }

    /** Led, asked for, or followed. */
    long epoch() {
        return Math.max(ownEpoch(), followedEpoch);
    }

    /** NOBODY while none is known. */
    Uid leader() {
        return leadership != null ? self.uid() : followedLeader != null ? followedLeader.uid() : Uid.NOBODY;
    }

    long highestEpoch() {
        return highestEpoch;
    }

    GroupStatus status() {
        return new GroupStatus(role, epoch(), replica.promisedEpoch(), leader(), replica.firstIndex(), replica.committedIndex(), replica.lastIndex(),
                GroupStatus.lastEntries(replica), leadership == null ? List.of() : leadership.holders(), leadership == null ? "" : leadership.paused());
    }

    void trace(TraceKind kind, Uid subject, String sentence) {
        trace(kind, subject, sentence, epoch(), replica.committedIndex());
    }

    private void trace(TraceKind kind, Uid subject, String sentence, long epoch, long index) {
        trace(kind, subject, sentence, epoch, index, null);
    }

    private void trace(TraceKind kind, Uid subject, String sentence, long epoch, long index, List<Uid> nodes) {
        if (host.tracing()) {
            host.trace(new TraceEvent(host.wallClockMs(), self.uid(), "replication", kind.word(), group, subject, sentence).with(links.logNumber(), epoch, index, nodes));
        }
    }
}
