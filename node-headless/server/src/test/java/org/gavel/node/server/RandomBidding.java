package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.web.view.GuestView;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.SaleRequest;

/** Plays the bidders and clerks of a sale, and compares each corrected lot with its {@link LotTwin}. */
final class RandomBidding {
    private static final List<String> LOTS = List.of("1", "2", "3");
    private static final String TICKETS = "4";
    private static final long TICKET_CENTS = 3_00;
    private static final long BUY_NOW_CENTS = 400_00;
    private static final long LOT_MS = 3_600_000;
    private static final List<Integer> JOKERS = List.of(47, 48);
    private static final int IN_FLIGHT = 100;

    /** These change what the corrections meet, so they come more often than the other commands. */
    private static final List<SaleAction> FREQUENT = List.of(
            SaleAction.RESTORE,
            SaleAction.RESUME,
            SaleAction.SOLD,
            SaleAction.PASSED,
            SaleAction.CLOSE_LOTS,
            SaleAction.NEXT,
            SaleAction.ACCEPT,
            SaleAction.REOFFER,
            SaleAction.BUY_NOW);
    /** The auctioneer learns of a block or a merge within this time. */
    private static final long SPREAD_MS = 300;

    private final RandomEvening evening;
    private final SaleWay way;
    private final String saleId;
    private final Map<String, SecretMaxima> secrets = new LinkedHashMap<>();
    private final Map<String, LotTwin> twins = new LinkedHashMap<>();
    private AuctionState state;

    RandomBidding(RandomEvening evening, String name) {
        this.evening = evening;
        way = evening.anyOf(List.of(SaleWay.SILENT, SaleWay.SILENT, SaleWay.TIMED, SaleWay.LIVE));
        evening.tell("a sale of the kind", way);
        SaleTerms terms = new SaleTerms(way, LOT_MS, 0, 0, 100, "€", Steps.USUAL);
        saleId = evening.await(evening.house.startSale(SaleRequest.of(name, name, terms)))
                .auctionId();
        findState();
        say(SaleWord.lots(Stream.concat(
                        LOTS.stream().map(this::anyTerms),
                        Stream.of(SaleLot.atFixedPrice(TICKETS, LotTexts.of("Ticket", ""), TICKET_CENTS, 5)))
                .toList()));
        // Some commands are accepted only now.
        play(
                evening.anyOf(List.of(
                        SaleAction.REMOVE, SaleAction.TITLE, SaleAction.CURRENCY, SaleAction.EDIT, SaleAction.CLOSES)),
                LOTS.get(0));
        say(SaleWord.begin());
    }

    private void findState() {
        evening.cluster.await("an auctioneer", () -> evening.cluster.active(saleId) != null, LOT_MS);
        state = evening.cluster
                .group(evening.cluster.active(saleId), saleId)
                .machine()
                .state();
    }

    void restart() {
        evening.restart();
        findState();
        follow(true);
        compare("a restart changes no lot");
    }

    private SaleLot anyTerms(String number) {
        return aLot(number, "Lot")
                .start(evening.anyOf(List.of(10_00L, 10_00L, 40_00L)))
                .increment(evening.anyOf(List.of(5_00L, 5_00L, 2_00L)))
                .reserve(evening.anyOf(List.of(0L, 0L, 50_00L, 80_00L, 300_00L)))
                .buyNow(evening.onceIn(4) ? BUY_NOW_CENTS : 0)
                .build();
    }

    boolean isOver() {
        return state.phase().isOver();
    }

    private LotState lot(String number) {
        return state.lot(number).orElseThrow();
    }

    /** Prefers the first open lot, so that one lot meets many corrections. */
    private String anyLot() {
        return LOTS.stream()
                .filter(number -> lot(number).phase() == LotPhase.OPEN && !evening.onceIn(4))
                .findFirst()
                .orElseGet(() -> evening.anyOf(LOTS));
    }

