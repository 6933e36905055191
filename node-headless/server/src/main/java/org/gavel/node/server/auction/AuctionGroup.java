package org.gavel.node.server.auction;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.client.requests.ReplicaSummary;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.election.ElectionStatus;
import org.gavel.protocol.heartbeat.Death;
import org.gavel.protocol.heartbeat.PeerHealth;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.membership.LeaderElection;
import org.gavel.protocol.membership.NodeGroupListener;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.GroupStatus;
import org.gavel.protocol.replication.LazyOutcome;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Succession;

/**
 * One node's membership of one auction (protocol.md section 9). This class builds the parts, routes messages and log
 * events to them, and switches the node between follower and auctioneer. None of the parts refers back to it.
 */
public final class AuctionGroup {
    /** The number of acceptors of a lab's auction. */
    public static final int ACCEPTORS = 3;
    /** The size of a full group: one auctioneer and three followers. */
    public static final int MEMBERS = 4;

    private final NodeContext context;
    private final Auctions.Listener node;
    private final boolean joinedLate;
    private final Roster roster;
    private final AuctionReplica replica;
    private final ReplicatedGroup log;
    private final AuctionClock clock;
    private final DirectoryView directory;
    private final AuctioneerElection election;
    private final LostReplicas lostReplicas;
    private final ReplicaReporter reporter;
    private final HeartbeatSender heartbeats;
    private final ResultReporter results;
    private final Retirement retirement;
    private final PendingLookups lookups;
    private final Auctioneer auctioneer;

    /** The epoch in which the manager has told this process to recover the auction, or 0. */
    private long requestedRecoveryEpoch;

    /**
     * Creates this node's part of the group.
     *
     * @param members the members in ring order, including the auctioneer; for a joining node, those the manager named
     * @param logId the ID of this node's own log
     * @param base the group's first configuration, or null if the node joins a running group or has a stored log
     * @param joinedLate whether this node joined a group that was already running
     */
    AuctionGroup(
            NodeContext context,
            Auctions.Listener node,
            long number,
            AuctionTerms terms,
            List<NodeRef> members,
            long logId,
            Configuration base,
            boolean joinedLate) {
        this.context = context;
        this.node = node;
        this.joinedLate = joinedLate;
        roster = new Roster(
                members,
                context.health(),
                () -> node.ringState() == null
                        ? List.of()
                        : node.ringState().view().uids());
        replica = new AuctionReplica(context, number, terms, logId, base, new LogEvents());
        log = replica.log();
        clock = replica.clock();
        directory = new DirectoryView(() -> node.entry(terms.auctionId()));
        election = new AuctioneerElection(context, number, log, roster, node::isReplaced, this::onAuctioneerLost);
        lostReplicas = new LostReplicas(log, roster);
        reporter = new ReplicaReporter(
                context,
                replica,
                roster,
                election,
                other -> node.ringState() != null && node.ringState().view().contains(other.peer()));
        heartbeats = new HeartbeatSender(context, replica, roster, election::view);
        results = new ResultReporter(context, replica, directory, node::inm, election::isLedByAnother);
        retirement = new Retirement(context, replica, directory, election::leader);
        lookups = new PendingLookups(context, number, terms.auctionId(), election::leader, node::inm);
        Staffing staffing =
                switch (context.policy()) {
                    case LAB -> new FollowerReplacement(context, node, replica, roster, directory);
                    case EVENT -> new SaleVoters(context, node, replica, roster, directory, election);
                };
        auctioneer = new Auctioneer(
                context, node, replica, roster, directory, staffing, heartbeats, results, reporter, lookups);
    }

    /**
     * Continues with the log of an earlier process. The node reports to the auctioneer, or starts an election if there
     * is none.
     */
    void resume() {
        if (log.lastIndex() > 0) {
            election.markElectedBefore();
        }
        log.resume();
        adoptMembers(log.committedConfiguration()); // It may be part of a snapshot, and is then not applied.
        if (election.hasEverElected()) {
            election.awaitLeader();
            onHeartbeatTick();
        }
    }

    void close() {
        election.stop();
        auctioneer.stop();
        log.close();
    }

    // ---------------------------------------------------------------- queries

    public long number() {
        return replica.number();
    }

    public String auctionId() {
        return replica.auctionId();
    }

    /** Returns the ID of this node's log. It differs from the assigned ID if a stored entry was damaged. */
    public long logId() {
        return log.logId();
    }

    public AuctionMachine machine() {
        return replica.machine();
    }

    public ReplicatedGroup group() {
        return log;
    }

    public LeaderElection election() {
        return election;
    }

    public ElectionStatus electionStatus() {
        return election.status();
    }

