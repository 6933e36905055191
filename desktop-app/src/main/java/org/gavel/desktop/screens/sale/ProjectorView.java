package org.gavel.desktop.screens.sale;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.gavel.desktop.model.MoneyFormat;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;

/**
 * The content of the projector view, kept short so that it can be read from the back row.
 *
 * @param lot the current lot, or null
 * @param head the heading, such as "Lot 12"
 * @param title the lot's title, or a status message
 * @param price the price with its currency; empty if there is none
 * @param paddle the paddle of the high bidder or buyer, such as "Paddle 47"; empty if there is none
 * @param name that bidder's name, or empty
 * @param clock the remaining time; empty if no clock is running
 * @param call a call such as "Going once" or "Sold"; empty during normal bidding
 * @param next the next lot
 * @param board the lots on the current page of a silent sale; otherwise empty
 */
record ProjectorView(
        LotInfo lot,
        String head,
        String title,
        String price,
        String paddle,
        String name,
        String clock,
        String call,
        String next,
        List<ProjectorView.Line> board) {
    /** The number of lots on one page of a silent sale. */
    static final int LINES = 9;
    /** How long each page is shown. */
    static final long PAGE_MS = 9_000;

    /** A row for one lot of a silent sale. */
    record Line(String lot, String title, String price, String who, String clock) {}

    static ProjectorView of(SaleModel sale, long nowMs) {
        SaleInfo info = sale.info();
        LotRow front = sale.currentLot();
        if (info.phase() == SalePhase.PREPARED || sale.isOver()) {
            return message(
                    info.title(),
                    sale.isOver() ? "Thank you!" : "Starting soon",
                    sale.isOver() ? sale.soldSummary() : info.lots().size() + " lots");
        }
        if (info.saleWay() == SaleWay.SILENT) {
            return board(sale, nowMs);
        }
        if (front == null) {
            return message(info.title(), "Starting soon", "");
        }
        LotInfo lot = front.lot();
        long leftMs = sale.leftMs(lot, nowMs);
        String next = sale.upcomingLots().isEmpty()
                ? ""
                : "Next: " + sale.upcomingLots().get(0).number() + " · "
                        + sale.upcomingLots().get(0).lot().title();
        return new ProjectorView(
                lot,
                "Lot " + lot.lot(),
                lot.title(),
                money(info, lot.priceCents()),
                lot.leader() == null ? "" : "Paddle " + lot.paddle(),
                Objects.requireNonNullElse(lot.leaderName(), "").strip(),
                leftMs < 0 ? "" : Durations.clock(leftMs),
                call(info, lot),
                next,
                List.of());
    }

    private static ProjectorView message(String head, String title, String next) {
        return new ProjectorView(null, head, title, "", "", "", "", "", next, List.of());
    }

    private static String money(SaleInfo info, long cents) {
        return new MoneyFormat(info.currency()).format(cents);
    }

    private static String call(SaleInfo info, LotInfo lot) {
        return info.phase() == SalePhase.PAUSED
                ? "Break"
                : lot.isSold()
                        ? "Sold"
                        : !lot.isOpen()
                                ? lot.phase() == LotPhase.PASSED ? "Not sold" : "Withdrawn"
                                : lot.calls() == 1 ? "Going once" : lot.calls() == 2 ? "Going twice" : "";
    }

    /** Lists the open lots by closing time. The pages rotate because an audience cannot scroll. */
    private static ProjectorView board(SaleModel sale, long nowMs) {
        List<LotRow> open = sale.rows().stream()
                .filter(row -> row.lot().isOpen())
                .sorted(Comparator.comparingLong(row -> row.lot().endsAtMs()))
                .toList();
        int pages = Math.max(1, (open.size() + LINES - 1) / LINES);
        int page = (int) (nowMs / PAGE_MS % pages);
        List<Line> lines = open.stream()
                .skip((long) page * LINES)
                .limit(LINES)
                .map(row -> new Line(
                        row.number(),
                        row.lot().title(),
                        money(sale.info(), row.lot().priceCents()),
                        row.lot().leader() == null
                                ? ""
                                : Integer.toString(row.lot().paddle()),
                        Durations.clock(sale.leftMs(row.lot(), nowMs))))
                .toList();
        return new ProjectorView(
                null,
                sale.info().title(),
                "",
                "",
                "",
                "",
                "",
                sale.info().phase() == SalePhase.PAUSED ? "Break" : "",
                open.size() + " lots open" + (pages == 1 ? "" : " · page " + (page + 1) + " of " + pages),
                lines);
    }
}
