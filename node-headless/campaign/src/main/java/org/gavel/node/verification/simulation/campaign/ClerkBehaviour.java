package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;

/**
 * Generates an organiser's sale request and a clerk's next command. Most commands advance the sale normally. Some undo
 * a mistake, add a late lot, pause the sale or come at the wrong time.
 */
final class ClerkBehaviour {
    private static final long DURATION_MS = 600_000;
    private static final long SHORT_DURATION_MS = 25_000;
    private static final long RESERVE_CENTS = 15_00;
    private static final int PADDLES = 4;
    private static final int DESCRIPTION_WORDS_MAX = 500;
    private static final Steps TABLE = new Steps(List.of(new Steps.Step(0, 1_00), new Steps.Step(20_00, 5_00)));

    private final SplittableRandom random;
    /** The rest of a sequence of commands, which the clerk sends one after the other. */
    private final Deque<SaleWord> planned = new ArrayDeque<>();

    private int lots;

    ClerkBehaviour(SplittableRandom random) {
        this.random = random;
    }

    private boolean onceIn(int times) {
        return random.nextInt(times) == 0;
    }

    SaleRequest request(String name) {
        SaleWay way = SaleWay.values()[random.nextInt(3)];
        long eachMs = 3_000 + random.nextLong(way == SaleWay.SILENT ? 20_000 : 6_000);
        SaleTerms terms = new SaleTerms(
                way,
                eachMs,
                random.nextLong(2_000),
                onceIn(2) ? 0 : 1_000 + random.nextLong(2_000),
                random.nextInt(200),
                "",
                onceIn(2) ? Steps.USUAL : TABLE);
        return new SaleRequest(name, "An evening", terms, onceIn(6) ? SHORT_DURATION_MS : DURATION_MS, "");
    }

    SaleWord next(SaleInfo sale) {
        if (sale.phase() == SalePhase.PREPARED) {
            return sale.lots().isEmpty() ? list() : onceIn(8) ? randomCommand(sale) : SaleWord.begin();
        }
        if (planned.isEmpty() && sale.takesMaximums() && onceIn(12)) {
            plan(sale);
        }
        if (!planned.isEmpty()) {
            return planned.poll();
        }
        if (sale.phase() == SalePhase.PAUSED) {
            return onceIn(3) ? randomCommand(sale) : SaleWord.resume();
        }
        return onceIn(4) ? randomCommand(sale) : sale.way() == SaleWay.LIVE ? live(sale) : null;
    }

    /** Plans commands that matter only in combination, and that single random commands would rarely produce. */
    private void plan(SaleInfo sale) {
        String lot = lotIn(sale, LotPhase.OPEN);
        int paddle = 1 + random.nextInt(PADDLES);
        long cents = Math.max(
                RESERVE_CENTS - 5_00, sale.lot(lot) == null ? 0 : sale.lot(lot).minimumCents());
        SaleWord maximum = SaleWord.maximum(lot, cents, paddle).withNote("clerk's maximum " + random.nextLong());
        SaleWord changed = SaleWord.maximum(lot, cents + random.nextLong(-1_00, 4_00), paddle)
                .withNote("clerk's maximum " + random.nextLong());
        planned.addAll(
                switch (random.nextInt(4)) {
                    case 0 ->
                        List.of(SaleWord.closeLots(""), SaleWord.pause(), SaleWord.undo(lot, ""), SaleWord.resume());
                    case 1 -> List.of(maximum, changed, SaleWord.undo(lot, ""));
                    case 2 -> List.of(maximum, SaleWord.accept(lot, onceIn(2) ? 0 : cents));
                    default -> List.of(maximum, SaleWord.closeLots(lot), SaleWord.accept(lot));
                });
    }

    /** Returns true if the next command follows at once, so that it reaches lots that are still closing. */
    boolean isInAHurry() {
        return !planned.isEmpty();
    }

