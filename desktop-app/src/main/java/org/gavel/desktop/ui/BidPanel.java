package org.gavel.desktop.ui;

import java.util.List;
import javafx.scene.Node;

/** The compact card for bidding beside the ring. It shows the selected auction and keeps itself up to date. */
public interface BidPanel {
    /** {@link #bids} returns at most this many, because it is called for every frame. */
    int BIDS_MAX = 50;

    /**
     * What the user has done since the app connected to this cluster.
     *
     * @param starting whether a start is waiting for its answer
     * @param bid whether a bid from this app was accepted
     */
    record Progress(boolean starting, boolean bid) {
        public static final Progress NONE = new Progress(false, false);
    }

    /**
     * An accepted bid.
     *
     * @param seq its number in the auction's order
     * @param atMs when the app received it, by the feed's clock
     * @param amount the formatted amount
     */
    record Bid(long seq, long atMs, String bidder, boolean own, String amount) {}

    /** Creates the card, which brings its own style sheet. It is called once. */
    Node build(Desk desk);

    /** Returns the ID of the auction on the card, or an empty string if there is none. */
    String auctionId();

    Progress progress();

    /** Starts a ten-minute auction of an available item, on which the user can bid. A failure becomes a notice. */
    void startSample();

    /** Returns the latest accepted bids of an auction that the app knows, newest first. */
    List<Bid> bids(String auctionId);

    /** Returns whether the auction has accepted a bid of the user. */
    boolean hasBid(String auctionId);

    /** Returns how many bids the user has sent from this card or from the Auctions screen. */
    long sent();

    /** Bids the minimum, with the same safeguards as the card's button. */
    void bidMinimum();

    /** Chooses the low layout for small windows, or the full one. */
    void compact(boolean low);

    /** Moves the keyboard focus to the amount. */
    void focusAmount();
}
