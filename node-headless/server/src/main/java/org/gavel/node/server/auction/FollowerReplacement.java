package org.gavel.node.server.auction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.Acceptor;

/**
 * Keeps the auctioneer's group at three followers (protocol.md section 9). It records lost members, asks the manager
 * for nodes, adds those as learners, and changes the acceptors once the learners have caught up.
 */
final class FollowerReplacement implements Staffing {
    /** The most lost members that are reported to the manager. A directory entry cannot hold more. */
    private static final int LOST_MAX = 16;

    private final NodeContext context;
    private final Auctions.Listener node;
    private final long number;
    private final String auctionId;
    private final ReplicatedGroup log;
    private final Roster roster;
    private final DirectoryView directory;
    private final Placement placement;
    private final StaffingTrace trace;
    /** The joining nodes, which receive the log but are not acceptors yet. */
    private final Map<Uid, Acceptor> learners = new LinkedHashMap<>();

    private final Set<Uid> caughtUp = new LinkedHashSet<>();
    private final Set<Uid> lost = BoundedCollections.set(LOST_MAX);
    /** Whether the manager's latest answer was that no node is idle. */
    private boolean noneIdle;

    FollowerReplacement(
            NodeContext context,
            Auctions.Listener node,
            AuctionReplica replica,
            Roster roster,
            DirectoryView directory) {
        this.context = context;
        this.node = node;
        this.roster = roster;
        this.directory = directory;
        placement = new Placement(context::machineOf);
        number = replica.number();
        auctionId = replica.auctionId();
        log = replica.log();
        trace = new StaffingTrace(context, number, roster);
    }

    /** Resets the state for a new auctioneer, which has no learners and counts the members it believes dead as lost. */
    @Override
    public void start() {
        trace.start(log.committedConfiguration());
        noneIdle = false;
        learners.clear();
        caughtUp.clear();
        lost.clear();
        roster.dead().forEach(member -> lost.add(member.uid()));
    }

    /** Asks the manager at once to replace a member that is dead or has lost its replica. */
    @Override
    public void onLost(NodeRef member) {
        lost.remove(member.uid());
        lost.add(member.uid());
        learners.remove(member.uid());
        caughtUp.remove(member.uid());
        log.removeLearner(member.uid());
        noneIdle = false;
        requestNodesIfNeeded();
    }

    /** Handles the manager's answer, which names a node with a new log or says that no node is idle. */
    @Override
    public void onReplacement(AuctionMessage.Replacement replacement) {
        noneIdle = replacement.node() == null;
        if (!noneIdle) {
            Acceptor offered = new Acceptor(replacement.node(), replacement.logId());
            boolean alreadyFollows =
                    isAcceptor(offered) && roster.isLiving(offered.node().peer());
            if (!alreadyFollows && !isLearner(offered) && !wouldDisplaceNeededAcceptor(offered)) {
                addLearner(offered);
            }
        }
        reconfigureIfNeeded();
    }

    private boolean isLearner(Acceptor offered) {
        Acceptor known = learners.get(offered.node().uid());
        return known != null && known.node().sameStart(offered.node()) && known.logId() == offered.logId();
    }

    /**
     * Returns true if an older incarnation of the offered node is an acceptor that may only be frozen, and the group
     * has no quorum without it. The group sends only to the later of two incarnations, so it could never change its
     * acceptors. The offered node therefore waits, and the manager offers it again.
     */
    private boolean wouldDisplaceNeededAcceptor(Acceptor offered) {
        Configuration committed = log.committedConfiguration();
        List<Acceptor> acceptors = committed == null ? List.of() : committed.acceptors();
        Predicate<Acceptor> isAvailable =
                a -> !a.node().uid().equals(offered.node().uid())
                        && roster.isLiving(a.node().peer())
                        && !log.replicas().isGone(a);
        return !Quorum.majority(acceptors, isAvailable).isReached()
                && acceptors.stream()
                        .map(Acceptor::node)
                        .anyMatch(n -> n.uid().equals(offered.node().uid())
                                && !n.sameStart(offered.node())
                                && !node.isKnownEnded(n));
    }

    /**
     * Starts sending the log to a joining node. A replica is identified by node ID, incarnation and log ID, so a node
     * that was reset within one incarnation joins as a new replica, and its former log counts as lost.
     */
    private void addLearner(Acceptor learner) {
        NodeRef member = learner.node();
        LostReplicas.markLostExcept(log, member, learner.logId());
        learners.put(member.uid(), learner);
        caughtUp.remove(member.uid());
        lost.remove(member.uid());
        if (roster.add(member)) {
            node.onChanged();
        }
        trace.onLearner(member);
        log.peerUp(member);
        log.addLearner(member, learner.logId());
    }