    public AuctionClock clock() {
        return clock;
    }

    public Auctioneer auctioneerRole() {
        return auctioneer;
    }

    /**
     * Returns true if this node joined a running group, and so is not one of the first members, which may open the
     * auction.
     */
    boolean joinedLate() {
        return joinedLate;
    }

    /** Returns true if this node is the auctioneer. */
    public boolean isAuctioneer() {
        return log.isServing();
    }

    /** Returns true if this node is the auctioneer or about to be. The others then follow it, so it must not leave. */
    boolean isLeading() {
        return log.role() != GroupStatus.Role.FOLLOWER;
    }

    /** Returns the auctioneer as far as this node knows, or null if there is none. */
    public NodeRef auctioneer() {
        return election.leader();
    }

    /** Returns true if that node is the auctioneer, as far as this node knows. */
    public boolean isLedBy(NodeRef other) {
        return election.isLedBy(other);
    }

    public boolean isOver() {
        return replica.isOver();
    }

    /** Returns true if the group has ever had an auctioneer. A group that never gets one lapses. */
    public boolean hasEverElected() {
        return election.hasEverElected();
    }

    public boolean isPaused() {
        return replica.isPaused();
    }

    /** Returns why the auction is paused, or an empty string if it is not. */
    public String pauseReason() {
        return replica.pauseReason();
    }

    /** Returns the members that are not known to be dead, in ring order. */
    public List<NodeRef> livingMembers() {
        return roster.living();
    }

    public List<NodeRef> members() {
        return roster.members();
    }

    public Roster roster() {
        return roster;
    }

    public boolean isMember(PeerId peer) {
        return roster.contains(peer);
    }

    public ReplicaReporter reporter() {
        return reporter;
    }

    /** Describes this replica to an operator who considers a recovery, unless it has received nothing yet. */
    public Optional<ReplicaSummary> summary(Predicate<NodeRef> isReachable) {
        if (log.committedConfiguration() == null) {
            return Optional.empty();
        }
        if (isOver()) {
            return Optional.of(ReplicaSummaries.of(replica, ReplicaSummary.Quorum.PRESENT));
        }
        ReplicaSummary.Quorum unlessLost =
                isAuctioneer() ? ReplicaSummary.Quorum.PRESENT : ReplicaSummary.Quorum.UNKNOWN;
        return Optional.of(ReplicaSummaries.of(
                replica, reporter.lacksQuorum(isReachable) ? ReplicaSummary.Quorum.LOST : unlessLost));
    }

    // ---------------------------------------------------------------- the ring's decisions

    /** Returns true if an epoch belongs to a recovery that this replica has no part in so far. */
    boolean predates(long epoch) {
        Configuration committed = log.committedConfiguration();
        return committed != null && EpochGeneration.isHigher(epoch, committed.epoch());
    }

    void onRecoveryRequested(long epoch) {
        requestedRecoveryEpoch = epoch;
    }

    /**
     * Continues the auction from this replica alone, in the epoch that the ring has recorded for that. The record is
     * not enough, because a node reads it again if an older copy of its folder is put back.
     */
    void recoverIfRequested(long epoch) {
        if (epoch != requestedRecoveryEpoch) {
            return;
        }
        context.trace(
                AuctionTraceSource.AUCTION,
                TraceKind.RECOVERED,
                number(),
                Uid.NOBODY,
                "continues " + auctionId() + " from its own replica, at an operator's command");
        log.outdatedBy(epoch);
        clock.lose();
        election.onLeader(epoch, Uid.NOBODY);
        log.continueAlone(epoch, GroupMembers.payload(List.of(context.self())));
    }

    /** Returns true if the ring knows this auction and has not yet freed its nodes. */
    boolean isStaffed() {
        return directory.isStaffed();
    }

    /** Returns true if the ring has assigned this node to the auction. */
    boolean isAssignedHere() {
        return directory.isAssigned(context.self());
    }

    void onRingChanged() {
        retirement.stepDownIfSuperseded();
        auctioneer.followRingState();
        auctioneer.onRingChanged();
    }

    /** Starts the first election, once the ring has recorded that enough nodes accepted. Further calls do nothing. */
    void electFirst() {
        election.startFirst();
    }

    /**
     * Handles the news that a later incarnation has taken this node's place in the ring. The node steps down, passes on
     * the result if there is one, and sends a heartbeat to every node that may know whether its replica is still
     * needed.
     *
     * @param refuser the node that refused to let this one join the ring
     */
    void onReplacedInRing(NodeRef refuser) {
        retirement.stepDownAsReplaced();
        results.sendOnce(refuser);
        Stream.concat(Stream.of(refuser), roster.members().stream())
                .filter(n -> !context.isSelf(n))
                .distinct()
                .forEach(heartbeats::sendTo);
    }

