package org.gavel.desktop.screens.sale;

import java.util.List;
import java.util.function.Function;
import org.gavel.desktop.screens.ledger.LedgerModel;
import org.gavel.node.text.Durations;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;

/**
 * One page of the projector's table. The pages rotate, because an audience cannot scroll.
 *
 * @param caption such as "Silent sale · Lots 7–12 of 24"
 * @param bidderHeading the heading of the column of bidders
 */
record ProjectorPage(String caption, String bidderHeading, List<Line> lines) {
    static final ProjectorPage NONE = new ProjectorPage("", "", List.of());

    /** The number of lots on one page. */
    static final int LINES = 6;

    /** How long each page is shown. */
    static final long PAGE_MS = 9_000;

    /** A lot shows its own clock once it has less than this left, unless all lots end together. */
    private static final long CLOSING_MS = 120_000;

    /**
     * One lot.
     *
     * @param bidder the paddle or name, or a remark such as "No bids yet"
     * @param prefix a word before the price, such as "from"; or empty
     * @param isQuiet true if the lot has no high bidder
     * @param clock the remaining time of a lot that is about to close, or empty
     */
    record Line(LotInfo lot, String bidder, String prefix, String price, boolean isQuiet, String clock) {}

    /** Lists the open lots of a silent sale. */
    static ProjectorPage ofOpenLots(SaleModel sale, String saleName, long nowMs) {
        List<LotInfo> open = sale.info().lots().stream().filter(LotInfo::isOpen).toList();
        boolean endTogether =
                open.stream().mapToLong(LotInfo::endsAtMs).distinct().count() == 1;
        return page(open, saleName + "Lots ", "Leading paddle", nowMs, lot -> openLine(sale, lot, endTogether, nowMs));
    }

    private static Line openLine(SaleModel sale, LotInfo lot, boolean endTogether, long nowMs) {
        long leftMs = sale.leftMs(lot, nowMs);
        String clock = !endTogether && leftMs >= 0 && leftMs < CLOSING_MS ? Durations.clock(leftMs) : "";
        String price = LedgerModel.money(lot.priceCents(), sale.info().currency());
        if (lot.hasFixedPrice()) {
            return new Line(lot, stock(lot.fixedPrice()), "each", price, true, clock);
        }
        return lot.leader() == null
                ? new Line(lot, "No bids yet", "from", price, true, clock)
                : new Line(lot, Integer.toString(lot.paddle()), "", price, false, clock);
    }

    /** Says how many of a lot with a fixed price are left, or how many have been bought if there is no limit. */
    static String stock(FixedPriceInfo offer) {
        if (offer.isSoldOut()) {
            return "Sold out";
        }
        return offer.left() == null ? offer.sold() + " sold" : offer.left() + " left";
    }

    /** Lists the lots that were won with a bid, with all corrections. */
    static ProjectorPage ofWinners(SaleInfo sale, Ledger ledger, String saleName, long nowMs) {
        List<ResultRow> won = ledger.unmerged().rows().stream()
                .filter(row -> row.saleId().equals(sale.saleId()) && row.isSold() && !ledger.hasFixedPrice(row))
                .toList();
        return page(
                won,
                saleName + "Winners ",
                "Sold to",
                nowMs,
                row -> new Line(
                        sale.lot(row.lot()),
                        row.buyer().label(),
                        "",
                        LedgerModel.money(row.priceCents(), row.currency()),
                        false,
                        ""));
    }

    private static <T> ProjectorPage page(
            List<T> all, String caption, String bidderHeading, long nowMs, Function<T, Line> line) {
        if (all.isEmpty()) {
            return NONE;
        }
        int from = (int) (nowMs / PAGE_MS % ((all.size() + LINES - 1) / LINES)) * LINES;
        int to = Math.min(all.size(), from + LINES);
        return new ProjectorPage(
                all.size() <= LINES
                        ? caption.strip()
                        : caption + (from + 1) + (to == from + 1 ? "" : "–" + to) + " of " + all.size(),
                bidderHeading,
                all.subList(from, to).stream().map(line).toList());
    }
}
