package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.gavel.protocol.identity.Uid;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares a ledger that is kept up to date with one that is computed from scratch. */
@Tag("ci")
class UpdatedLedgerTest {
    private static final int SEEDS = Integer.getInteger("gavel.seeds", TestProfile.size(15, 60));
    private static final List<String> SALES = List.of("live", "silent", "tokyo");
    private static final List<String> CURRENCIES = List.of("€", "eur", "¥", "", "CHF");
    private static final List<String> NAMES = List.of("", "", "Anna", "anna", "Ben");

    @Test
    void shouldEqualALedgerFromScratchAfterEveryStep() {
        Set<Class<?>> revised = new HashSet<>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            RandomEvent event = new RandomEvent(new Random(seed));
            Ledger kept = Ledger.EMPTY;
            List<Object> seen = view(kept);
            for (int step = 0; step < 80; step++) {
                Ledger before = kept;
                List<Object> seenBefore = seen;
                event.advance();
                Ledger scratch = Ledger.of(event.evening.sales(), event.entries(), event.checkedIn);
                kept = before.updated(scratch.sales(), scratch.entries(), scratch.checkedIn());

                String where = "seed " + seed + ", step " + step;
                seen = view(kept);
                assertThat(seen).as(where).isEqualTo(view(scratch));
                assertThat(view(before)).as(where).isEqualTo(seenBefore);
                List<Guest> changed = kept.guestsChangedSince(before).orElse(null);
                if (changed != null && kept != before) {
                    kept.entries().stream()
                            .skip(before.entries().size())
                            .forEach(one -> revised.add(one.change().getClass()));
                    Set<Guest> known = new HashSet<>(before.guests());
                    assertThat(changed)
                            .as(where)
                            .containsAll(scratch.guests().stream()
                                    .filter(guest -> !known.contains(guest)
                                            || !scratch.bills(guest).equals(before.bills(guest)))
                                    .toList());
                }
            }
        }
        assertThat(revised)
                .contains(
                        Change.Charge.class,
                        Change.Payment.class,
                        Change.Collection.class,
                        Change.Correction.class,
                        Change.Voiding.class,
                        Change.Naming.class,
                        Change.Reversal.class);
    }

    @Test
    void shouldTouchOnlyOneGuestAtTheCheckout() {
        Evening evening = new Evening().sale("live", "€", 100);
        evening.record(evening.changes().name(1, "Listed"));
        evening.sell("live", "1", 1, "", 10_00)
                .sell("live", "2", 2, "Named", 10_00)
                .sell("live", "3", 3, "", 10_00)
                .sell(new Bidder("live", new Uid(4), 4, "Phone"), "4", 10_00);
        Ledger ledger = evening.ledger();
        for (Guest guest : ledger.guests()) {
            List<Function<Ledger, Change>> steps = List.of(
                    now -> now.changes().charge(guest, "Tea", 2_00, "€"),
                    now -> now.changes().correct("live", "" + guest.paddle(), guest, 12_00L),
                    now -> now.changes().pay(guest, PaymentMethod.CASH),
                    now -> now.changes().reverse(now.entries().size()),
                    now -> now.changes().collect(guest),
                    now -> now.changes().voidSale("live", "" + guest.paddle()),
                    now -> now.changes().rename(guest, "Another name"),
                    now -> now.changes().charge(now.guest("" + guest.paddle()), "Tea", 2_00, "€"));
            for (Function<Ledger, Change> step : steps) {
                Ledger before = ledger;
                ledger = before.updated(
                        before.sales(),
                        evening.record(step.apply(before)).ledger().entries(),
                        List.of());
                assertThat(ledger.guestsChangedSince(before)).contains(ledger.guests(guest.paddle()));
            }
        }
    }

    @Test
    void shouldStartAgainWhenEntriesAreLostOrReplaced() {
        Evening evening = new Evening().sale("live", "€", 0).sell("live", "1", 1, "Anna", 10_00);
        Ledger unpaid = evening.ledger();
        Ledger paid = evening.record(evening.changes().pay(evening.guest("1"), PaymentMethod.CASH))
                .ledger();
        Change charge = unpaid.changes().charge(unpaid.guest("1"), "Tea", 2_00, "€");
        List<LedgerEntry> other = List.of(
                new LedgerEntry(1, new Uid(7), "", 0, "", charge), new LedgerEntry(2, new Uid(7), "", 0, "", charge));

        assertThat(view(paid.updated(paid.sales(), List.of(), List.of()))).isEqualTo(view(unpaid));
        assertThat(view(paid.updated(paid.sales(), other, List.of()))).isEqualTo(view(Ledger.of(paid.sales(), other)));
    }

    /** Returns copies of all that a ledger says. */
    private static List<Object> view(Ledger ledger) {
        return List.of(
                ledger.title(),
                List.copyOf(ledger.entries()),
                List.copyOf(ledger.checkedIn()),
                List.copyOf(ledger.guests()),
                List.copyOf(ledger.rows()),
                List.copyOf(ledger.bills()),
                ledger.guests().stream().map(ledger::bills).toList(),
                ledger.sales().stream()
                        .map(one -> List.copyOf(ledger.rows(one.saleId())))
                        .toList(),
                ledger.guests().stream().map(one -> ledger.guests(one.paddle())).toList(),
                ledger.refundsDue(),
                ledger.currencies(),
                ledger.warnings(),
                ledger.grandTotals(),
                SALES.stream().filter(ledger::isCancelled).toList(),
                IntStream.rangeClosed(1, ledger.entries().size())
                        .filter(ledger::isReversed)
                        .boxed()
                        .toList());
    }

    /** Has few paddles and names, so that guests often merge and split. Its desks may be out of date. */
    private static final class RandomEvent {
        private final Random random;
        private final int paddles;
        private final Evening evening = new Evening();
        private final List<CheckedIn> checkedIn = new ArrayList<>();
        private final List<Hammer> hammers = new ArrayList<>(List.of(Hammer.unsold("live", "0")));

        RandomEvent(Random random) {
            this.random = random;
            paddles = 3 + random.nextInt(20);
            SALES.forEach(sale -> evening.sale(sale, any(CURRENCIES), 100));
            IntStream.range(0, random.nextInt(10)).forEach(lot -> endLot());
            IntStream.range(0, random.nextInt(4)).forEach(guest -> checkIn());
        }

        List<LedgerEntry> entries() {
            return evening.entries();
        }

        /** A reading may bring several entries at once. */
        void advance() {
            do {
                switch (random.nextInt(20)) {
                    case 0, 1 -> endLot();
                    case 2 -> checkIn();
                    case 3 ->
                        checkedIn.replaceAll(one -> random.nextBoolean()
                                ? one
                                : new CheckedIn(one.id(), one.paddle(), any(NAMES), one.blocked()));
                    default -> record(change());
                }
            } while (random.nextInt(4) == 0);
        }

        private void endLot() {
            String sale = any(SALES);
            String lot = "" + random.nextInt(3);
            if (random.nextInt(4) == 0) {
                evening.lot(sale, SaleResult.Lot.notSold(lot, "Lot", "", SaleResult.State.UNSOLD, "passed"));
                hammers.add(Hammer.unsold(sale, lot));
            } else {
                SaleResult.Bid winner = new SaleResult.Bid(stranger(sale), cents());
                SaleResult.Bid second = random.nextBoolean() ? null : new SaleResult.Bid(stranger(sale), 100);
                evening.lot(sale, SaleResult.Lot.sold(lot, "Lot", "", winner, second, hammers.size()));
                hammers.add(
                        new Hammer(sale, lot, hammers.size(), winner.bidder().id(), winner.priceCents()));
            }
        }

        private void checkIn() {
            Bidder bidder = stranger(Bidder.GUEST_LIST);
            checkedIn.removeIf(one -> one.id().equals(bidder.id()));
            checkedIn.add(new CheckedIn(bidder.id(), 1 + random.nextInt(paddles), bidder.name(), random.nextBoolean()));
        }

        private void record(Change change) {
            if (EntryRules.complaint(entries(), change, "").isEmpty()) {
                evening.record(change);
            }
        }

        private Change change() {
            int count = entries().size();
            return switch (random.nextInt(18)) {
                case 0, 1 -> new Change.Charge(bidder(), "Tea", amount(), true);
                case 2, 3 -> new Change.Payment(bidder(), PaymentMethod.CASH, List.of(amount()), count);
                case 4 -> new Change.Payment(bidder(), PaymentMethod.CARD, List.of(amount(), amount()), count);
                case 5 ->
                    new Change.Collection(
                            bidder(),
                            List.of(any(hammers).address(), any(hammers).address()));
                case 6, 7 -> new Change.Correction(any(hammers), bidder(), random.nextBoolean() ? null : cents(), null);
                case 8 -> new Change.Correction(any(hammers), null, cents(), null);
                case 9 -> new Change.Voiding(any(hammers));
                case 10, 11 -> naming();
                case 12 ->
                    random.nextBoolean()
                            ? new Change.Exclusion(any(SALES), random.nextBoolean())
                            : new Change.Title("Evening " + count);
                case 13 -> new Change.Merge(bidder(), bidder());
                case 14 -> random.nextInt(4) == 0 ? new Change.Cancellation(any(SALES)) : naming();
                default -> new Change.Reversal(1 + random.nextInt(count + 1));
            };
        }

        private Change naming() {
            String name = any(List.of("Anna", "anna", "Ben", "Anna (1)"));
            Ledger ledger = evening.ledger();
            if (random.nextBoolean() && !ledger.guests().isEmpty()) {
                return ledger.changes().rename(any(ledger.guests()), name);
            }
            return new Change.Naming(IntStream.rangeClosed(0, random.nextInt(2))
                    .mapToObj(any -> new Change.NewName(bidder(), name))
                    .toList());
        }

        private Bidder bidder() {
            List<Guest> guests = evening.ledger().guests();
            return guests.isEmpty() || random.nextInt(3) == 0
                    ? stranger(random.nextBoolean() ? Bidder.GUEST_LIST : any(SALES))
                    : any(any(guests).bidders());
        }

        /** Returns a bidder whom the ledger may not know, or may know under another name or paddle. */
        private Bidder stranger(String sale) {
            return random.nextInt(3) == 0
                    ? new Bidder(sale, new Uid(1 + random.nextInt(3)), random.nextInt(paddles + 1), any(NAMES))
                    : Bidder.inTheRoom(sale, 1 + random.nextInt(paddles), any(NAMES));
        }

        private Amount amount() {
            return new Amount(cents(), any(CURRENCIES));
        }

        private long cents() {
            return 100L * (1 + random.nextInt(5));
        }

        private <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }
    }
}