    private SaleWord live(SaleInfo sale) {
        LotInfo front = sale.inFront();
        if (front == null || !front.isOpen()) {
            return sale.lots().stream().anyMatch(lot -> lot.phase() == LotPhase.WAITING)
                    ? SaleWord.next("")
                    : SaleWord.end();
        }
        return front.timing().calls() < 2
                ? onceIn(2) ? SaleWord.call() : null
                : front.bids() > 0 && !Boolean.FALSE.equals(front.reserveMet())
                        ? SaleWord.sold("")
                        : SaleWord.passed("");
    }

    /**
     * Lists lots. Sometimes it sends a large catalogue, so that the list and every snapshot take hundreds of datagrams.
     */
    private SaleWord list() {
        boolean large = onceIn(8);
        List<SaleLot> list = new ArrayList<>();
        for (int i = large ? 40 + random.nextInt(80) : 2 + random.nextInt(5); i > 0; i--) {
            list.add(
                    lot(Integer.toString(++lots), large ? "words ".repeat(random.nextInt(DESCRIPTION_WORDS_MAX)) : ""));
        }
        return SaleWord.lots(list);
    }

    private SaleLot lot(String number, String description) {
        long startPriceCents = random.nextLong(30) * 50;
        long incrementCents = onceIn(4) ? 2_50 : 0;
        long reserveCents = onceIn(3) ? RESERVE_CENTS : 0;
        LotTexts texts = LotTexts.of("Lot " + number, description)
                .with(LotField.SELLER, onceIn(5) ? "bidder-1" : onceIn(9) ? "2" : "");
        return SaleLot.takingBids(number, texts, startPriceCents, incrementCents, reserveCents, 0);
    }

    /** Returns the number of a random lot, or sometimes an empty string for the current lot. */
    private String randomLot(SaleInfo sale) {
        return sale.lots().isEmpty() || onceIn(3)
                ? ""
                : sale.lots().get(random.nextInt(sale.lots().size())).lot();
    }

    /** Returns the number of the first lot in this state, or of any lot if there is none. */
    private String lotIn(SaleInfo sale, LotPhase phase) {
        return sale.lots().stream()
                .filter(lot -> lot.phase() == phase)
                .map(LotInfo::lot)
                .findFirst()
                .orElseGet(() -> randomLot(sale));
    }

    private SaleWord deskCommand(SaleInfo sale) {
        if (sale.bidders().isEmpty() || onceIn(2)) {
            return sale.desk().closed() ? SaleWord.openDesk() : SaleWord.closeDesk();
        }
        return SaleWord.admit(
                sale.bidders().get(random.nextInt(sale.bidders().size())).uid());
    }

    private SaleWord randomCommand(SaleInfo sale) {
        String lot = randomLot(sale);
        return switch (random.nextInt(22)) {
            case 0 -> SaleWord.pause();
            case 1, 2, 3 ->
                random.nextInt(6) == 0
                        ? SaleWord.removeBids(1 + random.nextInt(PADDLES), "a joker")
                        : SaleWord.undo(lot, "a slip");
            case 4 -> SaleWord.withdraw(lot, "broken");
            case 5 -> SaleWord.lots(List.of(lot(lot.isEmpty() ? "1" : lot, ""), lot(Integer.toString(++lots), "")));
            case 6 -> SaleWord.paddle(1 + random.nextInt(PADDLES), "Hall " + random.nextInt(9));
            case 7 -> SaleWord.sold(lot);
            case 8 -> SaleWord.passed(lot);
            case 9 -> SaleWord.next(lot);
            case 10 -> SaleWord.resume();
            case 11 -> SaleWord.accept(lot);
            case 12 -> SaleWord.reoffer(lotIn(sale, LotPhase.SOLD), "the winner left");
            case 13, 14 -> SaleWord.restore(lotIn(sale, LotPhase.WITHDRAWN));
            case 15, 16 -> SaleWord.moveEnd(lot, random.nextLong(-6_000, 6_000));
            case 17 -> SaleWord.closeLots(lot);
            case 18 -> deskCommand(sale);
            default ->
                SaleWord.bid(
                        "",
                        Math.max(1, sale.inFront() == null ? 1 : sale.inFront().minimumCents()),
                        1 + random.nextInt(PADDLES));
        };
    }
}
