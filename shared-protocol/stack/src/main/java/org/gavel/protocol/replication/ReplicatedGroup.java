package org.gavel.protocol.replication;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.multicast.EntrySource;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;

/**
 * One node's part in one replicated log (protocol.md section 7). This is the package's entry point, and only delegates.
 */
public final class ReplicatedGroup implements EntrySource {
    private final GroupLinks links;
    private final GroupRoles roles;
    private final Replica replica;
    private final GroupPeers peers;
    private final GroupDispatcher dispatcher;

    /** The last configuration whose addresses were passed to the links. */
    private Configuration addressed;

    /**
     * Opens the stored replica, or creates one.
     *
     * @param logId the ID of this node's log, or 0 to use the stored one or else a new one
     * @param base the first configuration of a new group, or null for a node that joins one
     */
    public ReplicatedGroup(
            long group,
            NodeRef self,
            long logId,
            Configuration base,
            Host host,
            Links links,
            StateMachine machine,
            GroupListener listener,
            GroupSettings settings) {
        MessageTrace messages = new MessageTrace(group, self.uid(), host);
        this.links = new GroupLinks(links, group, messages, listener);
        roles = new GroupRoles(group, self, logId, host, this.links, machine, listener, settings);
        replica = roles.replica();
        peers = new GroupPeers(host, this.links, roles);
        dispatcher = new GroupDispatcher(this.links, messages, roles, peers);
        messages.reads(replica.log());
        roles.start(base, logId != 0);
        learnAddresses();
    }

    /** Applies the stored entries that an earlier process knew to be committed. */
    public void resume() {
        replica.resume();
    }

    /** Passes the new entries to the store now, and not at the end of this iteration. */
    public void flush() {
        replica.flush();
    }

    /**
     * Runs the action once a later process would resume with all that is applied now, unless the group is closed first.
     */
    public void whenAppliedIsStored(Runnable action) {
        replica.whenAppliedIsStored(action);
    }

    /**
     * Replaces all committed entries with a snapshot, in memory and in the store. Peers that lack them get the
     * snapshot.
     */
    public void compact() {
        replica.compact();
    }

    /** Stops all timers and answers. The stored log stays. */
    public void close() {
        roles.close();
    }

    /**
     * Handles a message of this group.
     *
     * @param sender the sender with its address, or null if that is unknown
     */
    public void onMessage(PeerId from, NodeRef sender, Message message) {
        if (role() != GroupStatus.Role.CLOSED && dispatcher.receive(from, sender, message, highestEpoch())) {
            learnAddresses();
            if (roles.leadership() != null) {
                roles.scheduleSend();
            }
        }
    }

    private void learnAddresses() {
        Configuration latest = latestConfiguration();
        if (latest != addressed) {
            addressed = latest;
            latest.acceptors().forEach(acceptor -> links.learn(acceptor.node()));
        }
    }

    // ---------------------------------------------------------------- elections

    /**
     * Starts a {@link Failover} for an epoch above {@link #highestEpoch}, because an election has nominated this node.
     */
    public void takeOver(long epoch) {
        roles.takeOver(epoch);
    }

    /** Steps down if this node leads, or is a candidate for, an earlier epoch. */
    public void outdatedBy(long epoch) {
        roles.outdatedBy(epoch);
    }

    /**
     * Makes this replica the only acceptor and takes over, at an operator's command (protocol.md section 9).
     *
     * @param epoch an epoch of a new generation, which no other replica may use
     * @param payload the state machine's part of the new configuration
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

    /**
     * Accepts another follower's report that a configuration in this log is committed. Without a leader nobody else
     * says so, and a candidate would wait for old acceptors that may be gone. A replica that the configuration removes
     * ignores the report, because it must keep its log until a leader releases it.
     */
    public void onReportedCommitted(Configuration configuration) {
        boolean isAcceptor = configuration.acceptors().stream().anyMatch(replicas()::isOwn);
        if (isAcceptor
                && role() == GroupStatus.Role.FOLLOWER
                && replica.configurations().all().contains(configuration)) {
            replica.commitTo(configuration.index());
        }
    }

    // ---------------------------------------------------------------- commands

    /**
     * Appends a command of the leader itself, unless an equal one has yet to be applied. A caller may therefore repeat
     * its proposal until the state shows the effect, and the log does not grow while there is no quorum.
     *
     * @return its index; 0 if it waits behind a change of acceptors or is in flight already; -1 if this node does not
     *     serve, or too many wait
     */
    public long propose(byte[] body, long timeMs) {
        return propose(ByteBuffer.wrap(body), body, timeMs);
    }

