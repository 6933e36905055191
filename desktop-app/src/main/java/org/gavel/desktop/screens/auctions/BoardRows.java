package org.gavel.desktop.screens.auctions;

import java.util.Optional;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.GroupView;
import org.gavel.desktop.model.faults.Countdown;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.auctions.AuctionRow.State;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.desktop.screens.sale.AuctionProgress;
import org.gavel.desktop.screens.sale.LotRow;
import org.gavel.desktop.screens.sale.MyLots;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.text.PlainText;

/**
 * Builds the board's row for an auction from the manager's report, or from the auction's own events if they are newer.
 */
final class BoardRows {
    private BoardRows() {}

    static boolean isOver(AuctionInfo info, AuctionProgress progress) {
        return info.status().isOver() || progress.isClosed();
    }

    /** Builds the row for an auction of one item. */
    static AuctionRow ofItem(AuctionInfo info, SaleModel single, Countdown clock, ClusterView view) {
        AuctionProgress progress = single.progress();
        MoneyFormat money = MoneyFormat.of(info);
        LotInfo lot = single.isKnown() ? single.currentLot().lot() : null;
        boolean over = isOver(info, progress);
        boolean newer =
                lot != null && (!lot.isOpen() || lot.bids() >= info.bidding().bids());
        // An auction that ended without events and without bids has no price.
        long price = newer
                ? lot.priceCents()
                : (over ? info.bidding().bids() > 0 : info.isReported())
                        ? info.bidding().priceCents()
                        : -1;
        String leader = newer
                ? single.names().highBidder(lot)
                : info.bidding().leader() == null
                        ? ""
                        : PlainText.line(info.bidding().leader());
        boolean belowReserve = newer && lot.bids() > 0 && Boolean.FALSE.equals(lot.reserveMet());
        long leftMs = over ? 0 : leftMs(info, progress, clock, view);
        // A clock that nobody has reported yet is about to start, unless the auction is known to be in trouble.
        boolean starting = leftMs == Countdown.UNKNOWN
                && !info.standsStill()
                && info.status() != AuctionStatus.PAUSED
                && !view.isStale();
        return new AuctionRow(
                info.auctionId(),
                PlainText.line(info.title()),
                state(info, over, view),
                price,
                leader,
                newer
                        ? Math.max(lot.bids(), info.bidding().bids())
                        : info.bidding().bids(),
                !over && newer && lot.isOpen() ? lot.minimumCents() : -1,
                leftMs,
                !over && !starting && clock.isStopped(),
                !over && single.isOutOfReach(),
                !over && belowReserve,
                single.isKnown() ? mine(info, single, newer, over) : Mine.NOTHING,
                over ? result(info, single, leader, money) : "",
                over && isSold(info, progress),
                money,
                false);
    }

    private static State state(AuctionInfo info, boolean over, ClusterView view) {
        if (!over && info.status() != AuctionStatus.CLOSED && Countdown.isRunning(info, view)) {
            return State.RUNNING;
        }
        Optional<GroupAccount> account = view.accounts().auction(info).filter(GroupAccount::isCounted);
        if (!over && account.isPresent() && info.status() != AuctionStatus.PENDING) {
            return switch (account.get().state()) {
                case SERVING -> info.status() == AuctionStatus.BREAK ? State.BREAK : State.RUNNING;
                case ELECTING -> State.ELECTING;
                case PAUSED -> State.NO_QUORUM;
                case UNKNOWN -> State.UNKNOWN;
            };
        }
        if (over || info.standsStill()) {
            return over ? State.FINISHED : State.NO_QUORUM;
        }
        if (view.group(info.auctionId())
                .map(GroupView::electing)
                .orElse(info.nodes().active() == null)) {
            return State.ELECTING;
        }
        return switch (info.status()) {
            case PENDING -> State.PENDING;
            case ELECTING, PREPARED, UNKNOWN -> State.ELECTING;
            case RUNNING -> State.RUNNING;
            case BREAK -> State.BREAK;
            case PAUSED -> State.PAUSED;
            case CLOSED -> State.CLOSED;
            case FINISHED, CANCELLED, LAPSED -> State.FINISHED;
        };
    }

    /** Builds the row for a sale, with its total and the user's status across all its lots. */
    static AuctionRow ofSale(AuctionInfo info, SaleModel sale, ClusterView view) {
        boolean over = info.status().isOver() || sale.isOver();
        Mine mine = sale.isKnown() ? mine(sale, over) : Mine.NOTHING;
        State state = state(info, over, view);
        boolean prepared = sale.isKnown()
                && sale.info().phase() == SalePhase.PREPARED
                && (state == State.RUNNING || state == State.PENDING);
        return new AuctionRow(
                info.auctionId(),
                PlainText.line(!sale.isKnown() ? info.title() : sale.info().title()),
                prepared ? State.PREPARED : state,
                !sale.isKnown() ? -1 : sale.totals().boardPriceCents(),
                "",
                !sale.isKnown() ? info.bidding().bids() : sale.totals().bids(),
                -1,
                over ? 0 : -1,
                !over && Countdown.standsStill(info, view),
                !over && sale.isOutOfReach(),
                false,
                mine,
                !over ? "" : !sale.isKnown() ? "ended" : sale.totals().soldSummary(),
                false,
                !sale.isKnown() ? MoneyFormat.PLAIN : sale.money(),
                true);
    }

