package org.gavel.desktop.feed;

import java.util.Optional;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ClusterStatus;

/**
 * What the INM (or a caretaker) answered last to {@code list} and {@code status}.
 *
 * @param list    items and running auctions, or null before the first answer
 * @param status  the ring in order and every auction, finished ones too, or null before the first answer
 * @param atMs    when it arrived, by the feed's clock; 0 before the first answer
 * @param trouble why the last question had no answer, as a sentence; empty if it had one
 * @param own     what this app's own client knows besides
 */
public record Market(AuctionList list, ClusterStatus status, long atMs, String trouble, OwnClient own) {
    public static final Market NONE = new Market(null, null, 0, "");

    /** Creates the manager's answers alone. */
    public Market(AuctionList list, ClusterStatus status, long atMs, String trouble) {
        this(list, status, atMs, trouble, OwnClient.NONE);
    }

    Market with(OwnClient client) {
        return client.equals(own) ? this : new Market(list, status, atMs, trouble, client);
    }

    /** Which copies of an auction are here that stands still, as too few are; empty if it goes on. */
    public Optional<AuctionInfo.Copies> standstill(String auctionId) {
        return list == null ? Optional.empty() : list.auctions().stream().filter(a -> a.auctionId().equals(auctionId) && a.standsStill()).map(auction -> auction.nodes().copies()).findFirst();
    }

    /** How many machines there are, of which the window has heard so many: members that were off all the time count, too. */
    public int machines(int heard) {
        return status == null ? heard : Math.max(heard, status.nodes().size());
    }

    /** Returns how many more nodes a new cluster needs for its first auction. The app may have heard later ones. */
    public int missingFounders(int heard) {
        return status == null || status.founders() == null ? 0 : Math.max(0, status.founders() - machines(heard));
    }

    /** Says what a new cluster waits for, or returns an empty string. */
    public String founding(int heard) {
        int missing = missingFounders(heard);
        return missing == 0 ? "" : "A new cluster waits for " + status.founders() + " nodes before its first auction, and has " + machines(heard) + ". Start " + missing + " more, unless they are still starting.";
    }

    /** Returns true if the cluster has or had a sale of many lots. */
    public boolean hasSale() {
        return status != null && status.auctions().stream().anyMatch(AuctionInfo::isSale);
    }

    /** Returns the warning of a node that has answered without a quorum. */
    public Optional<String> doubt() {
        return Optional.ofNullable(status).map(ClusterStatus::doubt);
    }

    /** The same, with a question since that had no answer. */
    public Market withTrouble(String sentence) {
        return new Market(list, status, atMs, sentence, own);
    }
}