    @Override
    public void onCaughtUp(NodeRef learner) {
        if (caughtUp.add(learner.uid()) && learners.containsKey(learner.uid())) {
            trace.onCaughtUp(learner);
        }
        reconfigureIfNeeded();
    }

    @Override
    public void onLinkClosed(PeerId peer) {
        if (learners.values().removeIf(n -> n.node().peer().equals(peer))) {
            caughtUp.remove(peer.uid());
        }
    }

    private boolean isAcceptor(Acceptor replica) {
        Configuration committed = log.committedConfiguration();
        return committed != null && committed.contains(replica.node().uid(), replica.logId());
    }

    @Override
    public void review() {
        // The manager may have offered a node that this one had already presumed dead.
        roster.dead().stream()
                .filter(member -> learners.containsKey(member.uid()))
                .forEach(this::onLost);
        removeReplacedMembers();
        requestNodesIfNeeded();
        reconfigureIfNeeded();
    }

    /**
     * Proposes a new configuration if three acceptors are available and they, or the members, have changed, unless
     * {@link #concentratesWithoutConsent} or {@link #givesOwnVoteUpTooSoon} objects.
     */
    @Override
    public void reconfigureIfNeeded() {
        Configuration committed = log.committedConfiguration();
        if (committed == null || log.latestConfiguration().index() != committed.index()) {
            return;
        }
        trace.onCommitted(committed);
        // The log drops a learner that has become an acceptor. If this list kept it until the next heartbeat, an offer
        // of that node in the meantime would be taken for a repeat, and it would get no log.
        learners.values().removeIf(this::isAcceptor);
        caughtUp.retainAll(learners.keySet());
        List<Acceptor> wanted = wantedAcceptors(committed);
        List<NodeRef> members = roster.living();
        boolean same = sameAcceptors(wanted, committed.acceptors());
        boolean membersRecorded =
                committed.index() > 0 && GroupMembers.parse(committed.payload()).equals(members);
        if (wanted.size() == AuctionGroup.ACCEPTORS
                && !concentratesWithoutConsent(committed.acceptors(), wanted)
                && !givesOwnVoteUpTooSoon(wanted)
                && !(same && (membersRecorded || committed.index() == 0 && lost.isEmpty()))) {
            log.reconfigure(wanted, GroupMembers.payload(members));
        }
    }

    /**
     * Returns true if the change would give one machine a majority that it does not have yet, although the ring has not
     * yet given away the place of an acceptor that is presumed dead. That machine may be the faulty one: if it is deaf,
     * all others look dead to it, and they could never elect a successor afterwards.
     */
    private boolean concentratesWithoutConsent(List<Acceptor> current, List<Acceptor> wanted) {
        return placement.movesMajority(
                        current.stream().map(Acceptor::node).toList(),
                        wanted.stream().map(Acceptor::node).toList())
                && current.stream()
                        .anyMatch(a -> !roster.isLiving(a.node().peer())
                                && !log.replicas().isGone(a)
                                && directory.isAssigned(a.node()));
    }

    /**
     * Returns true if this auctioneer would stop being an acceptor before each of the wanted acceptors has acknowledged
     * an entry to it. The disk of one that has not may be hanging, and the group would then survive no further failure.
     */
    private boolean givesOwnVoteUpTooSoon(List<Acceptor> wanted) {
        Acceptor own = new Acceptor(context.self(), log.logId());
        return isAcceptor(own)
                && !wanted.contains(own)
                && log.status().holders().stream()
                        .filter(holder -> holder.heldIndex() < 0)
                        .anyMatch(holder -> wanted.stream().map(Acceptor::node).anyMatch(holder.node()::sameStart));
    }

    private static boolean sameAcceptors(List<Acceptor> one, List<Acceptor> other) {
        Comparator<Acceptor> byUid = Comparator.comparing(a -> a.node().uid());
        return one.stream()
                .sorted(byUid)
                .toList()
                .equals(other.stream().sorted(byUid).toList());
    }

