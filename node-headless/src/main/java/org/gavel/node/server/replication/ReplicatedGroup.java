package org.gavel.node.server.replication;

import java.util.List;
import java.util.Set;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.TraceKind;
import org.gavel.protocol.multicast.EntrySource;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

/**
 * One node's part in one replicated group (protocol.md section 7): the ring's, whose members are all acceptors, or an auction's, whose leader often is none. What a
 * role does stands in {@link Acceptance}, {@link TakeOver} and {@link Leadership}; here is only who does what when.
 */
public final class ReplicatedGroup implements EntrySource {
    private final GroupLinks links;
    private final GroupRoles roles;
    private final Replica replica;
    private final GroupPeers peers;
    private final GroupDispatcher inlet;

    private Configuration learntFrom;

    /**
     * @param logId this node's own log id, or 0 if it is no acceptor yet: then one is drawn (see {@link #logId})
     * @param base  the configuration that the group is born with (index 0, committed by definition), or null for a newcomer that knows none
     */
    public ReplicatedGroup(long group, NodeRef self, long logId, Configuration base, Host host, Links links, StateMachine machine,
                           GroupListener listener, GroupSettings settings) {
        MessageTrace messages = new MessageTrace(group, self.uid(), host);
        this.links = new GroupLinks(links, group, messages, listener);
        this.roles = new GroupRoles(group, self, logId, host, this.links, machine, listener, settings);
        this.replica = roles.replica();
        this.peers = new GroupPeers(host, this.links, roles);
        this.inlet = new GroupDispatcher(this.links, messages, roles);
        messages.reads(replica.log());
        roles.start(base, logId != 0);
        learnAddresses();
    }

    /** Goes on with what the store kept of an earlier process: applies all that was known committed then. Nothing happens where it kept nothing. */
    public void resume() {
        replica.resume();
    }

    /** Runs in a later step, once {@link #resume} would get at least as far as this copy is now; never after {@link #close}. */
    public void whenAppliedIsStored(Runnable done) {
        replica.whenAppliedIsStored(done);
    }

    /** Replaces all committed entries with a snapshot, in memory and in the store. Peers that lack them get the snapshot. */
    public void compact() {
        replica.compact();
    }

    // ---------------------------------------------------------------- messages

    /**
     * A message of this group arrived.
     *
     * @param fromNode where its sender receives; null if unknown: only known acceptors and members are answered
     */
    public void onMessage(PeerId from, NodeRef fromNode, Message message) {
        if (roles.role() == GroupStatus.Role.CLOSED || !inlet.receive(from, fromNode, message, highestEpoch())) {
            return;
        }
        learnAddresses();
        if (roles.leadership() != null) {
            roles.wake();
        }
    }

    /** Hearing of a later epoch ends a leader or candidate. */
    public void outdatedBy(long epoch) {
        roles.outdatedBy(epoch);
    }

    /**
     * The election nominated this node: asks for promises for {@code epoch}, which must be above {@link #highestEpoch}. The end is told to the listener, never
     * within this call.
     */
    public void takeOver(long epoch) {
        roles.takeOver(epoch);
    }

    /**
     * Makes this replica the only acceptor and takes over, at an operator's command (protocol.md section 9).
     *
     * @param epoch   of a new generation, which no other replica may use
     * @param payload of the new configuration
     */
    public void continueAlone(long epoch, String payload) {
        roles.continueAlone(epoch, payload);
    }

    /** Tells the listener that this follower cannot take over, without promising a new epoch. */
    public void declineTakeOver(String reason) {
        roles.declineTakeOver(reason);
    }

    /** Tells the listener again whom this follower follows, after that leader was wrongly presumed dead. */
    public void followAgain() {
        roles.followAgain();
    }

    /** Returns true if this node and these peers may be enough to elect a leader. */
    public boolean isQuorumWith(Set<PeerId> peers) {
        return !replica.knowsConfiguration() || roles.reach().isQuorumWith(peers);
    }

    /** Returns true if the replicas that are neither lost nor presumed dead are a quorum in every configuration. */
    public boolean isQuorumReachable() {
        return roles.reach().isQuorumReachable(Set.of());
    }

    /** Returns true if an acceptor that is running is known to be doubtful. */
    public boolean hasDoubtfulAcceptor() {
        return roles.reach().hasDoubtfulAcceptor();
    }

    /** Returns the highest index that is on this node's disk. */
    public long storedIndex() {
        return replica.storedIndex();
    }

    // ---------------------------------------------------------------- commands

