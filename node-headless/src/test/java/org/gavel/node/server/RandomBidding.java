package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.server.WebEvening.SALE;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.web.view.GuestView;
import org.gavel.protocol.auction.AuctionState;
import org.gavel.protocol.auction.BidHistory;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.Undone;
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
    /** The auctioneer learns of a block or a merge within this time. */
    private static final long SPREAD_MS = 300;

    private final RandomEvening evening;
    private final SaleWay way;
    private final AuctionState state;
    private final Map<String, LotTwin> twins = new LinkedHashMap<>();

    RandomBidding(RandomEvening evening) {
        this.evening = evening;
        way = evening.anyOf(List.of(SaleWay.SILENT, SaleWay.SILENT, SaleWay.TIMED, SaleWay.LIVE));
        evening.tell("a sale of the kind", way);
        evening.await(evening.house.startSale(
                SaleRequest.of("fair", "Fair", new SaleTerms(way, LOT_MS, 0, 0, 100, "€", Steps.USUAL))));
        state = evening.cluster
                .group(evening.cluster.active(SALE), SALE)
                .machine()
                .state();
        say(SaleWord.lots(Stream.concat(
                        LOTS.stream().map(this::anyTerms),
                        Stream.of(SaleLot.atFixedPrice(TICKETS, LotTexts.of("Ticket", ""), TICKET_CENTS, 5)))
                .toList()));
        say(SaleWord.begin());
    }

    private SaleLot anyTerms(String number) {
        return new SaleLot(
                number,
                "Lot",
                "",
                evening.anyOf(List.of(10_00L, 10_00L, 40_00L)),
                evening.anyOf(List.of(5_00L, 5_00L, 2_00L)),
                evening.anyOf(List.of(0L, 0L, 50_00L, 80_00L, 300_00L)),
                "",
                "",
                evening.onceIn(4) ? BUY_NOW_CENTS : 0);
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
        } else if (dice < 85) {
            changeConditions(number);
        } else {
            say(anyOtherCommand(number));
        }
    }

    private SaleWord anyOtherCommand(String number) {
        int paddle = evening.anyPaddle();
        return evening.anyOf(List.of(
                SaleWord.withdraw(number, ""),
                SaleWord.restore(evening.anyOf(LOTS)),
                SaleWord.restore(evening.anyOf(LOTS)),
                SaleWord.lots(List.of(anyTerms(number))),
                SaleWord.edit(anyTerms(number), lot(number).lot()),
                way == SaleWay.LIVE ? SaleWord.sold(number) : SaleWord.closeLots(number),
                way == SaleWay.LIVE ? SaleWord.passed(number) : SaleWord.closeLots(number),
                SaleWord.next(""),
                SaleWord.accept(evening.anyOf(LOTS)),
                SaleWord.reoffer(evening.anyOf(LOTS), ""),
                SaleWord.buyNow(number, BUY_NOW_CENTS, paddle),
                SaleWord.buyNow(TICKETS, TICKET_CENTS, paddle),
                SaleWord.undoPurchase(TICKETS, paddle),
                SaleWord.paddle(paddle, "Paddle " + paddle),
                evening.anyOf(List.of(SaleWord.call(), SaleWord.moveEnd(number, 60_000), SaleWord.title("Fête"))),
                evening.onceIn(4) ? SaleWord.pause() : SaleWord.resume()));
    }

    private Optional<BidResult> say(SaleWord command) {
        evening.tell(command.type(), "lot", command.lot(), "paddle", command.paddle(), command.amountCents());
        command.lots().forEach(lot -> evening.tell("  ", lot.number(), lot.pricing()));
        Optional<BidResult> result =
                evening.attempt(() -> evening.house.say(SALE, command)).filter(BidResult::accepted);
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
        Set<Long> known = commandsOf(number, paddle);
        Optional<GuestView> phone = evening.phoneOf(paddle);
        if (phone.isPresent() && (evening.blocked.contains(paddle) || !evening.onceIn(4))) {
            evening.tell("phone", kind, "lot", number, "paddle", paddle, command.amountCents());
            evening.bidByPhone(phone.get(), SALE, number, kind, command.amountCents());
        } else {
            say(command);
        }
        commandsOf(number, paddle).stream().filter(seq -> !known.contains(seq)).forEach(seq -> twins.get(number)
                .onBid(command, seq));
        return lot(number).standing().bids() > before.standing().bids();
    }

    /** Returns the places of a paddle's commands that the history does not show as taken back. */
    private Set<Long> commandsOf(String number, int paddle) {
        return state.history().lines().stream()
                .filter(line -> line.lot().equals(number) && line.bidder().paddle() == paddle)
                .filter(line -> line.kind() == HistoryLine.Kind.MAXIMUM
                        || line.kind() == HistoryLine.Kind.BID && line.source() != HistoryLine.Source.MAXIMUM)
                .filter(line -> !line.struck() || line.reason().code().equals("no-longer-valid"))
                .map(HistoryLine::seq)
                .collect(Collectors.toSet());
    }

    /** The lot must be as if the guest whom the undo names had never sent what it strikes. */
    private void undo(String number) {
        say(SaleWord.undo(number, ""))
                .flatMap(result -> result.outcome().undone())
                .filter(undone -> undone.kind() == Undone.Kind.BID || undone.kind() == Undone.Kind.MAXIMUM)
                .ifPresent(undone -> {
                    Set<Long> left = commandsOf(number, undone.paddle());
                    twins.get(number).forget(undone.paddle(), seq -> !left.contains(seq));
                });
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
                .forget(paddle, any -> true));
        say(SaleWord.removeBids(paddle, ""));
        compare("a removal equals the run in which that guest never bid");
    }

    /** Enters some bids, perhaps changes the conditions, and undoes as many. */
    private void mishear(String number) {
        List<Integer> paddles = new ArrayList<>();
        for (int left = evening.random.nextInt(1, 7); left > 0; left--) {
            int paddle = evening.onceIn(2) ? evening.anyPaddle() : evening.anyOf(JOKERS);
            boolean hasBid = !commandsOf(number, paddle).isEmpty();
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
        for (int first = 0; first <= 2 * BidHistory.LOT_LINES; first += IN_FLIGHT) {
            IntStream.range(first, first + IN_FLIGHT)
                    .mapToObj(bid -> SaleWord.bid(number, firstCents + 10_00L * bid, JOKERS.get(bid % 2)))
                    .map(bid -> evening.house.say(SALE, bid))
                    .toList()
                    .forEach(evening::await);
        }
        twins.values().forEach(twin -> twin.forget(JOKERS.get(0), any -> true));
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