    void play() {
        String number = anyLot();
        int dice = evening.random.nextInt(100);
        if (dice < 55) {
            bid(number, evening.anyPaddle(), evening.onceIn(2) ? BidKind.BID : BidKind.MAXIMUM);
        } else if (dice < 60) {
            undo(number);
        } else if (dice < 65) {
            undoOf(number, evening.anyPaddle());
        } else if (dice < 71) {
            remove(evening.anyPaddle());
        } else if (dice < 76) {
            mishear(number);
        } else if (dice < 82) {
            changeConditions(number);
        } else {
            play(evening.anyOf(evening.onceIn(2) ? FREQUENT : List.of(SaleAction.values())), number);
        }
        secrets.values().forEach(secret -> secret.check(state));
    }

    /** A switch expression must name every action, so a new one does not compile without its generator. */
    private void play(SaleAction action, String number) {
        int paddle = evening.anyPaddle();
        Runnable generator =
                switch (action) {
                    case BID -> () -> bid(number, paddle, BidKind.BID);
                    case MAXIMUM -> () -> bid(number, paddle, BidKind.MAXIMUM);
                    case UNDO ->
                        evening.onceIn(2) ? () -> undo(number) : saying(SaleWord.undoPurchase(TICKETS, paddle));
                    case REMOVE_BIDS -> () -> remove(paddle);
                    case BUY_NOW ->
                        saying(
                                evening.onceIn(2)
                                        ? SaleWord.buyNow(number, BUY_NOW_CENTS, paddle)
                                        : SaleWord.buyNow(TICKETS, TICKET_CENTS, paddle));
                    case LOTS -> saying(SaleWord.lots(List.of(anyTerms(number))));
                    case EDIT ->
                        saying(SaleWord.edit(anyTerms(number), lot(number).lot()));
                    case REMOVE -> this::addAndRemoveALot;
                    case BEGIN -> saying(SaleWord.begin());
                    case NEXT -> saying(SaleWord.next(""));
                    case CALL -> saying(SaleWord.call());
                    case SOLD -> saying(SaleWord.sold(number));
                    case PASSED -> saying(SaleWord.passed(number));
                    case CLOSE_LOTS -> saying(SaleWord.closeLots(number));
                    case ACCEPT -> saying(SaleWord.accept(evening.anyOf(LOTS)));
                    case WITHDRAW -> saying(SaleWord.withdraw(number, ""));
                    case RESTORE -> saying(SaleWord.restore(evening.anyOf(LOTS)));
                    case REOFFER -> saying(SaleWord.reoffer(evening.anyOf(LOTS), ""));
                    case MOVE_END -> saying(SaleWord.moveEnd(number, 60_000));
                    case CLOSES ->
                        saying(SaleWord.closes(evening.cluster.nodes.get(0).host.wallClockMs() + LOT_MS));
                    case PAUSE -> saying(SaleWord.pause());
                    case RESUME -> saying(SaleWord.resume());
                    case PADDLE -> saying(SaleWord.paddle(paddle, "Paddle " + paddle));
                    case TITLE -> saying(SaleWord.title("Fête"));
                    case CURRENCY -> saying(SaleWord.currency("€"));
                    case CLERK -> saying(SaleWord.clerk());
                    case ADMIT ->
                        saying(SaleWord.admit(
                                evening.anyOf(evening.phones).uid().toString()));
                    case CLOSE_DESK, OPEN_DESK -> saying(SaleWord.closeDesk(), SaleWord.openDesk());
                    case END -> evening.onceIn(4) ? this::finish : saying();
                    case UNKNOWN -> saying(); // No client sends it.
                };
        generator.run();
    }

    private Runnable saying(SaleWord... commands) {
        return () -> Stream.of(commands).forEach(this::say);
    }

    private void addAndRemoveALot() {
        SaleLot extra = anyTerms("5");
        saying(SaleWord.lots(List.of(extra)), SaleWord.remove(extra)).run();
    }

