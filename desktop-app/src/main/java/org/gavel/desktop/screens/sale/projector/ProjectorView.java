package org.gavel.desktop.screens.sale.projector;

import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.PresentResults;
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
 * @param next the next lot, or the closing times of lots that close one after another
 * @param closes what stands before the clock, such as "Closes at 21:30" or "Next lot closes in"; or empty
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
    static ProjectorView of(
            GuestLanguage words,
            boolean paddlesOnly,
            SaleModel sale,
            Ledger ledger,
            long nowMs,
            ZonedDateTime localNow) {
        SaleInfo info = sale.info();
        String event = ledger.title().isEmpty() ? info.title() : ledger.title();
        String saleName = event.equals(info.title()) ? "" : info.title() + " · ";
        if (ledger.isCancelled(info.saleId())) {
            return message(ledger.title(), words.text("projector.welcome"), "");
        }
        if (sale.isOver()) {
            ProjectorPage winners = ProjectorPage.ofWinners(words, paddlesOnly, info, ledger, saleName, nowMs);
            return winners.lines().isEmpty()
                    ? message(event, words.text("projector.thanks"), "")
                    : table(event, "", words.text("projector.thanks"), winners);
        }
        if (info.phase() == SalePhase.PREPARED) {
            return message(
                    event,
                    words.text("projector.soon"),
                    saleName
                            + words.text(
                                    "projector.lotCount", "number", info.lots().size()));
        }
        if (info.way() == SaleWay.SILENT) {
            return silent(words, event, sale, ProjectorPage.ofOpenLots(words, sale, saleName, nowMs), nowMs, localNow);
        }
        if (info.inFront() == null) {
            return message(event, words.text("projector.soon"), "");
        }
        PresentResults results = PresentResults.of(ledger, info.saleId());
        LotInfo lot = results.applyTo(info.inFront(), info.you());
        String mark = results.correctionOf(info.inFront()).isPresent() ? " · " + words.text("projector.corrected") : "";
        return ofLot(words, paddlesOnly, sale, lot, call(words, info, lot) + mark, nowMs);
    }

    private static ProjectorView ofLot(
            GuestLanguage words, boolean paddlesOnly, SaleModel sale, LotInfo lot, String call, long nowMs) {
        long leftMs = sale.leftMs(lot, nowMs);
        String next = sale.upcomingLots().isEmpty()
                ? ""
                : words.text(
                        "projector.next",
                        "lot",
                        sale.upcomingLots().get(0).number() + " · "
                                + sale.upcomingLots().get(0).lot().title());
        return new ProjectorView(
                lot,
                words.text("lot", "lot", lot.lot()),
                lot.title(),
                words.amounts().display(lot.priceCents(), sale.info().currency()),
                lot.hasFixedPrice()
                        ? ProjectorPage.stock(words, lot.fixedPrice())
                        : lot.highBidder().isNobody()
                                ? ""
                                : words.text(
                                        "paddle", "paddle", lot.highBidder().paddle()),
                paddlesOnly
                        ? ""
                        : Objects.requireNonNullElse(lot.highBidder().name(), "")
                                .strip(),
                leftMs < 0 ? "" : new ProjectorClock(words).left(leftMs),
                call,
                next,
                "",
                ProjectorPage.NONE);
    }

    private static ProjectorView message(String head, String title, String next) {
        return new ProjectorView(null, head, title, "", "", "", "", "", next, "", ProjectorPage.NONE);
    }

    private static String call(GuestLanguage words, SaleInfo info, LotInfo lot) {
        if (info.phase() == SalePhase.PAUSED) {
            return words.text("projector.break");
        } else if (lot.isSold()) {
            return words.text("state.sold");
        } else if (!lot.isOpen()) {
            return words.text(lot.phase() == LotPhase.PASSED ? "state.notSold" : "state.withdrawn");
        }
        return lot.timing().calls() == 0 ? "" : words.text(lot.timing().calls() == 1 ? "state.once" : "state.twice");
    }

    /** Returns the view of a silent sale, or of the winners, under the event's title. */
    private static ProjectorView table(String head, String closes, String clock, ProjectorPage page) {
        return new ProjectorView(null, head, "", "", "", "", clock, "", "", closes, page);
    }

    /** Counts down to the first close, and says so if other lots close later. A break holds the lots' clocks up. */
    private static ProjectorView silent(
            GuestLanguage words, String head, SaleModel sale, ProjectorPage page, long nowMs, ZonedDateTime localNow) {
        SaleInfo info = sale.info();
        Optional<LotInfo> first = info.lots().stream()
                .filter(LotInfo::isOpen)
                .min(Comparator.comparingLong(lot -> lot.timing().endsAtMs()));
        if (info.phase() == SalePhase.PAUSED || first.isEmpty()) {
            return table(head, "", info.phase() == SalePhase.PAUSED ? words.text("projector.break") : "", page);
        }
        ProjectorClock clock = new ProjectorClock(words);
        long leftMs = sale.leftMs(first.get(), nowMs);
        String closes = clock.closes(info.at(info.position().timeMs() + info.leftMs(first.get()) - leftMs), localNow);
        return ProjectorPage.endTogether(info)
                ? table(head, closes, clock.left(leftMs), page)
                : new ProjectorView(
                        null,
                        head,
                        "",
                        "",
                        "",
                        "",
                        clock.duration(leftMs),
                        "",
                        closes,
                        words.text("projector.nextCloses"),
                        page);
    }
}
