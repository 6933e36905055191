package org.gavel.protocol.client;

import java.util.List;

/**
 * An auction as {@code status} and {@code list} show it.
 *
 * @param group      number of its group on the wire: nodes that were all started again may sell another lamp-1, but none of this number
 * @param title      of the item
 * @param state      electing, running, paused or finished
 * @param active     uid of the active (16 hex digits), or null
 * @param followers  their uids
 * @param priceCents present price: the highest accepted bid, or the start price
 * @param leader     name of the highest bidder, or null
 * @param bids       accepted so far
 * @param endsInMs   auction time left when it was last reported
 * @param notice     what a person should know, such as 'no tolerance: 1 + 1'; or null
 * @param copies     of an auction that stands still, as too few of its copies are in reach; else null
 * @param winner     uid of who bought it (16 hex digits); null until it is sold
 * @param way        of a sale of many lots live, timed or silent: price and bids are those of all lots together; null: one item
 * @param buyNowCents the buy-now price of a single item while it is offered, or null
 * @param leaderId   the ID of the high bidder of a running single auction (16 hex digits), or null
 * @param reported   false if no node has reported the price, the bids and the time left, which are then 0; null for an auction that is over
 * @param currency   the currency of a single auction, which is empty if it has none; null for a sale, and for an auction from before version 0.8
 */
public record AuctionInfo(String auctionId, long group, String itemId, String title, String state, String active, List<String> followers, long priceCents,
                          String leader, long bids, long endsInMs, String notice, Copies copies, String winner, String way, Long buyNowCents,
                          String leaderId, Boolean reported, String currency) {
    /**
     * Which copies of an auction are in reach. Until a majority is, nobody can bid on this side of the network.
     *
     * @param here    how many are; price, leader and bids are those that they know to be committed, and a missing one may hold later bids
     * @param total   how many count; with most of them here it goes on
     * @param missing names of the nodes that are out of reach
     * @param mayRunElsewhere whether enough of those nodes may still be running to take bids beyond a network partition
     * @param unconfirmed the further bids that those in reach have stored, or null
     */
    public record Copies(int here, int total, List<String> missing, boolean mayRunElsewhere, UnconfirmedBids unconfirmed) {
    }

    /** Creates an auction without a currency, which counts as reported if it has a price, a bid or time left. */
    public AuctionInfo(String auctionId, long group, String itemId, String title, String state, String active, List<String> followers, long priceCents,
                       String leader, long bids, long endsInMs, String notice, Copies copies, String winner, String way, Long buyNowCents, String leaderId) {
        this(auctionId, group, itemId, title, state, active, followers, priceCents, leader, bids, endsInMs, notice, copies, winner, way, buyNowCents, leaderId, null, null);
    }

    /** Creates an auction without the ID of its high bidder. */
    public AuctionInfo(String auctionId, long group, String itemId, String title, String state, String active, List<String> followers, long priceCents,
                       String leader, long bids, long endsInMs, String notice, Copies copies, String winner, String way, Long buyNowCents) {
        this(auctionId, group, itemId, title, state, active, followers, priceCents, leader, bids, endsInMs, notice, copies, winner, way, buyNowCents, null);
    }

    /** Creates an auction without a buy-now price. */
    public AuctionInfo(String auctionId, long group, String itemId, String title, String state, String active, List<String> followers, long priceCents,
                       String leader, long bids, long endsInMs, String notice, Copies copies, String winner, String way) {
        this(auctionId, group, itemId, title, state, active, followers, priceCents, leader, bids, endsInMs, notice, copies, winner, way, null);
    }

    /** Of one item. */
    public AuctionInfo(String auctionId, long group, String itemId, String title, String state, String active, List<String> followers, long priceCents,
                       String leader, long bids, long endsInMs, String notice, Copies copies, String winner) {
        this(auctionId, group, itemId, title, state, active, followers, priceCents, leader, bids, endsInMs, notice, copies, winner, null);
    }

    /** One that is not over. */
    public AuctionInfo(String auctionId, long group, String itemId, String title, String state, String active, List<String> followers, long priceCents,
                       String leader, long bids, long endsInMs, String notice, Copies copies) {
        this(auctionId, group, itemId, title, state, active, followers, priceCents, leader, bids, endsInMs, notice, copies, null, null);
    }

    /** One that goes on, as far as is known. */
    public AuctionInfo(String auctionId, long group, String itemId, String title, String state, String active, List<String> followers, long priceCents,
                       String leader, long bids, long endsInMs, String notice) {
        this(auctionId, group, itemId, title, state, active, followers, priceCents, leader, bids, endsInMs, notice, null, null, null);
    }

    /** The same of a sale of many lots. */
    public AuctionInfo withWay(String itsWay) {
        return new AuctionInfo(auctionId, group, itemId, title, state, active, followers, priceCents, leader, bids, endsInMs, notice, copies, winner, itsWay,
            null, null, reported, null);
    }

    /** Returns the same auction with the buy-now price that is offered, or without one for 0. */
    public AuctionInfo withBuyNow(long cents) {
        return new AuctionInfo(auctionId, group, itemId, title, state, active, followers, priceCents, leader, bids, endsInMs, notice, copies, winner, way,
            cents == 0 ? null : cents, leaderId, reported, currency);
    }

    /** Returns the same auction with another word for its state, for display. */
    public AuctionInfo withState(String word) {
        return new AuctionInfo(auctionId, group, itemId, title, word, active, followers, priceCents, leader, bids, endsInMs, notice, copies, winner, way, buyNowCents, leaderId,
            reported, currency);
    }

    /** Returns the same auction with these values of {@link #reported} and {@link #currency}. */
    public AuctionInfo withDetails(Boolean isReported, String itsCurrency) {
        return new AuctionInfo(auctionId, group, itemId, title, state, active, followers, priceCents, leader, bids, endsInMs, notice, copies, winner, way, buyNowCents, leaderId,
            isReported, itsCurrency);
    }

    /** Returns the {@link #state} as a constant. */
    public AuctionStatus status() {
        return AuctionStatus.of(state);
    }

    public boolean isSale() {
        return way != null;
    }

    /** Returns true if the auction is out of the answering node's reach, and may be taking bids. */
    public boolean mayRunElsewhere() {
        return copies != null && copies.mayRunElsewhere();
    }

    /** Returns true if no quorum of its replicas is reachable. The auction is then paused, unless it {@link #mayRunElsewhere}. */
    public boolean standsStill() {
        return copies != null;
    }

    /** Returns {@link UnconfirmedBids#sentence}, or an empty string if no bid is unconfirmed. */
    public String unconfirmedSentence(String readerId) {
        return copies == null || copies.unconfirmed() == null ? "" : copies.unconfirmed().sentence(bids, readerId);
    }

    /** A new INM lists an auction before its active has reported to it: with no bids, no price and no time left, which nobody has said. */
    public boolean isReported() {
        return reported != null ? reported : bids > 0 || priceCents > 0 || endsInMs > 0;
    }

    public List<String> followersOrNone() {
        return followers == null ? List.of() : followers;
    }
}
