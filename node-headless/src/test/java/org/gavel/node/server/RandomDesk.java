package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.server.WebEvening.SALE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.gavel.node.client.NextBidder;
import org.gavel.node.client.prompts.PaperBids;
import org.gavel.node.web.view.GuestView;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionRelay;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.text.AmountNotation;

/** Plays the desks of an evening, and checks that the bills follow only what people have done. */
final class RandomDesk {
    private static final long AUCTION_MS = 600_000;
    private static final long START_CENTS = 10_00;
    private static final int LATE_PADDLE = 14;

    private final RandomEvening evening;
    /** The paddles that have backed out of each fall of the hammer. */
    private final Map<Object, Set<Integer>> declined = new HashMap<>();
    /** The falls of the hammer that have been corrected in any way. */
    private final Set<Object> corrected = new HashSet<>();

    private int paperPaddle = 100;
    private boolean isErased;

    RandomDesk(RandomEvening evening) {
        this.evening = evening;
    }

    void play() {
        Ledger ledger = evening.ledger();
        List<ResultRow> rows = ledger.rows().stream()
                .filter(row -> row.hammer() != null && !ledger.hasFixedPrice(row))
                .toList();
        int dice = evening.random.nextInt(rows.isEmpty() ? 6 : 13);
        int paddle = evening.anyPaddle();
        switch (dice) {
            case 0, 1 -> checkIn();
            case 2 -> importGuest(paddle);
            case 3 -> record("checkout " + paddle, it -> it.changes().pay(guest(it, paddle), PaymentMethod.CASH));
            case 4 -> record("charge " + paddle, it -> it.changes().charge(guest(it, paddle), "Wine", 4_00, "€"));
            case 5 -> reverse(ledger);
            case 6, 7, 8 -> offerToTheNext(evening.anyOf(rows));
            case 9 -> offerToTheRunnerUpTwice(evening.anyOf(rows));
            case 10 -> outbidOnPaperAndBackOut(evening.anyOf(rows));
            default -> correct(evening.anyOf(rows), paddle);
        }
    }

    private static Guest guest(Ledger ledger, int paddle) {
        return ledger.guest(Integer.toString(paddle));
    }

    private boolean record(String what, Function<Ledger, Change> change) {
        evening.tell(what);
        return evening.attempt(() -> evening.house.record(change.apply(evening.ledger()), ""))
                .isPresent();
    }

    private void reverse(Ledger ledger) {
        int number = evening.random.nextInt(ledger.entries().size() + 1);
        if (record("reverse " + number, it -> it.changes().reverse(number))) {
            declined.clear();
        }
    }

    private void correct(ResultRow row, int paddle) {
        corrected.add(row.hammer());
        declined.remove(row.hammer());
        if (evening.onceIn(4)) {
            record("void " + row.address(), it -> it.changes().voidSale(row.saleId(), row.lot()));
        } else if (record("correct " + row.address() + " to " + paddle, it -> it.changes()
                .correct(row.saleId(), row.lot(), paddle, null, 300_00L))) {
            evening.entered.add(paddle);
        }
    }

    // ---------------------------------------------------------------- second chances

    private ResultRow present(ResultRow row) {
        return evening.ledger().row(row.saleId(), row.lot());
    }

    private boolean sellTo(Optional<NextBidder> next, ResultRow row) {
        corrected.add(row.hammer());
        return next.isPresent()
                && record(
                        "sell " + row.address() + " to " + next.get().label() + " for "
                                + next.get().cents(),
                        it -> next.get().sale(it, row));
    }

    private void offerToTheNext(ResultRow row) {
        Ledger before = evening.ledger();
        ResultRow was = before.unmerged().row(row.saleId(), row.lot());
        if (sellTo(evening.await(NextBidder.find(evening.house, before, row)), row)) {
            Set<Integer> out = declined.computeIfAbsent(row.hammer(), any -> new HashSet<>());
            out.addAll(was.isSold() ? was.buyer().paddles() : List.of());
            checkNewBuyer(row, out);
        }
    }

    private void checkNewBuyer(ResultRow row, Set<Integer> out) {
        Ledger ledger = evening.ledger();
        assertThat(ledger.row(row.saleId(), row.lot()).buyer().paddles())
                .as("a second chance goes to no bill that has backed out")
                .noneMatch(out::contains);
        // A buyer in a single auction may be known only by the phone's ID.
        assertThat(ledger.unmerged().row(row.saleId(), row.lot()).buyer().bidders())
                .as("a second chance goes to no blocked guest")
                .noneMatch(buyer -> evening.phones.stream()
                        .anyMatch(phone -> evening.blocked.contains(phone.paddle())
                                && (phone.paddle() == buyer.paddle()
                                        || phone.uid().equals(buyer.id()))));
    }

    private void offerToTheRunnerUpTwice(ResultRow row) {
        boolean isFirst = !corrected.contains(row.hammer());
        if (sellTo(evening.await(NextBidder.runnerUp(evening.house, evening.ledger(), row)), row)) {
            checkNewBuyer(row, isFirst ? Set.copyOf(row.buyer().paddles()) : Set.of());
            declined.remove(row.hammer());
            unchangedBy("a repeated --runner-up", () -> {
                ResultRow now = present(row);
                sellTo(evening.await(NextBidder.runnerUp(evening.house, evening.ledger(), now)), now);
            });
        }
    }

