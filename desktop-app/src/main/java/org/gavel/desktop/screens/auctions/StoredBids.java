package org.gavel.desktop.screens.auctions;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.screens.sale.SaleNotification;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.UnconfirmedBids;
import org.gavel.protocol.text.PlainText;

/** Follows the bids that an auction without a quorum has stored, until they count or are dropped. */
final class StoredBids {
    /** A bidder who is still connected sends a dropped bid again within this time of the auction's return. */
    static final long RESEND_MS = 5_000;

    /** The latest report of stored bids, until their fate is known; otherwise null. */
    private UnconfirmedBids awaited;

    private long confirmedBids;
    private long lastWaitingMs;

    /**
     * Returns the stored bids beyond those that the app shows, which after a power cut may be more than the replicas
     * know.
     */
    private static Optional<UnconfirmedBids> beyond(AuctionInfo info, long shownBids) {
        return Optional.ofNullable(info.nodes().copies())
                .map(AuctionInfo.Copies::unconfirmed)
                .filter(stored -> info.bidding().bids() + stored.bids() > shownBids);
    }

    /** Returns true if the last stored bid is somebody else's, so that the user's own may no longer be the highest. */
    static boolean hasRival(AuctionInfo info, SaleModel sale, long shownBids) {
        return beyond(info, shownBids)
                .filter(stored -> !sale.isUser(stored.bidderId()))
                .isPresent();
    }

    /** Returns a sentence on the stored bids, or an empty string. */
    String sentence(BoardEntry entry, ClusterView view) {
        AuctionInfo info = entry.info();
        long shown = Math.max(entry.row().bids(), info.bidding().bids());
        return beyond(info, shown)
                .map(stored -> new UnconfirmedBids(
                        info.bidding().bids() + stored.bids() - shown,
                        stored.amountCents(),
                        entry.sale().nameOf(stored.bidderId(), stored.bidder()),
                        stored.bidderId(),
                        stored.lot(),
                        stored.currency().isEmpty()
                                ? MoneyFormat.of(view, info.auctionId()).currency()
                                : stored.currency()))
                .map(stored ->
                        PlainText.line(stored.sentence(shown, entry.sale().userId())))
                .orElse("");
    }

    /** Returns a notification, once, if a single auction has resumed or ended without the last stored bid. */
    Optional<SaleNotification> update(AuctionInfo info, AuctionRow row, SaleModel sale, long nowMs) {
        beyond(info, row.bids()).ifPresent(stored -> {
            awaited = stored;
            confirmedBids = row.bids();
            lastWaitingMs = nowMs;
        });
        if (row.state().isStalled() || row.outOfReach()) {
            lastWaitingMs = nowMs;
        }
        if (awaited == null || nowMs - lastWaitingMs < RESEND_MS) {
            return Optional.empty();
        }
        UnconfirmedBids stored = awaited;
        awaited = null;
        // A bid without an amount is a maximum, which may count without changing the price.
        if (stored.amountCents() == null || mayHaveCounted(stored, row, sale)) {
            return Optional.empty();
        }
        String whose = sale.isUser(stored.bidderId())
                ? "Your bid of " + row.money().format(stored.amountCents())
                : "The bid of " + row.money().format(stored.amountCents()) + " by "
                        + sale.nameOf(stored.bidderId(), stored.bidder());
        return Optional.of(new SaleNotification(
                info.auctionId(),
                "",
                "A bid on " + row.title() + " was dropped",
                whose + " was stored but never accepted, so it does not count.",
                false));
    }

    /** Returns true if the bid is among those accepted since, or if the app has not seen all of those. */
    private boolean mayHaveCounted(UnconfirmedBids stored, AuctionRow row, SaleModel sale) {
        List<ReportedOutcome> since = sale.events().accepted().stream()
                .map(AuctionEvent::outcome)
                .filter(outcome -> outcome.isBid() && outcome.bids() > confirmedBids)
                .toList();
        return since.size() < row.bids() - confirmedBids
                ? row.priceCents() >= stored.amountCents()
                : since.stream()
                        .anyMatch(
                                bid -> bid.by().equals(stored.bidderId()) && bid.amountCents() == stored.amountCents());
    }
}
