package org.gavel.node.server.auction;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.gavel.node.server.context.NodeContext;
import org.gavel.node.server.membership.MissingNodes;
import org.gavel.node.server.replication.Configuration;
import org.gavel.node.server.replication.ReplicatedGroup;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.AuctionState;
import org.gavel.protocol.auction.SaleRecord;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.heartbeat.PeerTable;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Message;

/** Works out whether this node can reach a quorum of an auction's replicas, and reports which ones are missing. */
public final class ReachableReplicas {
    private final NodeContext context;
    private final AuctionReplica replica;
    private final ReplicatedGroup log;
    private final Roster roster;
    private final AuctioneerElection election;
    private final Predicate<NodeRef> isInRing;

    ReachableReplicas(
            NodeContext context,
            AuctionReplica replica,
            Roster roster,
            AuctioneerElection election,
            Predicate<NodeRef> isInRing) {
        this.isInRing = isInRing;
        this.context = context;
        this.replica = replica;
        this.roster = roster;
        this.election = election;
        log = replica.log();
    }

    /**
     * Reports on a paused auction. Returns nothing if the auction is running, may not elect yet or has ended.
     *
     * @param isReachable what the caller knows about which nodes are reachable, in addition to the roster
     */
    Optional<Message.CopyReport> pauseReport(Predicate<NodeRef> isReachable) {
        return withoutQuorum(isReachable)
                .filter(configuration -> !replica.isOver())
                .map(configuration ->
                        report(replica.stateWithUncommitted(), configuration, missing(configuration, isReachable)));
    }

    Message.CopyReport committedReport() {
        return report(replica.state(), log.committedConfiguration(), List.of());
    }

    /** Returns the nodes that the auction is waiting for, or nothing if it has a quorum or may not elect yet. */
    Optional<List<NodeRef>> awaitedNodes(Predicate<NodeRef> isReachable) {
        return withoutQuorum(isReachable).map(configuration -> missing(configuration, isReachable));
    }

    private Optional<Configuration> withoutQuorum(Predicate<NodeRef> isReachable) {
        if (!election.isAllowed() || (log.isServing() ? !replica.isPaused() : election.leader() != null)) {
            return Optional.empty();
        }
        // An uncommitted configuration may have been committed elsewhere, so an election needs its quorum too.
        return log.configurations().stream()
                .filter(configuration -> !tally(configuration, isReachable).isReached())
                .findFirst();
    }

    private Quorum.Tally<Acceptor> tally(Configuration configuration, Predicate<NodeRef> isReachable) {
        return Quorum.majority(configuration.acceptors(), one -> isAvailable(one) && isReachable.test(one.node()));
    }

    private List<NodeRef> missing(Configuration configuration, Predicate<NodeRef> isReachable) {
        return tally(configuration, isReachable).missing().stream()
                .map(Acceptor::node)
                .toList();
    }

    /** The roster does not know an acceptor that only an uncommitted configuration names. */
    private boolean isAvailable(Acceptor acceptor) {
        NodeRef node = acceptor.node();
        boolean isLiving = roster.contains(node.peer()) ? roster.isLiving(node.peer()) : isInRing.test(node);
        return (context.isSelf(node) || isLiving) && !log.replicas().isGone(acceptor);
    }

    private Message.CopyReport report(AuctionState state, Configuration configuration, List<NodeRef> missing) {
        Standing standing = state.standing();
        long timeMs = Math.max(replica.clock().nowMs(), log.lastTimeMs());
        return new Message.CopyReport(
                replica.auctionId(),
                configuration.acceptors().size(),
                missing,
                standing.priceCents(),
                standing.leaderName(),
                standing.bids(),
                Math.max(0, standing.endsAtMs() - timeMs),
                replica.isOver() ? SaleRecord.without(state.resultJson()) : "");
    }

    /**
     * Returns true if the missing replicas may be a quorum beyond a network partition. Silence does not show whether a
     * node is running, so only the nodes that are known to have stopped are ruled out.
     */
    public static boolean mayRunElsewhere(Message.CopyReport report, NodeContext context) {
        PeerTable health = context.health();
        long silent = report.missing().stream()
                .filter(node -> !context.isSelf(node)
                        && !health.hasCrashed(node)
                        && !health.of(node.peer()).isGone())
                .count();
        return Quorum.isMajority((int) silent, report.copies());
    }

    /** Describes a pause report for people, as far as this node can know. */
    public static String describe(Message.CopyReport report, RingState ring, NodeContext context) {
        int reachable = Math.max(0, report.copies() - report.missing().size());
        String state = mayRunElsewhere(report, context) ? " is out of reach and may be taking bids: " : " is paused: ";
        return report.auctionId() + state + (reachable == 0 ? "none" : reachable) + " of " + report.copies()
                + " replicas reachable; " + MissingNodes.all(report.missing(), ring)
                + (report.missing().size() == 1 ? " is" : " are") + " missing";
    }
}