    /** Sends a heartbeat to that node, which answers with an Over message if this replica is no longer needed. */
    void askWhetherNeeded(NodeRef peer) {
        heartbeats.sendTo(peer);
    }

    /**
     * Returns true if an Over message from this sender allows this node to discard its replica.
     *
     * @param isReplaced whether a later incarnation has taken this node's place in the ring
     */
    boolean isReleasedBy(NodeRef sender, ViewId view, boolean isReplaced) {
        return retirement.isReleasedBy(sender, view) || isReplaced && retirement.isReleasedOutsideRingBy(sender, view);
    }

    // ---------------------------------------------------------------- messages and heartbeats

    public void onMessage(PeerId from, NodeRef sender, Message message) {
        if (lostReplicas.onMessage(sender, message)) {
            onAlive(sender);
            node.onChanged();
        }
        switch (message.type()) {
            case TOKEN, ELECTED, TOKEN_ACK, ELECTION_STALE, PRE_VOTE, PRE_VOTE_REPLY ->
                election.onMessage(sender, message);
            case HEARTBEAT -> onHeartbeat(sender, (Message.Heartbeat) message);
            default -> {
                if (!auctioneer.onMessage(sender, message)) {
                    log.onMessage(from, sender, message);
                }
            }
        }
    }

    /** Handles a client that is looking for the auctioneer while this node is not it. */
    public void onLookup(NodeRef client) {
        lookups.onLookup(client);
    }

    /** Notes that this auctioneer has answered a client's search. */
    public void onLookupAnswered(NodeRef client) {
        auctioneer.onLookupAnswered(client);
    }

    private void onHeartbeat(NodeRef sender, Message.Heartbeat heartbeat) {
        if (heartbeat.view().isNone()) { // Only clients send heartbeats without a view.
            auctioneer.onClientHeartbeat(sender);
            return;
        }
        if (isLedBy(sender) && heartbeat.epoch() >= log.epoch()) {
            clock.heardBeat(heartbeat.epoch(), heartbeat.timeMs());
        }
        if (!heartbeat.members().isEmpty() && heartbeat.epoch() < log.promisedEpoch()) {
            // Without bids, that auctioneer would continue to report that it can accept them.
            Message fenced = new Message.Fenced(heartbeat.epoch(), log.promisedEpoch());
            context.links().sendUnreliable(sender, number(), fenced);
        }
        election.onHeartbeat(sender, heartbeat);
        if (!isMember(sender.peer())) {
            retirement.releaseIfUnneeded(sender);
        } else if (isAuctioneer() && heartbeat.epoch() < log.epoch() && roster.isLiving(sender.peer())) {
            log.peerUp(sender); // The sender has been away and does not know who leads.
        }
    }

    /** Does the work that is due once per heartbeat period. */
    void onHeartbeatTick() {
        election.beat();
        if (log.isServing()) {
            auctioneer.onHeartbeatTick();
        } else {
            results.sendIfDue();
            sendHeartbeatToPossibleAuctioneers();
        }
    }

    /**
     * Sends a follower's heartbeat both to the auctioneer that the ring has recorded and to the one that this node
     * follows, because either may have crashed or left the group. After losing the auctioneer, it goes to all members.
     */
    private void sendHeartbeatToPossibleAuctioneers() {
        Stream<NodeRef> known =
                auctioneer() == null && hasEverElected() ? heartbeats.otherMembers() : Stream.ofNullable(auctioneer());
        // A replica that was restored from a backup may not know the recorded one as a member yet.
        Optional<NodeRef> recorded = retirement.auctioneerToAsk().or(() -> Optional.ofNullable(directory.auctioneer())
                .filter(node -> auctioneer() == null && !context.isSelf(node) && !isMember(node.peer())));
        Stream.concat(recorded.stream(), known).distinct().forEach(heartbeats::sendTo);
    }

    void onRoom(NodeRef peer) {
        log.onRoom(peer);
        auctioneer.onRoom(peer);
    }

    void onPeerGone(PeerId peer) {
        auctioneer.onPeerGone(peer);
        log.outsiderGone(peer);
    }

    // ---------------------------------------------------------------- failures of members (protocol.md section 5)

    void onDead(Death death) {
        NodeRef dead = death.node();
        if (roster.of(dead.peer()).isGone()) {
            log.onConfirmedDead(dead);
        }
        continueWithout(dead, "is dead: " + death.reason());
    }