    private void outbidOnPaperAndBackOut(ResultRow row) {
        Ledger before = evening.ledger();
        if (!row.saleId().equals(SALE)
                || !before.changes().isCorrectable(row)
                || !corrected.add(row.hammer())
                || row.buyer().paddles().stream().anyMatch(evening.blocked::contains)) {
            return;
        }
        int paddle = evening.onceIn(3) ? nextPaddleOfACheckIn() : ++paperPaddle;
        String line = row.lot() + " " + paddle + " " + (row.priceCents() / 100 + 30);
        unchangedBy("a paper bid whose bidder backs out", () -> {
            PaperBids paper =
                    PaperBids.read(line, before, evening.await(evening.house.sale(SALE)), AmountNotation.TERMINAL);
            assertThat(record("paper " + line, it -> paper.changes().get(0))).isTrue();
            evening.entered.add(paddle);
            ResultRow won = present(row);
            sellTo(evening.await(NextBidder.find(evening.house, evening.ledger(), won)), won);
        });
    }

    private int nextPaddleOfACheckIn() {
        return Math.max(
                        evening.entered.stream().reduce(500, Math::max),
                        evening.phones.stream()
                                .mapToInt(GuestView::paddle)
                                .max()
                                .orElse(0))
                + 1;
    }

    // ---------------------------------------------------------------- what must change no bill

    /** Describes each bill that has anything on it, without names. */
    private List<String> bills() {
        return evening.ledger().bills().stream()
                .filter(bill -> bill.totalCents() != 0 || bill.paidCents() != 0)
                .map(bill -> bill.guest().paddles() + " owes " + bill.totalCents() + bill.currency() + ", paid "
                        + bill.paidCents())
                .sorted()
                .toList();
    }

    private void unchangedBy(String what, Runnable action) {
        List<String> before = bills();
        action.run();
        assertThat(bills()).as("no bill is changed by %s", what).isEqualTo(before);
    }

    void checkIn() {
        unchangedBy("a check-in", () -> {
            GuestView guest = evening.checkIn();
            assertThat(evening.entered)
                    .as("nobody gets a paddle for which something was entered before they came")
                    .doesNotContain(guest.paddle());
        });
    }

    /** Before an erasure, a list may name the holder of a paddle. Afterwards, its names are those of new guests. */
    private void importGuest(int paddle) {
        String name = "Listed " + evening.story.size();
        boolean wasErased = isErased
                && evening.ledger().guests(paddle).stream()
                        .noneMatch(guest -> guest.allNames().contains("Listed"));
        List<String> before = bills();
        evening.tell("import", paddle, name);
        evening.attempt(() -> evening.house.recordAll(
                        evening.ledger().changes().guestList(List.of(new Changes.Listed(paddle, name))), ""))
                .ifPresent(recorded -> evening.entered.add(paddle));
        if (wasErased) {
            assertThat(evening.ledger().bills())
                    .as("a new guest does not inherit the bill of an erased one")
                    .noneMatch(bill -> bill.guest().allNames().contains(name) && bill.totalCents() != 0);
            assertThat(bills()).as("no bill is changed by a new guest").isEqualTo(before);
        }
    }

    void eraseNames() {
        evening.tell("erase-names");
        unchangedBy(
                "an erasure",
                () -> isErased |= evening.attempt(evening.house::eraseNames).isPresent());
    }

    // ---------------------------------------------------------------- single auctions

    private String startAuction() {
        String item = evening.await(evening.house.list()).items().get(0).id();
        return evening.await(evening.house.start(new StartRequest(item, AUCTION_MS, null, START_CENTS, 1L, false)))
                .auctionId();
    }

    /** The guests bid from their phones in turn, one of them is blocked afterwards, and the winner backs out. */
    void holdSingleAuction() {
        evening.giveAPhoneTo(LATE_PADDLE); // This guest and the next have bid nowhere else.
        checkIn();
        String id = startAuction();
        List<GuestView> bidders = new ArrayList<>(evening.phones);
        for (int turn = 0; turn < bidders.size(); turn++) {
            evening.tell("phone", bidders.get(turn).paddle(), "bids in", id);
            evening.bidByPhone(bidders.get(turn), id, AuctionRelay.ONLY_LOT, BidKind.BID, START_CENTS + 50_00L * turn);
        }
        evening.await(evening.house.say(id, SaleWord.endEarly()));
        int paddle = evening.anyOf(bidders).paddle();
        evening.tell("block", paddle);
        evening.await(evening.house.block(paddle, true));
        evening.blocked.add(paddle);
        evening.cluster.run(1_000);
        evening.ledger().rows(id).stream().filter(ResultRow::isSold).forEach(this::offerToTheNext);
    }

    void holdAuctionsWithoutBids(int count) {
        evening.tell(count, "auctions without bids");
        unchangedBy("further auctions", () -> {
            for (int left = count; left > 0; left--) {
                evening.await(evening.house.say(startAuction(), SaleWord.endEarly()));
            }
        });
    }
}