    private static Mine mine(SaleModel sale, boolean over) {
        MyLots own = MyLots.of(sale);
        if (own.outbid() > 0) {
            return Mine.OUTBID;
        }
        if (own.leading() > 0) {
            return sale.isOutOfReach() ? Mine.UNKNOWN : Mine.LEADING;
        }
        if (own.partners() > 0 && !over) {
            return Mine.PARTNER;
        }
        if (sale.isClerk() && !over) {
            return Mine.SELLING;
        }
        return own.won() > 0 ? Mine.WON : own.partners() > 0 ? Mine.PARTNER : Mine.NOTHING;
    }

    /** Gives the auction's clock the newer of two readings: the manager's report, or the auction's latest event. */
    private static long leftMs(AuctionInfo info, AuctionProgress progress, Countdown clock, ClusterView view) {
        long reportedAtMs = view.market().atMs();
        boolean newer = progress.leftMs() != ReportedOutcome.ABSENT
                && (!info.isReported()
                        || progress.heardMs() > reportedAtMs
                                && (progress.isCurrent()
                                        || progress.leftMs() < info.bidding().endsInMs()));
        return newer
                ? clock.updateFromEvent(info, progress.leftMs(), progress.heardMs(), view)
                : clock.update(info, info.isReported() ? info.bidding().endsInMs() : -1, reportedAtMs, view);
    }

    private static boolean isCancelled(AuctionInfo info, AuctionProgress progress) {
        return info.status() == AuctionStatus.CANCELLED
                || progress.closing() != null && progress.closing().kind() == EntryKind.CANCELLED;
    }

    private static boolean isSold(AuctionInfo info, AuctionProgress progress) {
        String leader = info.bidding().leader();
        return !isCancelled(info, progress)
                && (progress.closing() == null
                        ? leader != null && !leader.isEmpty()
                        : progress.closing().sold());
    }

    /** @param newer whether the lot has every known bid; if it lacks one, the high bidder is unknown */
    private static Mine mine(AuctionInfo info, SaleModel single, boolean newer, boolean over) {
        AuctionProgress progress = single.progress();
        LotRow row = single.currentLot();
        boolean leads = single.isUser(row.lot().highBidder().id());
        boolean hasBid = leads
                || single.hasBid()
                || single.user().filter(user -> user.bids() > 0).isPresent();
        boolean sold = row.lot().isOpen()
                ? info.bidding().leader() != null && !info.bidding().leader().isEmpty()
                : row.lot().isSold();
        if (over && isCancelled(info, progress)) {
            return hasBid || single.isClerk() ? Mine.CANCELLED : Mine.NOTHING;
        }
        if (single.isClerk()) {
            return !over ? Mine.SELLING : sold ? Mine.SOLD : Mine.UNSOLD;
        }
        if (over) {
            return sold && newer && leads
                    ? Mine.WON
                    : !hasBid ? Mine.NOTHING : !sold ? Mine.NOBODYS : newer ? Mine.LOST : Mine.JOINED;
        }
        if (leads && newer && StoredBids.hasRival(info, single, row.lot().bids())) {
            return Mine.UNKNOWN;
        }
        if (leads) {
            return !newer ? Mine.JOINED : row.mine().isHighBidder() ? row.mine() : Mine.LEADING;
        }
        if (!newer
                && info.bidding().leaderId() != null
                && single.isUser(info.bidding().leaderId())) {
            return hasBid || single.user().isPresent()
                    ? Mine.JOINED
                    : Mine.NOTHING; // The missing bid may be the user's.
        }
        return hasBid ? Mine.OUTBID : single.user().isPresent() ? Mine.JOINED : Mine.NOTHING;
    }

    /** Describes the result, for example "sold to you for 70.00", "not sold: no bids" or "cancelled: ...". */
    private static String result(AuctionInfo info, SaleModel single, String leader, MoneyFormat money) {
        ReportedOutcome closing = single.progress().closing();
        if (isCancelled(info, single.progress())) {
            return withReason("cancelled", closing);
        }
        if (closing == null) {
            return !isSold(info, single.progress())
                    ? "not sold"
                    : "sold to " + leader + " for "
                            + money.format(info.bidding().priceCents());
        }
        if (closing.sold()) {
            return "sold to " + (single.isUser(closing.winner()) ? "you" : PlainText.line(closing.winnerName()))
                    + " for " + money.format(closing.priceCents());
        }
        // The auction's own reason is not used because it names the reserve, which only the seller may know.
        return "not sold: " + (closing.bids() == 0 ? "no bids" : "reserve not met");
    }

    private static String withReason(String what, ReportedOutcome closing) {
        String reason = closing == null || closing.reason() == null ? "" : closing.reason();
        return reason.isEmpty() ? what : what + ": " + reason;
    }
}
