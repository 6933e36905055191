package org.gavel.desktop.screens.sale;

import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Objects;
import org.gavel.node.text.ClosingSentences;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Ledger;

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
 * @param closes the closing time, such as "Closes at 21:30"; or empty
 * @param page the lots of a silent sale or the winners; otherwise it has no lines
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
        String closes,
        ProjectorPage page) {
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MINUTES = 60;

    /** The clock shows seconds during this many last minutes. */
    private static final long SECONDS_FROM_MINUTES = 5;

    static ProjectorView of(SaleModel sale, Ledger ledger, long nowMs) {
        SaleInfo info = sale.info();
        LotRow front = sale.currentLot();
        String event = ledger.title().isEmpty() ? info.title() : ledger.title();
        String saleName = event.equals(info.title()) ? "" : info.title() + " · ";
        if (ledger.isCancelled(info.saleId())) {
            return message(ledger.title(), "Welcome", "");
        }
        if (sale.isOver()) {
            ProjectorPage winners = ProjectorPage.ofWinners(info, ledger, saleName, nowMs);
            return winners.lines().isEmpty()
                    ? message(event, "Thank you!", "")
                    : table(event, "", "Thank you!", winners);
        }
        if (info.phase() == SalePhase.PREPARED) {
            return message(
                    event,
                    "Starting soon",
                    saleName + info.lots().size() + (info.lots().size() == 1 ? " lot" : " lots"));
        }
        if (info.saleWay() == SaleWay.SILENT) {
            return table(
                    event, closes(sale, nowMs), timeLeft(sale, nowMs), ProjectorPage.ofOpenLots(sale, saleName, nowMs));
        }
        if (front == null) {
            return message(event, "Starting soon", "");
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
                sale.money().format(lot.priceCents()),
                lot.hasFixedPrice()
                        ? ProjectorPage.stock(lot.fixedPrice())
                        : lot.leader() == null ? "" : "Paddle " + lot.paddle(),
                Objects.requireNonNullElse(lot.leaderName(), "").strip(),
                leftMs < 0 ? "" : Durations.clock(leftMs),
                call(info, lot),
                next,
                "",
                ProjectorPage.NONE);
    }

    private static ProjectorView message(String head, String title, String next) {
        return new ProjectorView(null, head, title, "", "", "", "", "", next, "", ProjectorPage.NONE);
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

    /** Returns the view of a silent sale, or of the winners, under the event's title. */
    private static ProjectorView table(String head, String closes, String clock, ProjectorPage page) {
        return new ProjectorView(null, head, "", "", "", "", clock, "", "", closes, page);
    }

    /** Words the closing time by this computer's clock. A break has none, because it holds the lots' clocks up. */
    private static String closes(SaleModel sale, long nowMs) {
        SaleInfo info = sale.info();
        long passedMs = info.lots().stream()
                .filter(LotInfo::isOpen)
                .findFirst()
                .map(lot -> info.leftMs(lot) - sale.leftMs(lot, nowMs))
                .orElse(0L);
        return ClosingSentences.of(info.at(info.timeMs() + passedMs), ZonedDateTime.now(ZoneId.systemDefault()))
                .filter(phrase -> info.phase() == SalePhase.RUNNING)
                .map(phrase -> Character.toUpperCase(phrase.charAt(0)) + phrase.substring(1))
                .orElse("");
    }

    /** Says how long it is until the first of the open lots closes. */
    private static String timeLeft(SaleModel sale, long nowMs) {
        long leftMs = sale.info().lots().stream()
                .filter(LotInfo::isOpen)
                .mapToLong(lot -> sale.leftMs(lot, nowMs))
                .min()
                .orElse(0);
        long minutes = leftMs / MINUTE_MS;
        if (sale.info().phase() == SalePhase.PAUSED) {
            return "Break";
        } else if (minutes < SECONDS_FROM_MINUTES) {
            return Durations.clock(Math.max(0, leftMs)) + " left";
        }
        return (minutes < HOUR_MINUTES ? "" : minutes / HOUR_MINUTES + " h ") + minutes % HOUR_MINUTES + " min left";
    }
}
