package org.gavel.desktop.feed;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * A cluster as the window sees it: real, simulated or replayed; the window does not know which, except that the mode chip names it. The feed
 * gathers on a thread of its own; {@link #take} is called by the pump, 20 times a second.
 */
public interface ClusterFeed extends AutoCloseable {
    FeedMode mode();

    /** The cluster's name. */
    String cluster();

    /** Where it is, for people: 'port 45454 · loopback', 'seed 7', or a file's name. */
    String place();

    /** Everything since the last call. Never blocks. */
    FeedFrame take();

    /** The window can be seen: what this feed is to start by itself may start now. Called once, on a thread that may wait. */
    default void begin() { }

    /** Nodes that this feed has started on this machine, or is about to start; 0 if it starts none. */
    default int nodesOfItsOwn() {
        return 0;
    }

    /** The window looks at just this already: nothing would change if it looked there anew. */
    default boolean isAt(FeedSettings settings) {
        return false;
    }

    /** Only a closed cluster is heard there, and it does not understand this window: that has no words, or others. */
    default boolean isTurnedAway() {
        return false;
    }

    /** From now on the person bids as this one; nothing else changes. May wait for sockets. A feed in which nobody else could see them need not care. */
    default void introduce(Uid bidder, String name) { }

    /** The bidding side. In a replay every call fails with a sentence. */
    AuctionHouse house();

    /** Returns true if the cluster has operators, and the user is one of them. */
    default boolean isOperator() {
        return false;
    }

    /** Returns the bids that {@link #house} has sent to an auction, in order. */
    default List<SentBid> sentBids(String auctionId) {
        return List.of();
    }

    /** Lets two automatic bidders offer the minimum bid at the same time, and returns their bids in the auction's order. */
    default CompletableFuture<List<EqualBidders.Placed>> bidEqually(String auctionId) {
        return CompletableFuture.failedFuture(new RefusedException("No bids can be sent from here."));
    }

    /** Reads the log of the auction that this node leads, independently of {@link #house}. */
    CompletableFuture<AuctionLog> readLog(NodeStatus auctioneer);

    /** Reads a stretch of this node's own copy of a log. */
    CompletableFuture<LogPage> readPage(NodeStatus node, LogPage.Query query);

    NodeCommands nodes();

    /** The dials of a simulated cluster; empty for any other. */
    default Optional<SimulationControls> simulation() {
        return Optional.empty();
    }

    /** Takes a lost node out of the picture. */
    void dismiss(String uid);

    /** Ends the feed's threads and the processes that it started. */
    @Override
    void close();
}
