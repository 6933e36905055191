package org.gavel.desktop.screens.sale.projector;

import java.util.List;
import java.util.function.Function;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;

/**
 * One page of the projector's table. The pages rotate, because an audience cannot scroll.
 *
 * @param caption such as "Silent sale · Lots · Page 2 of 4"
 * @param bidderHeading the heading of the column of bidders
 * @param priceHeading the heading of the column of prices; empty if they are hidden
 */
record ProjectorPage(String caption, String bidderHeading, String priceHeading, List<Line> lines) {
    static final ProjectorPage NONE = new ProjectorPage("", "", "", List.of());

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
    static ProjectorPage ofOpenLots(GuestLanguage words, SaleModel sale, String saleName, long nowMs) {
        List<LotInfo> open = sale.info().lots().stream().filter(LotInfo::isOpen).toList();
        boolean endTogether = endTogether(sale.info());
        return new ProjectorPage(
                        saleName + words.text("bill.lots"),
                        words.text("projector.leading"),
                        words.text("price"),
                        List.of())
                .with(words, open, nowMs, lot -> openLine(words, sale, lot, endTogether, nowMs));
    }

    static boolean endTogether(SaleInfo sale) {
        return sale.lots().stream()
                        .filter(LotInfo::isOpen)
                        .mapToLong(lot -> lot.timing().endsAtMs())
                        .distinct()
                        .count()
                <= 1;
    }

    private static Line openLine(GuestLanguage words, SaleModel sale, LotInfo lot, boolean endTogether, long nowMs) {
        long leftMs = sale.leftMs(lot, nowMs);
        String clock =
                !endTogether && leftMs >= 0 && leftMs < CLOSING_MS ? new ProjectorClock(words).brief(leftMs) : "";
        String price = words.amounts().display(lot.priceCents(), sale.info().currency());
        if (lot.hasFixedPrice()) {
            return new Line(lot, stock(words, lot.fixedPrice()), words.text("projector.each"), price, true, clock);
        }
        return lot.highBidder().isNobody()
                ? new Line(lot, words.text("state.noBids"), words.text("projector.from"), price, true, clock)
                : new Line(lot, Integer.toString(lot.highBidder().paddle()), "", price, false, clock);
    }

    /** Says how many of a lot with a fixed price are left, or how many have been bought if there is no limit. */
    static String stock(GuestLanguage words, FixedPriceInfo offer) {
        if (offer.isSoldOut()) {
            return words.text("state.soldOut");
        }
        return offer.left() == null
                ? words.text("projector.stockSold", "number", offer.sold())
                : words.text("projector.stockLeft", "number", offer.left());
    }

    /** Lists the lots that were won with a bid, with all corrections. */
    static ProjectorPage ofWinners(
            GuestLanguage words, boolean paddlesOnly, SaleInfo sale, Ledger ledger, String saleName, long nowMs) {
        List<ResultRow> won = ledger.unmerged().rows().stream()
                .filter(row -> row.saleId().equals(sale.saleId()) && row.isSold() && !ledger.hasFixedPrice(row))
                .toList();
        return new ProjectorPage(
                        saleName + words.text("projector.winners"),
                        words.text("projector.soldTo"),
                        paddlesOnly ? "" : words.text("price"),
                        List.of())
                .with(
                        words,
                        won,
                        nowMs,
                        row -> new Line(
                                sale.lot(row.lot()),
                                paddlesOnly
                                        ? words.text("paddle", "paddle", GuestLanguage.paddles(row.buyer()))
                                        : words.guest(row.buyer()),
                                row.isChangedSinceClose() ? words.text("projector.corrected") : "",
                                paddlesOnly ? "" : words.amounts().display(row.priceCents(), row.currency()),
                                false,
                                ""));
    }

    /** Fills in the page whose turn it is. It counts pages, because positions would read as numbers of lots. */
    private <T> ProjectorPage with(GuestLanguage words, List<T> all, long nowMs, Function<T, Line> line) {
        if (all.isEmpty()) {
            return NONE;
        }
        int pages = (all.size() + LINES - 1) / LINES;
        int page = (int) (nowMs / PAGE_MS % pages);
        return new ProjectorPage(
                pages == 1 ? caption : caption + " · " + words.text("projector.page", "page", page + 1, "pages", pages),
                bidderHeading,
                priceHeading,
                all.subList(page * LINES, Math.min(all.size(), (page + 1) * LINES)).stream()
                        .map(line)
                        .toList());
    }
}