    /**
     * Handles a member that reports having no replica, for example after a reset within the same incarnation. It is
     * alive, but of no use to the group until it joins again with a new log.
     */
    public void onNoReplica(NodeRef member) {
        if (lostReplicas.onNoReplica(member)) {
            context.trace(
                    AuctionTraceSource.AUCTION,
                    TraceKind.NO_COPY,
                    number(),
                    member.uid(),
                    member + " no longer has a replica of " + auctionId());
            continueWithout(member, "has no replica");
        }
    }

    void onAlive(NodeRef member) {
        roster.setHasReplica(member.peer(), true);
        election.onAlive(member);
        log.peerUp(member);
    }

    private void continueWithout(NodeRef member, String whatHappened) {
        log.peerDown(member);
        if (isMember(member.peer())) {
            if (isAuctioneer()) {
                auctioneer.onFollowerLost(member);
            }
            if (election.isAllowed()) {
                election.onAbsent(member, whatHappened);
            }
            node.onChanged();
        }
    }

    private void onAuctioneerLost() {
        clock.lose();
        node.onChanged();
    }

    // ---------------------------------------------------------------- events of the replicated log

    private void adoptMembers(Configuration configuration) {
        // A serving auctioneer owns the member list. An older entry would drop the nodes that are still joining.
        if (!log.isServing() && roster.adopt(configuration, auctioneer())) {

            node.onChanged();
        }
    }

    private final class LogEvents extends NodeGroupListener {
        LogEvents() {
            super(context);
        }

        @Override
        protected long ownLogId() {
            return logId();
        }

        @Override
        public PeerHealth health() {
            return roster;
        }

        @Override
        public Optional<Succession> complete(Succession draft) {
            return Optional.of(election.complete(draft));
        }

        @Override
        public void onServing(long epoch) {
            if (auctioneer() != null && !context.isSelf(auctioneer())) {
                clock.lose(); // This node was elected before it noticed that its predecessor is gone.
            }
            roster.add(context.self()); // A configuration inherited from another auctioneer may leave this node out.
            replica.unpause();
            election.onLeader(epoch, context.self().uid());
            clock.start();
            auctioneer.start();
            node.onChanged();
        }

        @Override
        public void onLeader(long epoch, Uid leader) {
            replica.unpause();
            election.onLeader(epoch, leader);
            clock.follow();
            node.onChanged();
        }

        @Override
        public void onDeposed(long epoch, long higherEpoch) {
            clock.stop();
            auctioneer.stop();
            election.onOwnEpochEnded();
            node.onChanged();
        }

        @Override
        public void onTakeOverFailed(long epoch, String reason) {
            context.trace(
                    TraceProtocol.REPLICATION,
                    TraceKind.TAKE_OVER_FAILED,
                    number(),
                    Uid.NOBODY,
                    "could not take over as auctioneer of " + auctionId() + ": " + reason);
            replica.pause(reason);
            boolean wasAuctioneer = context.isSelf(auctioneer()); // It may have asked for a new epoch.
            election.onTakeOverFailed();
            if (wasAuctioneer) {
                clock.stop();
                auctioneer.stop();
                node.onChanged();
            }
        }

        @Override
        public long groupTimeMs() {
            return clock.heardEpoch() >= log.lastEpoch() ? clock.heardMs() : log.lastTimeMs();
        }

        @Override
        public void onGroupTime(long epoch, long timeMs) {
            clock.goOnFrom(epoch, Math.max(timeMs, log.lastTimeMs()));
        }

        @Override
        public void onApplied(LogEntry entry, LazyOutcome outcome) {
            if (entry.kind() == LogEntry.Kind.CONFIG) {
                adoptMembers(log.committedConfiguration());
            }
            replica.onApplied(entry);
            auctioneer.onApplied(entry, outcome);
        }

        @Override
        public void onCommitted() {
            auctioneer.deliver();
        }

        @Override
        public void onRestored(long index) {
            replica.onRestored(index);
            adoptMembers(log.committedConfiguration());
        }

        @Override
        public void onConfiguration(Configuration configuration, boolean committed) {
            if (committed) {
                adoptMembers(configuration);
                election.installRing(); // An evicted node must not win in the old ring.
                auctioneer.onConfiguration();
            }
        }

        @Override
        public void onCaughtUp(NodeRef learner) {
            auctioneer.onCaughtUp(learner);
        }

        @Override
        public void onPaused(boolean paused, String reason) {
            if (paused) {
                replica.pause(reason);
                clock.lose();
                auctioneer.onPaused();
                heartbeats.announcePause();
            } else {
                replica.unpause();
                clock.start();
                auctioneer.onResumed();
            }
            node.onChanged();
        }

        @Override
        public void onCorruption(String description) {
            context.trace(TraceProtocol.REPLICATION, TraceKind.CORRUPTION, number(), Uid.NOBODY, description);
        }
    }
}
