package org.gavel.node.server.auction;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.gavel.node.server.account.NodeObserver;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.sale.SaleRecord;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.LogTail;
import org.gavel.protocol.monitor.Accounting;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.replication.GroupReport;
import org.gavel.protocol.trace.TraceJson;

/** Reports what this node's replica of an auction believes, and how the auction stands in it. */
public final class ReplicaReporter {
    private final NodeContext context;
    private final AuctionReplica replica;
    private final Roster roster;
    private final AuctioneerElection election;
    private final Predicate<NodeRef> isInRing;

    ReplicaReporter(
            NodeContext context,
            AuctionReplica replica,
            Roster roster,
            AuctioneerElection election,
            Predicate<NodeRef> isInRing) {
        this.context = context;
        this.replica = replica;
        this.roster = roster;
        this.election = election;
        this.isInRing = isInRing;
    }

    /**
     * The roster does not know an acceptor that only an uncommitted configuration names.
     *
     * @param isReachable what the caller knows about the nodes. A serving auctioneer knows better.
     */
    public GroupReport group(Predicate<NodeRef> isReachable) {
        boolean takesBids = replica.log().isServing() && !replica.log().isPausedLeader();
        return replica.log()
                .report(
                        election.leader(),
                        node -> takesBids
                                || context.isSelf(node)
                                || (roster.contains(node.peer()) || isInRing.test(node)) && isReachable.test(node),
                        context.health()::hasCrashed);
    }

    /** Returns true if the auction should have a working auctioneer, and this node knows of none. */
    public boolean isWaiting() {
        return election.isAllowed() && (replica.log().isServing() ? replica.isPaused() : election.leader() == null);
    }

    /** Returns the auctioneer that this node follows, unless that has said that it reaches no quorum. */
    public Optional<NodeRef> workingAuctioneer() {
        return Optional.ofNullable(election.leader()).filter(leader -> !isWaiting() && !election.isLeaderPaused());
    }

    public boolean lacksQuorum(Predicate<NodeRef> isReachable) {
        return isWaiting() && group(isReachable).lacksQuorum();
    }

    /** The price, the leader and the bids are committed. A waiting replica adds the further bids that it has stored. */
    public AuctionMessage.CopyReport message(Predicate<NodeRef> isReachable) {
        AuctionState state = replica.state();
        Standing standing = state.standing();
        boolean isPaused = isWaiting() && !replica.isOver();
        // A stored bid may have extended the auction, so the committed end can be in the past.
        long endsAtMs = (isPaused && state.terms() != null ? replica.stateWithUncommitted() : state)
                .standing()
                .endsAtMs();
        long timeMs =
                state.clockMs(Math.max(replica.clock().nowMs(), replica.log().lastTimeMs()));
        return new AuctionMessage.CopyReport(
                replica.auctionId(),
                TraceJson.write(group(isReachable)),
                standing.priceCents(),
                standing.leaderName(),
                standing.bids(),
                Math.max(0, endsAtMs - timeMs),
                replica.isOver() ? SaleRecord.without(state.resultJson()) : "",
                standing.leader(),
                isPaused ? replica.tail() : LogTail.upTo(replica.log().committedIndex()));
    }

    /** Tells the clients of a paused auctioneer why it waits, and what helps. */
    String pauseNotice(RingState ring) {
        NodeObserver observer =
                new NodeObserver(context, ring, node -> !context.health().isDead(node), node -> false);
        GroupAccount account = observer.account(
                new Accounting.Group(replica.auctionId(), replica.number(), replica.auctionId()),
                Map.of(context.self(), group(node -> true)));
        return account.lacksQuorum() && !replica.isOver() ? observer.refusal(account) : replica.pauseReason();
    }
}