    /**
     * Does the same for a command whose bytes do not show whether it is a repetition, such as one with a random ID.
     *
     * @param subject a value that is equal for two commands if the first makes the second unnecessary
     */
    public long propose(Object subject, byte[] body, long timeMs) {
        if (!isServing()) {
            return -1;
        }
        roles.scheduleSend();
        return roles.intake().propose(subject, body, timeMs, isReconfiguring());
    }

    /** Appends a client's command, unless the log has it already. The time is that of the group's clock. */
    public SubmitResult submit(Message.Submit command, long timeMs) {
        if (!isServing()) {
            return SubmitResult.NOT_SERVING;
        }
        roles.scheduleSend();
        return roles.intake().submit(command, timeMs, isReconfiguring());
    }

    /**
     * Appends a no-op entry. Its commit proves that no later leader had acknowledged anything by the time of this call.
     *
     * @return its index, or -1 if this node does not serve, lacks a quorum or is changing the acceptors
     */
    public long appendNoOp() {
        if (!isServing() || isPausedLeader() || isReconfiguring()) {
            return -1;
        }
        roles.scheduleSend();
        return roles.leadership().appendNoOp();
    }

    /** Reports the clients' commands to this meter from now on. */
    public void measure(CommandMeter meter) {
        roles.intake().measure(meter);
    }

    // ---------------------------------------------------------------- changing the acceptors

    /** Sets the nodes that receive the log whether or not they are acceptors. */
    public void setMembers(List<NodeRef> nodes) {
        peers.setMembers(nodes);
    }

    /** Sends the log to a joining node. {@link GroupListener#onCaughtUp} says when it may become an acceptor. */
    public void addLearner(NodeRef node, long logId) {
        peers.addLearner(new Acceptor(node, logId));
    }

    public void removeLearner(Uid uid) {
        peers.removeLearner(uid);
    }

    /**
     * Begins a {@link Reconfiguration}.
     *
     * @return false if this node does not serve, another change is in progress, or a new acceptor is far behind
     */
    public boolean reconfigure(List<Acceptor> acceptors, String payload) {
        if (!isServing() || !roles.reconfigure(acceptors, payload)) {
            return false;
        }
        learnAddresses();
        return true;
    }

    /**
     * Runs {@code onQuorum} once a quorum of these acceptors has answered this serving leader, counting from this call.
     * A later call, or the end of the epoch, cancels it.
     */
    public void callRoll(List<Acceptor> acceptors, Runnable onQuorum) {
        if (isServing()) {
            roles.scheduleSend();
            roles.leadership().callRoll(acceptors, onQuorum);
        }
    }

    /** Returns true if a command would have to wait behind a change of acceptors before it is appended. */
    public boolean isReconfiguring() {
        return isServing() && reconfiguration().isBlocking();
    }

    /**
     * Returns true on a serving leader if the acceptors are not changing, and no successor can need the former ones.
     */
    public boolean isConfigurationSettled() {
        return isServing()
                && !isReconfiguring()
                && committedIndex() > committedConfiguration().index()
                && reconfiguration().isKnownToQuorum();
    }

    /** Returns how many acceptors know that their configuration is committed, or 0 if this node does not serve. */
    public int informedAcceptors() {
        return isServing() ? reconfiguration().informedAcceptors() : 0;
    }

    /** Returns true on a serving leader if no candidate can need that node's log or promise any more. */
    public boolean isDoneWithout(NodeRef node) {
        return isServing() && reconfiguration().isDoneWithout(node);
    }

    private Reconfiguration reconfiguration() {
        return roles.leadership().reconfiguration();
    }

    // ---------------------------------------------------------------- news about other nodes

    /** Handles a node that is presumed dead. Its promise and its acknowledgements still count. */
    public void peerDown(NodeRef node) {
        peers.onDown(node, "it is down");
    }

    /** Handles a node that responds, for the first time or again. */
    public void peerUp(NodeRef node) {
        peers.onUp(node);
    }

    /** Handles an incarnation that is confirmed dead. It must never answer again with its log ID. */
    public void onConfirmedDead(NodeRef node) {
        if (peers.onConfirmedDead(node)) {
            roles.startNewEpoch(
                    TraceKind.FRESH_EPOCH,
                    node.uid(),
                    "stops counting confirmed dead nodes towards the quorum, in epoch " + (highestEpoch() + 1));
        }
    }

    /**
     * Obeys an operator's {@code forget}. If the group needs the node for a quorum, entries that only it has are lost.
     */
    public void onForgotten(NodeRef node) {
        if (peers.onForgotten(node)) {
            roles.startNewEpoch(
                    TraceKind.FORGOTTEN,
                    node.uid(),
                    "stops counting nodes that an operator removed towards the quorum");
        }
    }