    /**
     * The serving leader's own command.
     *
     * @return its index; 0 if it was queued behind a pending configuration and will be appended by itself; -1 if this node does not serve or too many wait
     */
    public long propose(byte[] body, long timeMs) {
        if (!isServing()) {
            return -1;
        }
        roles.wake();
        return roles.intake().propose(body, timeMs, roles.reconfiguration().isBlocking());
    }

    /**
     * Appends a no-op entry. Its commit proves that no later leader had acknowledged anything by the time of this call.
     *
     * @return its index, or -1 if this node does not serve or is changing the acceptors
     */
    public long appendNoOp() {
        if (!isServing() || isReconfiguring()) {
            return -1;
        }
        roles.wake();
        return roles.leadership().appendEmpty();
    }

    /** A client's command; {@code timeMs} is group time, never shown lower than an earlier entry's. */
    public SubmitResult submit(Message.Submit command, long timeMs) {
        if (!isServing()) {
            return SubmitResult.NOT_SERVING;
        }
        roles.wake();
        return roles.intake().submit(command, timeMs, roles.reconfiguration().isBlocking());
    }

    /** From now on this one is told of clients' commands. */
    public void measure(CommandMeter meter) {
        roles.intake().measure(meter);
    }

    /**
     * Changes the acceptors; serving leader only. A newcomer must be a caught-up learner or member; while it gets the last entries new commands wait, at most
     * {@link GroupSettings#queueTimeoutMs}, then {@link GroupListener#onReconfigurationFailed} tells.
     *
     * @return false, and nothing changes, if this node does not serve, another change is pending, or a newcomer is too far behind
     */
    public boolean reconfigure(List<Acceptor> acceptors, String payload) {
        if (!isServing() || !roles.reconfiguration().begin(acceptors, payload)) {
            return false;
        }
        roles.awaitNewcomers();
        learnAddresses();
        return true;
    }

    /** Returns true if a command would have to wait behind a change of acceptors before it is appended. */
    public boolean isReconfiguring() {
        return isServing() && roles.reconfiguration().isBlocking();
    }

    /**
     * Runs {@code onQuorum} once a quorum of these acceptors has answered this serving leader, counting from this call.
     * A later call, or the end of the epoch, cancels it.
     */
    public void callRoll(List<Acceptor> acceptors, Runnable onQuorum) {
        if (isServing()) {
            roles.wake();
            roles.leadership().callRoll(acceptors, onQuorum);
        }
    }

    /** True on a serving leader if those of its acceptors that are among these can commit without the others. */
    public boolean isEnough(List<Acceptor> acceptors) {
        return isServing() && roles.leadership().quorum().reached(committedConfiguration().acceptors(), a -> acceptors.stream().anyMatch(b -> b.logId() == a.logId()));
    }

    /** Returns true on a serving leader if the acceptors are not changing, and no successor can need the former ones. */
    public boolean isConfigurationSettled() {
        return isServing() && !isReconfiguring() && committedIndex() > committedConfiguration().index() && roles.leadership().isConfigurationKnown();
    }

    /** On a serving leader: how many acceptors were told of the newest committed configuration. Else 0. */
    public int knowing() {
        return isServing() ? roles.leadership().knowing() : 0;
    }

    // ---------------------------------------------------------------- peers

    /** All who follow besides the acceptors; may repeat them. */
    public void setMembers(List<NodeRef> nodes) {
        nodes.forEach(links::learn);
        peers.setMembers(nodes);
    }

    /** Streams the log, or snapshot and log, to this very start of a newcomer; {@link GroupListener#onCaughtUp} tells when it is nearly there. */
    public void addLearner(NodeRef node, long itsLogId) {
        links.admit(node);
        peers.addLearner(new Acceptor(node, itsLogId));
    }

    public void removeLearner(Uid uid) {
        peers.removeLearner(uid);
    }

    /** That start of a member is known ended (protocol.md section 5). May start a take-over of its own, see {@link Quorum}. */
    public void ended(NodeRef node) {
        if (peers.ended(node)) {
            roles.trace(TraceKind.FRESH_EPOCH, node.uid(), "stops counting confirmed dead nodes towards the quorum, in epoch " + (highestEpoch() + 1));
            takeOver(highestEpoch() + 1);
        }
    }

    /**
     * The operator's word: the copies that this start has count nowhere any more, if those who are left are too few with them. What only it held may be lost. If it was
     * asleep, it comes back as a newcomer. May start a take-over of its own.
     */
    public void forgotten(NodeRef node) {
        if (peers.forgotten(node)) {
            roles.trace(TraceKind.FORGOTTEN, node.uid(), "stops counting nodes that an operator removed towards the quorum");
            takeOver(highestEpoch() + 1);
        }
    }

