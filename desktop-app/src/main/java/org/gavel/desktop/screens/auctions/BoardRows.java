package org.gavel.desktop.screens.auctions;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Countdown;
import org.gavel.desktop.model.GroupView;
import org.gavel.desktop.model.MoneyFormat;
import org.gavel.desktop.model.SampleItems;
import org.gavel.desktop.screens.auctions.AuctionRow.Mine;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.text.PlainText;

/**
 * Builds the board's row for an auction from the manager's report, or from the auction's own events if they are newer.
 */
final class BoardRows {
    private static final Set<String> OVER = Set.of("finished", "cancelled");

    private final String me;
    private final Map<String, Countdown> clocks = new HashMap<>();

    /** @param me the user's bidder ID, as 16 hex digits */
    BoardRows(String me) {
        this.me = me;
    }

    static boolean isOver(AuctionInfo info, AuctionBook book) {
        return OVER.contains(info.state()) || book != null && book.isClosed();
    }

    /** Drops what is kept for an auction that has left the board. */
    void forget(String auctionId) {
        clocks.remove(auctionId);
    }

    /**
     * Builds the row for an auction of one item.
     *
     * @param book the auction's own events, or null if the app never followed the auction
     * @param listed the item as the catalogue listed it, or null
     */
    AuctionRow row(AuctionInfo info, AuctionBook book, ItemInfo listed, ClusterView view) {
        MoneyFormat money = SampleItems.money(info.itemId(), info.title());
        boolean known = book != null && !book.isEmpty();
        boolean over = isOver(info, book);
        boolean electing = view.group(info.auctionId()).map(GroupView::electing).orElse(info.active() == null);
        String state = over
                ? AuctionRow.OVER
                : info.standsStill() ? AuctionRow.STANDS_STILL : electing ? "electing" : info.state();
        boolean newer = known && book.priceCents() != Outcome.ABSENT && (book.isClosed() || book.bids() >= info.bids());
        // An auction that ended without events and without bids has no price.
        long price = over && !known && info.bids() == 0
                ? -1
                : newer ? book.priceCents() : over || info.isReported() ? info.priceCents() : -1;
        String leader = newer ? book.leaderName() : info.leader() == null ? "" : PlainText.line(info.leader());
        boolean iLead = newer && book.iLead();
        boolean belowReserve = known && newer && book.bids() > 0 && book.isBelowReserve(price);
        long leftMs = over ? 0 : leftMs(info, book, view);
        // A clock that nobody has reported yet is about to start, unless the auction is known to be in trouble.
        boolean starting = leftMs == Countdown.UNKNOWN
                && !info.standsStill()
                && !info.state().equals("paused")
                && !view.isStale();
        return new AuctionRow(
                info.auctionId(),
                PlainText.line(info.title()),
                state,
                price,
                iLead ? "you" : leader,
                newer ? book.bids() : info.bids(),
                over ? -1 : newer ? book.minimumCents() : -1,
                leftMs,
                !over && !starting && clocks.get(info.auctionId()).isStopped(),
                !over && belowReserve,
                mine(info, book, newer, over),
                over ? result(info, book, iLead, money) : "",
                new AuctionRow.Terms(info.itemId(), description(info, book, listed), money, false, info.buyNowCents()));
    }

    private static String description(AuctionInfo info, AuctionBook book, ItemInfo listed) {
        if (book != null && !book.description().isEmpty()) {
            return book.description();
        }
        return Optional.ofNullable(listed)
                .map(ItemInfo::description)
                .or(() -> SampleItems.find(info.itemId(), info.title()).map(Item::description))
                .orElse("");
    }