    /** Handles a sign that a node no longer has this replica. The quorum stays as it is until that node confirms it. */
    public void onLost(Acceptor lost) {
        peers.onLost(lost);
    }

    /** Repeats the questions about the losses that bear on the quorum. Call it at every heartbeat. */
    public void askAboutLosses() {
        peers.askAboutLosses();
    }

    /** Takes an unconfirmed {@link #onLost} back, because the node has shown that very replica since. */
    public void onFound(long logId) {
        peers.onFound(logId);
    }

    /** Handles a client or a joining node that has stopped responding. */
    public void outsiderGone(PeerId outsider) {
        peers.onOutsiderGone(outsider);
    }

    /** Handles a link that was closed or renewed while it had messages of this group. */
    public void onUndelivered(NodeRef node) {
        peers.onUndelivered(node);
    }

    /** Handles a link whose window has room again. */
    public void onRoom(NodeRef node) {
        peers.onRoom(node);
    }

    // ---------------------------------------------------------------- quorums

    public ReplicaTable replicas() {
        return roles.replicas();
    }

    /**
     * Says what this node believes about the group.
     *
     * @param leader the leader that the election knows, or null
     * @param mayBeUp false for a node that the caller knows to be absent, although there is no verdict on it
     */
    public GroupReport report(NodeRef leader, Predicate<NodeRef> mayBeUp, Predicate<NodeRef> hasCrashed) {
        return GroupReporter.report(roles, leader, mayBeUp, hasCrashed);
    }

    /** Returns true if the replicas that are neither lost nor presumed dead are a quorum in every configuration. */
    public boolean isQuorumReachable() {
        return roles.reachability().isQuorumReachable(Set.of());
    }

    /** Returns true if this node and these peers may be enough to elect a leader. */
    public boolean isQuorumWith(Set<PeerId> others) {
        return !replica.knowsConfiguration() || roles.reachability().isQuorumWith(others);
    }

    /** Returns true on a serving leader if the current acceptors among these can commit without the others. */
    public boolean canCommitWith(List<Acceptor> acceptors) {
        Predicate<Acceptor> isAmong = one -> acceptors.stream().anyMatch(other -> other.logId() == one.logId());
        return isServing()
                && roles.leadership()
                        .quorum()
                        .isReached(committedConfiguration().acceptors(), isAmong);
    }

    // ---------------------------------------------------------------- this node's replica

    public GroupStatus.Role role() {
        return roles.role();
    }

    public boolean isServing() {
        return role() == GroupStatus.Role.SERVING;
    }

    /** Returns true if this node leads, but reaches no quorum. */
    public boolean isPausedLeader() {
        return roles.leadership() != null && !roles.leadership().pauseReason().isEmpty();
    }

    /** Returns the epoch that this node leads, is a candidate for, or follows. It is 0 at first. */
    public long epoch() {
        return roles.epoch();
    }

    public long promisedEpoch() {
        return replica.promisedEpoch();
    }

    /** Returns the highest epoch that this node has heard of. The next election must use a higher one. */
    public long highestEpoch() {
        return Math.max(roles.highestEpoch(), Math.max(promisedEpoch(), epoch()));
    }

    /** Returns {@link Uid#NOBODY} if this node knows no leader. */
    public Uid leader() {
        return roles.leader();
    }

    public long logId() {
        return replica.logId();
    }

    /** Returns null while a joining node has received none. */
    public Configuration committedConfiguration() {
        return replica.configurations().committed();
    }

    /** Returns the configuration that precedes an entry of the log, even if a snapshot has replaced it, or null. */
    public Configuration configurationBefore(LogEntry entry) {
        return replica.log().configurationAt(entry.index() - 1);
    }

    /** Returns the last configuration in the log, committed or not, or null. */
    public Configuration latestConfiguration() {
        return replica.configurations().latest();
    }

    /** Returns the committed configuration and all later ones. */
    public List<Configuration> configurations() {
        return List.copyOf(replica.configurations().all());
    }

    @Override
    public long firstIndex() {
        return replica.firstIndex();
    }

    @Override
    public long committedIndex() {
        return replica.committedIndex();
    }

    /** Returns the highest index that is on this node's disk. */
    public long storedIndex() {
        return replica.storedIndex();
    }

    public long lastIndex() {
        return replica.lastIndex();
    }

    /** Returns the epoch of the last entry. */
    public long lastEpoch() {
        return replica.log().lastEpoch();
    }

    /** Returns the group's clock in the last entry. */
    public long lastTimeMs() {
        return replica.log().lastTimeMs();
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
        return GroupStatus.of(roles);
    }
}