    private Optional<BidResult> say(SaleWord command) {
        evening.tell(command.type(), "lot", command.lot(), "paddle", command.paddle(), command.amountCents());
        command.lots().forEach(lot -> evening.tell("  ", lot.number(), lot.pricing()));
        Optional<BidResult> result =
                evening.attempt(() -> evening.house.say(saleId, command)).filter(BidResult::accepted);
        result.ifPresent(any -> evening.accepted.add(command.action()));
        if (result.isEmpty()) {
            evening.tell("  not accepted");
        } else if (command.bidKind() != null || command.action() == SaleAction.PADDLE) {
            evening.entered.add(command.paddle());
        }
        if (command.action() == SaleAction.CLOSE_LOTS) {
            evening.cluster.run(SPREAD_MS); // The clock now sells or passes the lot.
        }
        follow(command.action() != SaleAction.UNDO);
        return result;
    }

    /** @param mayOfferAfresh false after an undo, which reopens a lot with its commands */
    void follow(boolean mayOfferAfresh) {
        Map<Integer, Integer> bills = state.snapshot().sale().bills();
        for (String number : LOTS) {
            LotState lot = lot(number);
            if (!twins.containsKey(number)
                    || mayOfferAfresh && twins.get(number).isOutdatedBy(lot)) {
                twins.put(number, new LotTwin(lot));
                secrets.put(number, new SecretMaxima(number, state));
            }
            twins.get(number).follow(lot, bills, way);
        }
    }

    /** Returns true if the command was accepted and has placed a bid. */
    private boolean bid(String number, int paddle, BidKind kind) {
        LotState before = lot(number);
        long cents = before.standing().minimumCents()
                + 1_00L * evening.random.nextInt(-5, kind == BidKind.MAXIMUM ? 70 : 20) / 5 * 5;
        SaleWord command = SaleWord.bid(kind, number, Math.max(1, cents), paddle);
        Optional<GuestView> phone =
                evening.phoneOf(paddle).filter(any -> evening.blocked.contains(paddle) || !evening.onceIn(4));
        phone.ifPresent(any -> evening.tell("phone", kind, "lot", number, "paddle", paddle, command.amountCents()));
        boolean isAccepted = phone.map(guest -> evening.bidByPhone(guest, saleId, number, kind, command.amountCents()))
                .orElseGet(() -> say(command).isPresent());
        if (isAccepted) {
            twins.get(number).onBid(command, phone.isEmpty());
        }
        if (isAccepted && kind == BidKind.BID) {
            secrets.get(number).onPlainBid(command.amountCents());
        }
        return lot(number).standing().bids() > before.standing().bids();
    }

    /** On a lot that is not open, an undo takes back the hammer. */
    private void undo(String number) {
        boolean wasOpen = lot(number).phase() == LotPhase.OPEN;
        if (say(SaleWord.undo(number, "")).isPresent() && wasOpen) {
            twins.get(number).forgetLastStep();
        }
        compare("an undo equals the run without that bid");
    }

    private void undoOf(String number, int paddle) {
        if (lot(number).phase() != LotPhase.SOLD) {
            boolean hasBid = twins.get(number).forgetLast(paddle);
            assertThat(say(SaleWord.undoPurchase(number, paddle)).isPresent())
                    .as("a guest's last command can be undone")
                    .isEqualTo(hasBid);
            compare("a guest's undo equals the run without that guest's last command");
        }
    }

    private void remove(int paddle) {
        LOTS.stream().filter(number -> lot(number).phase() != LotPhase.SOLD).forEach(number -> twins.get(number)
                .forget(paddle));
        say(SaleWord.removeBids(paddle, ""));
        compare("a removal equals the run in which that guest never bid");
    }