    /**
     * Builds the row for a sale, with its total and the user's status across all its lots.
     *
     * @param sale null until the sale's lots are known
     */
    AuctionRow ofSale(AuctionInfo info, SaleModel sale, ClusterView view) {
        boolean over = OVER.contains(info.state()) || sale != null && sale.isOver();
        boolean electing = view.group(info.auctionId()).map(GroupView::electing).orElse(info.active() == null);
        String state = over
                ? AuctionRow.OVER
                : info.standsStill() ? AuctionRow.STANDS_STILL : electing ? "electing" : info.state();
        Mine mine = Mine.NOTHING;
        if (sale != null) {
            SaleModel.MyLots own = sale.mine();
            mine = own.outbid() > 0
                    ? Mine.OUTBID
                    : own.leading() > 0
                            ? Mine.LEADING
                            : sale.isClerk() && !over ? Mine.SELLING : own.won() > 0 ? Mine.WON : Mine.NOTHING;
        }
        return new AuctionRow(
                info.auctionId(),
                PlainText.line(info.title()),
                state,
                sale == null ? -1 : sale.boardPriceCents(),
                "",
                sale == null ? info.bids() : sale.bids(),
                -1,
                over ? 0 : -1,
                !over && Countdown.standsStill(info, view),
                false,
                mine,
                !over ? "" : sale == null ? "ended" : sale.soldSummary(),
                sale == null
                        ? new AuctionRow.Terms("", "", MoneyFormat.PLAIN, true, null)
                        : new AuctionRow.Terms(
                                "",
                                "A " + sale.info().way() + " sale: " + sale.soldSummary(),
                                sale.money(),
                                true,
                                null));
    }

    /** Gives the auction's clock the newer of two readings: the manager's report, or the auction's latest event. */
    private long leftMs(AuctionInfo info, AuctionBook book, ClusterView view) {
        Countdown clock = clocks.computeIfAbsent(info.auctionId(), id -> new Countdown());
        long reportedAtMs = view.market().atMs();
        boolean newer = book != null
                && book.leftMs() != Outcome.ABSENT
                && (!info.isReported()
                        || book.heardMs() > reportedAtMs && (book.isCurrent() || book.leftMs() < info.endsInMs()));
        return newer
                ? clock.update(info, book.leftMs(), book.heardMs(), view)
                : clock.update(info, info.isReported() ? info.endsInMs() : -1, reportedAtMs, view);
    }

    private static boolean isCancelled(AuctionInfo info, AuctionBook book) {
        return info.state().equals("cancelled")
                || book != null
                        && book.closing() != null
                        && book.closing().type().equals("cancelled");
    }

    /** @param newer whether the book has every known bid; if it lacks one, the high bidder is unknown */
    private Mine mine(AuctionInfo info, AuctionBook book, boolean newer, boolean over) {
        if (book == null || book.isEmpty()) {
            return Mine.NOTHING;
        }
        boolean sold = book.closing() == null
                ? info.leader() != null && !info.leader().isEmpty()
                : book.closing().sold();
        if (over && isCancelled(info, book)) {
            return book.iBid() || book.iSell() ? Mine.CANCELLED : Mine.NOTHING;
        }
        if (book.iSell()) {
            return !over ? Mine.SELLING : sold ? Mine.SOLD : Mine.UNSOLD;
        }
        if (over) {
            return sold && newer && book.iLead()
                    ? Mine.WON
                    : !book.iBid() ? Mine.NOTHING : !sold ? Mine.NOBODYS : newer ? Mine.LOST : Mine.JOINED;
        }
        return book.iLead()
                ? !newer ? Mine.JOINED : book.isBelowReserve(book.priceCents()) ? Mine.TOO_LOW : Mine.LEADING
                : book.iBid() ? Mine.OUTBID : book.iJoined() ? Mine.JOINED : Mine.NOTHING;
    }

    /** Describes the result, for example "sold to you for 70.00", "not sold: no bids" or "cancelled: ...". */
    private String result(AuctionInfo info, AuctionBook book, boolean iLead, MoneyFormat money) {
        Outcome closing = book == null ? null : book.closing();
        if (isCancelled(info, book)) {
            return withReason("cancelled", closing);
        }
        if (closing == null) {
            return info.leader() == null || info.leader().isEmpty()
                    ? "not sold"
                    : "sold to " + (iLead ? "you" : PlainText.line(info.leader())) + " for "
                            + money.format(info.priceCents());
        }
        if (closing.sold()) {
            return "sold to " + (closing.winner().equals(me) ? "you" : PlainText.line(closing.winnerName())) + " for "
                    + money.format(closing.priceCents());
        }
        // The auction's own reason is not used because it names the reserve, which only the seller may know.
        return "not sold: " + (closing.bids() == 0 ? "no bids" : "reserve not met");
    }

    private static String withReason(String what, Outcome closing) {
        String reason = closing == null || closing.reason() == null ? "" : closing.reason();
        return reason.isEmpty() || reason.startsWith(what) ? reason.isEmpty() ? what : reason : what + ": " + reason;
    }
}
