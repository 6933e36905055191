package org.gavel.protocol.client;

import com.google.gson.annotations.JsonAdapter;
import com.google.gson.annotations.SerializedName;
import java.util.List;
import org.gavel.protocol.auction.FlatFields;
import org.gavel.protocol.auction.SaleWay;

/**
 * An auction as {@code status} and {@code list} show it.
 *
 * @param group the number of its group on the wire. A cluster that was started afresh may sell another lamp-1, but not
 *     under this number.
 * @param notice what a person should know, such as 'no fault tolerance: no followers'; or null
 * @param way the format of a sale of many lots, or null for a single item
 * @param currency the currency of a single auction, which is empty if it has none; null for a sale, and for an auction
 *     from before version 0.8
 */
@JsonAdapter(FlatFields.Adapter.class)
@FlatFields("auctionId group itemId title state active followers priceCents leader bids endsInMs notice copies winner"
        + " way buyNowCents leaderId reported currency")
public record AuctionInfo(
        String auctionId,
        long group,
        String itemId,
        String title,
        @SerializedName("state") @JsonAdapter(WordJson.class) AuctionStatus status,
        Nodes nodes,
        Bidding bidding,
        String notice,
        @JsonAdapter(WordJson.class) SaleWay way,
        String currency) {
    /**
     * The nodes that run an auction.
     *
     * @param active the ID of the auctioneer (16 hex digits), or null
     * @param followers the IDs of its followers
     * @param copies the state of the replicas if no quorum of them is reachable, and otherwise null
     */
    public record Nodes(String active, List<String> followers, Copies copies) {
        public Nodes {
            followers = followers == null ? List.of() : followers;
        }
    }

    /**
     * Says which replicas of an auction are reachable. Until a quorum is, nobody can bid on this side of the network.
     *
     * @param here how many are reachable. The {@link Bidding} is what they know to be committed, and a missing one may
     *     hold later bids.
     * @param total how many vote
     * @param missing the names of the nodes that are unreachable
     * @param mayRunElsewhere whether enough of those nodes may still be running to take bids beyond a network partition
     * @param unconfirmed the further bids that the reachable ones have stored, or null
     */
    public record Copies(
            int here, int total, List<String> missing, boolean mayRunElsewhere, UnconfirmedBids unconfirmed) {}

    /**
     * How the bidding stands. For a sale, the price and the bids are those of all lots together.
     *
     * @param priceCents the highest accepted bid, or the start price
     * @param leader the name of the high bidder, or null
     * @param leaderId the ID of the high bidder of a running single auction (16 hex digits), or null
     * @param bids how many bids were accepted
     * @param endsInMs the time that was left at the last report
     * @param buyNowCents the buy-now price of a single item while it is offered, or null
     * @param winner the ID of the buyer (16 hex digits); null until the item is sold
     * @param reported false if no node has reported the price, the bids and the time left, which are then 0; null for
     *     an auction that is over
     */
    public record Bidding(
            long priceCents,
            String leader,
            String leaderId,
            long bids,
            long endsInMs,
            Long buyNowCents,
            String winner,
            Boolean reported) {
        /** Stands in until a node has reported. */
        public static final Bidding UNREPORTED = new Bidding(0, null, null, 0, 0, null, null, false);
    }

    public AuctionInfo {
        status = status == null ? AuctionStatus.UNKNOWN : status;
    }

    /** Returns the same auction with another status, for display. */
    public AuctionInfo withStatus(AuctionStatus other) {
        return new AuctionInfo(auctionId, group, itemId, title, other, nodes, bidding, notice, way, currency);
    }

    public boolean isSale() {
        return way != null;
    }

    /** Returns true if the auction is out of the answering node's reach, and may be taking bids. */
    public boolean mayRunElsewhere() {
        return standsStill() && nodes.copies.mayRunElsewhere;
    }

    /**
     * Returns true if no quorum of its replicas is reachable. It is then paused, unless it {@link #mayRunElsewhere}.
     */
    public boolean standsStill() {
        return nodes.copies != null;
    }

    /** Returns {@link UnconfirmedBids#sentence}, or an empty string if no bid is unconfirmed. */
    public String unconfirmedSentence(String readerId) {
        UnconfirmedBids unconfirmed = standsStill() ? nodes.copies.unconfirmed : null;
        return unconfirmed == null ? "" : unconfirmed.sentence(bidding.bids, readerId);
    }

    /** Returns false while a new manager lists the auction with zeros, because its auctioneer has yet to report. */
    public boolean isReported() {
        return bidding.reported != null
                ? bidding.reported
                : bidding.bids > 0 || bidding.priceCents > 0 || bidding.endsInMs > 0;
    }
}
