package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.gavel.node.web.view.GuestView;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.relay.AuctionRelay;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.ledger.ResultRow;

/** Plays the desks of an evening, and checks that the bills follow only what people have done. */
final class RandomDesk {
    private static final long AUCTION_MS = 600_000;
    private static final long START_CENTS = 10_00;
    private static final int LATE_PADDLE = 14;

    private final RandomEvening evening;
    private final RandomCorrections lots;

    /** What makes each kind of ledger entry. */
    private final Map<Class<? extends Change>, Runnable> generators = new LinkedHashMap<>();

    private boolean isErased;

    RandomDesk(RandomEvening evening) {
        this.evening = evening;
        lots = new RandomCorrections(evening);
        generators.put(Change.Correction.class, () -> lots.onAnyLot(lots::correct));
        generators.put(Change.Voiding.class, () -> lots.onAnyLot(lots::takeAway));
        generators.put(Change.PaperBid.class, () -> lots.onAnyLot(lots::enterPaper));
        generators.put(Change.Naming.class, () -> importGuest(evening.anyPaddle()));
        generators.put(
                Change.Charge.class, () -> forAGuest("charge", (it, guest) -> it.charge(guest, "Wine", 4_00, "€")));
        generators.put(Change.Payment.class, this::pay);
        generators.put(
                Change.Collection.class,
                () -> evening.unchangedBy("collecting", () -> forAGuest("collect", Changes::collect)));
        generators.put(Change.Exclusion.class, this::exclude);
        generators.put(Change.Cancellation.class, this::cancel);
        generators.put(
                Change.Merge.class,
                () -> forAGuest("merge", (it, guest) -> it.merge(guest, guest(evening.anyPaddle()))));
        generators.put(
                Change.Title.class,
                () -> evening.unchangedBy(
                        "a title",
                        () -> evening.record("title", it -> it.changes().title("Gala"))));
        generators.put(Change.Reversal.class, this::reverse);
    }

    Set<Class<? extends Change>> kinds() {
        return generators.keySet();
    }

    void play() {
        switch (evening.random.nextInt(10)) {
            case 0 -> checkIn();
            case 1, 2, 3, 4 -> generators.get(Change.Correction.class).run();
            case 5, 6 -> generators.get(Change.PaperBid.class).run();
            default -> evening.anyOf(List.copyOf(generators.values())).run();
        }
    }

    private Guest guest(int paddle) {
        return evening.ledger().guest(Integer.toString(paddle));
    }

    private void forAGuest(String what, BiFunction<Changes, Guest, Change> change) {
        int paddle = evening.anyPaddle();
        evening.record(what + " " + paddle, it -> change.apply(it.changes(), guest(paddle)));
    }

    private void pay() {
        if (evening.onceIn(2)) {
            forAGuest("checkout", (it, guest) -> it.pay(guest, PaymentMethod.CASH));
        } else {
            forAGuest("part payment", (it, guest) -> it.pay(guest, PaymentMethod.CASH, 7_00, "€"));
        }
    }

    private String anySale() {
        return evening.anyOf(evening.ledger().sales()).saleId();
    }

    private void exclude() {
        String saleId = anySale();
        evening.unchangedBy("leaving a sale out and taking it back in", () -> {
            if (evening.record("exclude " + saleId, it -> it.changes().exclude(saleId, true))) {
                evening.record("include " + saleId, it -> it.changes().exclude(saleId, false));
            }
        });
    }

    private void cancel() {
        String saleId = anySale();
        if (evening.onceIn(3)) {
            evening.tell("cancel", saleId);
            evening.attempt(() -> evening.house.cancelSale(saleId, "")).ifPresent(after -> assertThat(after.bills())
                    .as("a cancelled sale is on no bill")
                    .allMatch(bill -> bill.purchases().stream()
                            .noneMatch(row -> row.saleId().equals(saleId))));
        }
    }

    private void reverse() {
        int number = evening.random.nextInt(evening.ledger().entries().size() + 1);
        if (evening.record("reverse " + number, it -> it.changes().reverse(number))) {
            lots.onReversal();
        }
    }

    // ---------------------------------------------------------------- what must change no bill

    void checkIn() {
        evening.unchangedBy("a check-in", () -> {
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
        List<String> before = evening.bills();
        evening.tell("import", paddle, name);
        evening.attempt(() -> evening.house.recordAll(
                        evening.ledger().changes().guestList(List.of(new Changes.Listed(paddle, name))), ""))
                .ifPresent(recorded -> evening.entered.add(paddle));
        if (wasErased) {
            assertThat(evening.ledger().bills())
                    .as("a new guest does not inherit the bill of an erased one")
                    .noneMatch(bill -> bill.guest().allNames().contains(name) && bill.totalCents() != 0);
            assertThat(evening.bills()).as("no bill is changed by a new guest").isEqualTo(before);
        }
    }

    void eraseNames() {
        evening.tell("erase-names");
        evening.unchangedBy(
                "an erasure",
                () -> isErased |= evening.attempt(evening.house::eraseNames).isPresent());
    }

    // ---------------------------------------------------------------- single auctions

    private String startAuction() {
        String item = evening.await(evening.house.list()).items().get(0).id();
        return evening.await(
                        evening.house.start(new StartRequest(item, AUCTION_MS, null, START_CENTS, 1L, false, null)))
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
        evening.ledger().rows(id).stream().filter(ResultRow::isSold).forEach(lots::offerToTheNext);
    }

    void holdAuctionsWithoutBids(int count) {
        evening.tell(count, "auctions without bids");
        evening.unchangedBy("further auctions", () -> {
            for (int left = count; left > 0; left--) {
                evening.await(evening.house.say(startAuction(), SaleWord.endEarly()));
            }
        });
    }
}