    /** The node of that copy has given it up, though it may live: whoever leads does not take it for one of those who can be reached. */
    public void dropped(long logId) {
        if (peers.dropped(logId)) {
            roles.trace(TraceKind.FRESH_EPOCH, Uid.NOBODY, "stops counting a lost log towards the quorum, in epoch " + (highestEpoch() + 1));
            takeOver(highestEpoch() + 1);
        }
    }

    /** Takes {@link #dropped} back, because the node has shown that very replica since. */
    public void found(long logId) {
        if (links.setThere(logId) && roles.leadership() != null) {
            roles.leadership().judgePause();
        }
    }

    /** Whether {@link #dropped} was told so. */
    public boolean isDropped(long logId) {
        return links.isDropped(logId);
    }

    /** The table of health lists it as dead now. Its promises and what it holds still count. */
    public void peerDown(NodeRef node) {
        peers.down(node);
    }

    /**
     * A start that is no member of anything answers no more. Had it been taken for a member started again, that member, which lives after all, would not be written
     * to: whoever came as its twin was refused by it, and ended.
     */
    public void outsiderGone(PeerId gone) {
        peers.outsiderGone(gone);
    }

    /** It is there (again). */
    public void peerUp(NodeRef node) {
        peers.up(node);
    }

    /** The link to it was closed or renewed, and something of this group may be lost. */
    public void onUndelivered(NodeRef node) {
        peers.onUndelivered(node);
    }

    /** The window to it has room again. */
    public void onRoom(NodeRef node) {
        peers.onRoom(node);
    }

    private void learnAddresses() {
        Configuration latest = replica.configurations().latest();
        if (latest != learntFrom) {
            learntFrom = latest;
            latest.acceptors().forEach(a -> links.learn(a.node()));
        }
    }

    // ---------------------------------------------------------------- what is there

    public boolean isServing() {
        return roles.role() == GroupStatus.Role.SERVING;
    }

    /** Led, asked for, or followed; 0 if none yet. */
    public long epoch() {
        return roles.epoch();
    }

    public long promisedEpoch() {
        return replica.promisedEpoch();
    }

    /** Highest epoch heard of, promised ones included: the next election asks for a higher one. */
    public long highestEpoch() {
        return Math.max(roles.highestEpoch(), Math.max(promisedEpoch(), epoch()));
    }

    public Uid leader() {
        return roles.leader();
    }

    /** This node's own: an acceptor is (uid, log id). */
    public long logId() {
        return replica.logId();
    }

    /** Group time of the last entry, ms. */
    public long lastEpoch() {
        return replica.log().lastEpoch();
    }

    /** Of the last entry. */
    public long lastTimeMs() {
        return replica.log().lastTimeMs();
    }

    /** Null in a newcomer that knows none. */
    public Configuration committedConfiguration() {
        return replica.configurations().committed();
    }

    /** The last in the log, committed or not; null in a newcomer. */
    public Configuration latestConfiguration() {
        return replica.configurations().latest();
    }

    /**
     * A member's word that this configuration, which stands in the log here, is committed: then so is all before it, as logs that have one entry in common are equal
     * up to there. While nobody leads nobody else says so, and without it the promises of acceptors are asked for that may have ended long ago. One that it puts out
     * takes no such word: it keeps its copy until enough of the others know.
     */
    public void knownCommitted(Configuration configuration) {
        boolean counted = configuration.acceptors().stream().anyMatch(a -> a.logId() == replica.logId());
        if (counted && roles.role() == GroupStatus.Role.FOLLOWER && replica.configurations().all().contains(configuration)) {
            replica.commitTo(configuration.index());
        }
    }

    /** The committed one and all later ones, oldest first; none in a newcomer. */
    public List<Configuration> configurations() {
        return replica.knowsConfiguration() ? List.copyOf(replica.configurations().all()) : List.of();
    }

    /** True on a serving leader if nobody can need that start's log or promise any more: an acceptor that was put out may go. */
    public boolean isDoneWithout(NodeRef node) {
        return isServing() && roles.reconfiguration().isDoneWithout(node);
    }

    @Override
    public long firstIndex() {
        return replica.firstIndex();
    }

    @Override
    public long committedIndex() {
        return replica.committedIndex();
    }

    /** Highest index held, committed or not. */
    public long lastIndex() {
        return replica.lastIndex();
    }

    @Override
    public LogEntry entry(long index) {
        return replica.entry(index);
    }

    @Override
    public byte[] outcome(long index) {
        return replica.outcome(index);
    }

    public GroupStatus status() {
        return roles.status();
    }

    /** Drops all timers; answers nothing any more. What is stored stays. */
    public void close() {
        roles.close();
    }
}