    /** Enters some bids, perhaps changes the conditions, and undoes as many. */
    private void mishear(String number) {
        List<Integer> paddles = new ArrayList<>();
        for (int left = evening.random.nextInt(1, 7); left > 0; left--) {
            int paddle = evening.onceIn(2) ? evening.anyPaddle() : evening.anyOf(JOKERS);
            boolean hasBid = twins.get(number).hasBidOf(paddle);
            if (bid(number, paddle, hasBid || evening.onceIn(2) ? BidKind.BID : BidKind.MAXIMUM)) {
                paddles.add(paddle);
            }
        }
        if (evening.onceIn(2)) {
            changeConditions(number);
        }
        if (lot(number).phase() == LotPhase.OPEN && lot(number).standing().bids() > 0) {
            for (int paddle : paddles) {
                twins.get(number).forgetLast(paddle);
                say(SaleWord.undo(number, ""));
            }
            compare("k bids and k undos change nothing");
        }
    }

    /** Two jokers bid until the history drops lines, and are removed. */
    void flood() {
        String number = anyLot();
        if (lot(number).phase() != LotPhase.OPEN) {
            return;
        }
        evening.tell("flood on lot", number);
        long firstCents = lot(number).standing().minimumCents();
        IntStream.rangeClosed(0, 2 * BidHistory.LOT_LINES + IN_FLIGHT)
                .forEach(bid -> secrets.get(number).onPlainBid(firstCents + 10_00L * bid));
        for (int first = 0; first <= 2 * BidHistory.LOT_LINES; first += IN_FLIGHT) {
            IntStream.range(first, first + IN_FLIGHT)
                    .mapToObj(bid -> SaleWord.bid(number, firstCents + 10_00L * bid, JOKERS.get(bid % 2)))
                    .map(bid -> evening.house.say(saleId, bid))
                    .toList()
                    .forEach(evening::await);
        }
        twins.values().forEach(twin -> twin.forget(JOKERS.get(0)));
        say(SaleWord.removeBids(JOKERS.get(0), ""));
        remove(JOKERS.get(1));
    }

    private void changeConditions(String number) {
        switch (evening.random.nextInt(3)) {
            case 0 ->
                Stream.of(
                                SaleWord.withdraw(number, ""),
                                SaleWord.lots(List.of(anyTerms(number))),
                                SaleWord.restore(number))
                        .forEach(this::say);
            case 1 -> {
                String from = Integer.toString(evening.anyPaddle());
                String into = Integer.toString(evening.anyPaddle());
                evening.tell("merge", from, "into", into);
                evening.attempt(() -> evening.house.mergeBills(from, into));
                awaitTheRing();
            }
            default -> block(evening.anyOf(evening.phones).paddle());
        }
    }

    /** Blocks a guest, and usually lifts the block again. */
    private void block(int paddle) {
        for (boolean isBlocked : evening.onceIn(3) ? List.of(true) : List.of(true, false)) {
            evening.tell(isBlocked ? "block" : "unblock", paddle);
            evening.await(evening.house.block(paddle, isBlocked));
            awaitTheRing();
            if (isBlocked) {
                evening.blocked.add(paddle);
                twins.values().forEach(twin -> twin.onBlocked(paddle));
            } else {
                evening.blocked.remove(paddle);
            }
        }
    }

    void awaitTheRing() {
        evening.cluster.run(SPREAD_MS);
        follow(true);
    }

    private void compare(String property) {
        for (String number : LOTS) {
            if (lot(number).phase() != LotPhase.SOLD) {
                assertThat(LotTwin.describe(state, number))
                        .as("%s (lot %s)", property, number)
                        .isEqualTo(twins.get(number).play());
            }
        }
    }

    /** Sells what can be sold, and ends the sale. */
    void finish() {
        say(SaleWord.resume());
        while (!isOver()) {
            if (way == SaleWay.LIVE) {
                say(SaleWord.sold("")).or(() -> say(SaleWord.passed("")));
                say(SaleWord.end());
            } else {
                say(SaleWord.closeLots("")).or(() -> say(SaleWord.end()));
            }
        }
    }
}
