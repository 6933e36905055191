package org.gavel.protocol.client;

/** What an {@link AuctionListener} learns about its connection or the auction's nodes, outside the order of events. */
public enum NoticeKind {
    /** The client has lost the auctioneer, and looks for the next one. */
    RECONNECTING,
    /** The auctioneer has no quorum, so it takes no bids. */
    PAUSED,
    /** Too few of the auction's nodes are reachable to elect an auctioneer, and the client waits for the others. */
    WAITING,
    /** The auction takes bids again. */
    RESUMED,
    /** No node has responded for longer than the auction could last. */
    SILENT
}
