package org.gavel.desktop.screens.auctions;

import java.util.Optional;
import java.util.function.Consumer;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.faults.Countdown;
import org.gavel.desktop.model.items.SampleItems;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.screens.sale.SaleNotification;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.text.Names;

/** One auction or sale on the board: the manager's report of it, and the stream of events that feeds its model. */
final class BoardEntry {
    private final SaleModel sale;
    private final Countdown clock = new Countdown();
    private final StoredBids stored = new StoredBids();
    private AuctionInfo info;
    private AuctionRow row;
    /** The item as the catalogue listed it, or null. */
    private ItemInfo listed;
    /** Null while the auction is not followed. */
    private AuctionInbox inbox;

    private boolean isBidNoted;
    private boolean wasFollowed;
    /** Whether the auction had ended before the app followed it. Its result is then no news. */
    private boolean followedAfterEnd;
    /** The time of the manager's report when the stream broke off. It is opened again with the next report. */
    private long brokenOffMs = Long.MIN_VALUE;

    /** When the auction was last out of reach. */
    private long outOfReachMs = Long.MIN_VALUE;

    private String notice = "";

    BoardEntry(SaleModel sale) {
        this.sale = sale;
    }

    void reported(AuctionInfo now) {
        info = now;
    }

    /** An ended auction is followed once if the user may have won or lost it, because only its nodes can tell. */
    boolean wantsFollowing(String myName, long reportMs) {
        boolean involved = info.bidding().leader() != null
                        && !myName.isEmpty()
                        && Names.isSame(info.bidding().leader(), myName)
                || sale.isSingleAuction() && sale.hasBid();
        return !isFollowed() && reportMs > brokenOffMs && (!isOver() || involved && !wasFollowed);
    }

    /** Returns the listener for a new stream of events. */
    AuctionListener follow() {
        wasFollowed = true;
        followedAfterEnd = isOver();
        inbox = new AuctionInbox(sale.isSingleAuction());
        return inbox;
    }

    /** Passes on to the model what has arrived since the last call. */
    void absorb(ClusterView view) {
        if (inbox == null) {
            return;
        }
        AuctionInbox.Mail mail = inbox.take();
        sale.update(mail.events(), mail.sale(), view.nowMs());
        sale.reported(info, view.market().atMs());
        notice = mail.notice();
        if (mail.ended() && !sale.progress().isClosed()) {
            // The manager may not have known the auction yet, or the user may have left it from another program.
            brokenOffMs = view.market().atMs();
            notice = "";
            inbox = null;
        } else if (sale.progress().isClosed() && (mail.ended() || sale.isOver())) {
            // The final state of the lots arrives after the closing event, and a tick may fall between the two.
            inbox = null;
        }
    }

    /**
     * Rebuilds the row.
     *
     * @param item the item as the catalogue listed it, or null
     * @param notifications receives a change of the user's status in a single auction
     */
    AuctionRow updateRow(ItemInfo item, ClusterView view, Consumer<SaleNotification> notifications) {
        AuctionRow before = row;
        listed = item;
        if (view.isOutOfReach(info)) {
            outOfReachMs = view.nowMs();
        }
        // Nodes respond again a moment before the app has learnt what it missed.
        sale.outOfReach(
                !isOver() && Math.max(view.market().atMs(), sale.progress().heardMs()) <= outOfReachMs);
        row = info.isSale() ? BoardRows.ofSale(info, sale, view) : BoardRows.ofItem(info, sale, clock, view);
        sale.clockStopped(row.state() != AuctionRow.State.RUNNING || row.paused());
        if (!info.isSale() && !followedAfterEnd && before != null && before.mine() != row.mine()) {
            AuctionViews.notification(row).ifPresent(notifications);
        }
        if (!info.isSale()) {
            stored.update(info, row, sale, view.nowMs()).ifPresent(notifications);
        }
        return row;
    }

    /** Returns true once, as soon as the user is known to have bid. */
    boolean takeFirstBid() {
        boolean isFirst = sale.hasBid() && !isBidNoted;
        isBidNoted |= isFirst;
        return isFirst;
    }

    /** Returns one unit of money while the increment is unknown. */
    long incrementCents() {
        SaleTerms terms = sale.isKnown() ? sale.info().terms() : null;
        return terms != null ? terms.steps().above(0) : listed != null ? listed.incrementCents() : 100;
    }

    String description() {
        if (info.isSale()) {
            return sale.isKnown()
                    ? "A " + sale.info().way().word() + " sale: "
                            + sale.totals().soldSummary()
                    : "";
        }
        return Optional.ofNullable(sale.isKnown() ? sale.currentLot().lot().description() : null)
                .or(() -> Optional.ofNullable(listed).map(ItemInfo::description))
                .or(() -> SampleItems.find(info.itemId(), info.title()).map(Item::description))
                .orElse("");
    }

    boolean isFollowed() {
        return inbox != null;
    }

    boolean isOver() {
        return BoardRows.isOver(info, sale.progress());
    }

    SaleModel sale() {
        return sale;
    }

    AuctionInfo info() {
        return info;
    }

    StoredBids stored() {
        return stored;
    }

    AuctionRow row() {
        return row;
    }

    /** Returns the protocol's own explanation of a delay, or an empty string. */
    String notice() {
        return notice;
    }
}
