package org.gavel.desktop.screens.sale;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.gavel.desktop.screens.bidform.Badge;
import org.gavel.desktop.screens.bidform.BidOrigin;
import org.gavel.desktop.screens.bidform.HistoryRow;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.screens.bidform.OwnBid;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.ledger.ResultRow;

/** Turns a sale's lots into what the cards and the detail panel show. */
final class LotViews {
    private LotViews() {}

    static ItemView item(SaleModel sale, LotRow row, Photo photo, boolean sample, long nowMs) {
        LotInfo lot = row.lot();
        Optional<ResultRow> corrected = sale.correction(lot)
                .filter(ResultRow::isSold)
                .filter(now ->
                        now.hammer() == null || now.priceCents() != now.hammer().priceCents());
        return new ItemView(
                row.number(),
                new ItemView.About(
                        "Lot " + row.number(),
                        lot.title(),
                        Objects.requireNonNullElse(lot.description(), ""),
                        photo,
                        sample),
                lot.hasFixedPrice()
                        ? new ItemView.Price(
                                "Fixed price",
                                sale.money().format(lot.priceCents()),
                                0,
                                "",
                                lot.fixedPrice().describe())
                        : new ItemView.Price(
                                corrected.isPresent() ? "Corrected price" : priceCaption(lot),
                                sale.money()
                                        .format(corrected
                                                .map(ResultRow::priceCents)
                                                .orElse(lot.priceCents())),
                                lot.bids(),
                                lot.buyNowCents() == null ? "" : sale.money().format(lot.buyNowCents())),
                clock(sale, row, nowMs),
                sale.correction(lot)
                        .map(now -> now.isSold() ? Badge.SOLD : Badge.NOT_SOLD)
                        .orElseGet(() -> badge(row)),
                sale.correction(lot).map(now -> corrected(sale, now)).orElseGet(() -> status(sale, row)));
    }

    private static String corrected(SaleModel sale, ResultRow now) {
        return now.isSold()
                ? "Corrected: sold to " + now.buyer().label() + " for "
                        + sale.money().format(now.priceCents())
                : "Corrected: the sale was voided";
    }

    static ItemView.Clock clock(SaleModel sale, LotRow row, long nowMs) {
        if (row.lot().isOpen()) {
            return new ItemView.Clock(ItemView.Section.OPEN, sale.leftMs(row.lot(), nowMs), sale.isClockStopped());
        }
        return isWaiting(row.lot()) ? new ItemView.Clock(ItemView.Section.UPCOMING, -1, false) : ItemView.Clock.ENDED;
    }

    private static boolean isWaiting(LotInfo lot) {
        return lot.phase() == LotPhase.WAITING;
    }

    private static String priceCaption(LotInfo lot) {
        if (lot.bids() == 0) {
            return "Start price";
        }
        if (!lot.isOpen()) {
            return lot.isSold() ? "Hammer price" : "Final bid";
        }
        return Boolean.FALSE.equals(lot.reserveMet()) ? "Current bid · reserve not met" : "Current bid";
    }

    private static Badge badge(LotRow row) {
        return switch (row.mine()) {
            case LEADING -> Badge.WINNING;
            case TOO_LOW -> Badge.BELOW_RESERVE;
            case OUTBID -> Badge.OUTBID;
            case WON -> Badge.WON;
            case LOST -> Badge.LOST;
            case BOUGHT -> Badge.BOUGHT;
            case NOTHING ->
                LotText.isSoldOut(row.lot())
                        ? Badge.SOLD_OUT
                        : row.lot().isOpen() || isWaiting(row.lot())
                                ? row.starred() ? Badge.STARRED : Badge.NONE
                                : row.lot().isSold() ? Badge.SOLD : Badge.NOT_SOLD;
        };
    }

    private static String status(SaleModel sale, LotRow row) {
        LotInfo lot = row.lot();
        String calls = LotText.calls(lot);
        String standing =
                switch (row.mine()) {
                    case LEADING -> "You are winning.";
                    case TOO_LOW -> "Your bid is below the reserve and can't win.";
                    case OUTBID ->
                        "Outbid. " + sale.highBidder(lot) + " bid "
                                + sale.money().format(lot.priceCents()) + ".";
                    case WON ->
                        "You won it. To pay, before any correction: "
                                + sale.money().format(sale.toPay(lot));
                    case BOUGHT -> "You have " + sale.purchases(lot).size() + " on your bill.";
                    default -> othersStatus(sale, lot);
                };
        return calls.isEmpty() ? standing : "G" + calls.substring(1) + "! " + standing;
    }

    private static String othersStatus(SaleModel sale, LotInfo lot) {
        if (lot.hasFixedPrice()) {
            return isWaiting(lot)
                    ? "Not open yet."
                    : LotText.isSoldOut(lot)
                            ? "Sold out."
                            : lot.isOpen() ? "Buy it at the fixed price." : "No longer on sale.";
        }
        if (lot.isOpen()) {
            return lot.bids() == 0 ? "No bids yet." : "High bidder: " + sale.highBidder(lot);
        }
        if (isWaiting(lot)) {
            return lot.buyNowCents() == null
                    ? "Not open yet."
                    : "Not open yet. Buy-now price: " + sale.money().format(lot.buyNowCents());
        }
        return lot.isSold()
                ? "At the hammer: sold to " + sale.highBidder(lot)
                : "At the hammer: not sold (" + lot.state() + ")";
    }

    /** Returns the lot's recent bids and all known bids of the user, newest first. */
    static List<HistoryRow> history(SaleModel sale, LotRow row) {
        NavigableMap<Long, List<HistoryRow>> bySeq = new TreeMap<>();
        for (OwnBid bid : sale.ownBids()) {
            if (bid.lot().equals(row.number())) {
                HistoryRow own = new HistoryRow(
                        bid.seq(),
                        bid.timeMs(),
                        HistoryRow.YOU,
                        sale.money().format(bid.amountCents()),
                        isPrice(row, bid.amountCents()),
                        "",
                        BidOrigin.DIRECT);
                bySeq.put(bid.seq(), List.of(own));
            }
        }
        for (AuctionEvent event : sale.events()) {
            if (event.kind() == EventKind.BID && event.outcome().lot().equals(row.number())) {
                bySeq.put(event.seq(), rows(sale, row, event));
            }
        }
        List<HistoryRow> all = new ArrayList<>();
        bySeq.values().forEach(all::addAll);
        Collections.reverse(all);
        return HistoryRow.withOneHighBid(all);
    }

    private static List<HistoryRow> rows(SaleModel sale, LotRow row, AuctionEvent event) {
        return event.outcome().placedBids().stream()
                .map(bid -> new HistoryRow(
                        event.seq(),
                        event.timeMs(),
                        sale.isUser(bid.bidder()) ? HistoryRow.YOU : LotText.bidderLabel(bid, sale),
                        sale.money().format(bid.amountCents()),
                        isPrice(row, bid.amountCents()),
                        "",
                        BidOrigin.of(bid, event.outcome())))
                .toList();
    }

    private static boolean isPrice(LotRow row, long cents) {
        return row.lot().bids() > 0 && cents == row.lot().priceCents();
    }
}