    /**
     * Chooses the acceptors from the living followers that have the log, preferring current acceptors. The auctioneer
     * adds itself if fewer than three are left, provided that it is an acceptor already or no node is idle.
     *
     * <p>Nodes that the ring has assigned come first, because all nodes go by the ring's assignments. An acceptor that
     * returns after the ring has given its place away therefore stays only until its replacement has caught up.
     *
     * <p>If two of these acceptors share a machine, any choice on three machines is better, even one that includes the
     * auctioneer. The follower that is left over then stays a learner.
     */
    private List<Acceptor> wantedAcceptors(Configuration committed) {
        List<NodeRef> living = roster.living();
        List<Acceptor> wanted = new ArrayList<>();
        List<Acceptor> unassigned = new ArrayList<>();
        Acceptor own = new Acceptor(context.self(), log.logId());
        for (Acceptor acceptor : committed.acceptors()) {
            if (!context.isSelf(acceptor.node())
                    && living.stream().anyMatch(acceptor.node()::sameStart)
                    && !log.replicas().isGone(acceptor)) {
                (directory.isAssigned(acceptor.node()) ? wanted : unassigned).add(acceptor);
            }
        }
        List<Acceptor> ready = learners.values().stream()
                .filter(n -> caughtUp.contains(n.node().uid()))
                .toList();
        ready.stream().filter(n -> directory.isAssigned(n.node())).forEach(n -> addIfRoom(wanted, n));
        unassigned.forEach(a -> addIfRoom(wanted, a));
        ready.forEach(n -> addIfRoom(wanted, n));
        if (wanted.size() < AuctionGroup.ACCEPTORS && (isAcceptor(own) || noneIdle)) {
            wanted.add(own);
        }
        if (wanted.size() < AuctionGroup.ACCEPTORS) {
            return wanted;
        }
        List<Acceptor> candidates = new ArrayList<>(wanted);
        ready.stream()
                .filter(n -> directory.isAssigned(n.node()))
                .filter(n -> wanted.stream()
                        .noneMatch(a -> a.node().uid().equals(n.node().uid())))
                .forEach(candidates::add);
        candidates.add(own);
        return placement.onSeparateMachines(candidates, Acceptor::node).orElse(wanted);
    }

    private static void addIfRoom(List<Acceptor> wanted, Acceptor candidate) {
        boolean listed = wanted.stream()
                .anyMatch(a -> a.node().uid().equals(candidate.node().uid()));
        if (!listed && wanted.size() < AuctionGroup.ACCEPTORS) {
            wanted.add(candidate);
        }
    }

    /**
     * Removes the members, dead or alive, that are not assigned by the ring, not in a configuration and not joining.
     * Such a node is told so when it next sends a heartbeat.
     */
    private void removeReplacedMembers() {
        // A learner is done when it has become an acceptor. It is too late if the ring has given its place away.
        learners.values()
                .removeIf(n -> caughtUp.contains(n.node().uid()) && (isAcceptor(n) || !directory.isAssigned(n.node())));
        caughtUp.retainAll(learners.keySet());
        List<NodeRef> kept = new ArrayList<>(roster.members());
        kept.removeIf(m -> !isWorking(m) && !directory.isAssigned(m));
        roster.replace(kept);
    }

    /**
     * Asks the manager for nodes until four are working, these include all assigned nodes, and no learner is behind.
     */
    private void requestNodesIfNeeded() {
        NodeRef manager = node.inm();
        List<Uid> working = roster.living().stream()
                .filter(member -> isWorking(member) && !isSuperseded(member))
                .map(NodeRef::uid)
                .toList();
        boolean learnerBehind = learners.values().stream()
                .anyMatch(n -> !caughtUp.contains(n.node().uid()));
        boolean assignedNodeUnused = directory.assignedNodes().stream().anyMatch(n -> !working.contains(n.uid()));
        if (manager != null && (working.size() < AuctionGroup.MEMBERS || learnerBehind || assignedNodeUnused)) {
            context.links()
                    .send(
                            manager,
                            number,
                            new AuctionMessage.NeedMember(auctionId, log.epoch(), working, List.copyOf(lost)));
            trace.onRequested(manager, working, List.copyOf(lost));
        }
    }

    /**
     * Returns true for the auctioneer, acceptors and learners, but not for a returned member that is sent nothing yet.
     */
    private boolean isWorking(NodeRef member) {
        return context.isSelf(member)
                || learners.containsKey(member.uid())
                || log.configurations().stream().anyMatch(c -> c.contains(member.uid()));
    }

    /** The manager receives node IDs, and must not take a follower for another incarnation that it has assigned. */
    private boolean isSuperseded(NodeRef member) {
        return !context.isSelf(member)
                && directory.assignedNodes().stream()
                        .anyMatch(n -> n.uid().equals(member.uid()) && n.incarnation() > member.incarnation());
    }
}
