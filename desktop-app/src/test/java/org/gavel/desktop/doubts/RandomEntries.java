package org.gavel.desktop.doubts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.desktop.screens.checkout.CheckoutDriver;
import org.gavel.desktop.screens.sale.clerk.ClerkDriver;
import org.gavel.desktop.screens.sale.results.ResultsDriver;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.client.prompts.Entry;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.money.Money;

/** Makes the entries of an evening, many of which are slips, both as a command and as actions in the app. */
final class RandomEntries {
    /** The guest list has the paddles up to this one. */
    static final int GUESTS = 6;

    private static final List<String> NAMES = List.of("Ada", "Ben", "Cem", "Dora", "Eli", "Fay", "Gus");

    /**
     * One entry.
     *
     * @param inApp makes it in the app, for a user who answers each question
     * @param isSlip true if it must be questioned, whatever the product's rules say
     */
    record Attempt(List<String> command, BiConsumer<AuctionHouse, Predicate<Assessment>> inApp, boolean isSlip) {}

    private final Random random;
    private final Path folder;
    private final AmountNotation notation;

    RandomEntries(Random random, Path folder, AmountNotation notation) {
        this.random = random;
        this.folder = folder;
        this.notation = notation;
    }

    Attempt next(SaleInfo sale, Ledger ledger) {
        while (true) {
            Optional<Attempt> attempt =
                    switch (random.nextInt(10)) {
                        case 0, 1 -> correction(ledger);
                        case 2, 3 -> checkout(ledger);
                        case 4 -> Optional.of(random.nextBoolean() ? guestList(ledger) : reversal(ledger));
                        default -> sale.phase() == SalePhase.FINISHED ? Optional.empty() : clerk(sale);
                    };
            if (attempt.isPresent()) {
                return attempt.get();
            }
        }
    }

    private <T> Optional<T> any(List<T> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    private int paddle() {
        return random.nextInt(8) == 0 ? 70 + random.nextInt(400) : 1 + random.nextInt(GUESTS);
    }

    private Optional<Attempt> clerk(SaleInfo sale) {
        Optional<LotInfo> open =
                any(sale.lots().stream().filter(LotInfo::isOpen).toList());
        if (open.isEmpty()) {
            return Optional.of(line(
                    any(List.of("/next", "/next", "/next", "/undo", "/end")).orElseThrow(), false));
        }
        LotInfo lot = open.get();
        String start = "#" + lot.lot() + " ";
        String close = sale.way() == SaleWay.LIVE ? "/sold" : "/close " + lot.lot();
        if (lot.hasFixedPrice()) {
            return any(List.of(
                            start + paddle() + " buy",
                            start + paddle() + " buy",
                            start + "undo",
                            start + "withdraw",
                            close))
                    .map(typed -> line(typed, false));
        }
        int leader = lot.highBidder().paddle();
        return Optional.of(
                switch (random.nextInt(12)) {
                    case 0 -> line(start + paddle() + " " + Money.format(100 * lot.minimumCents()), true);
                    case 1 ->
                        line(start + paddle() + " " + Money.format(lot.minimumCents() - 1), sale.way() == SaleWay.LIVE);
                    case 2 -> line(start + paddle() + " max " + Money.format(3 * lot.minimumCents()), false);
                    case 3 -> line(start + paddle() + " buy", false);
                    case 4 -> line(leader == 0 ? start + "undo" : start + leader + " undo", leader != 0);
                    case 5 -> line(leader == 0 ? close : "/remove-bids " + leader, leader != 0);
                    case 6, 7, 8 -> line(lot.bids() == 0 ? start + paddle() : close, false);
                    default -> line(start + paddle(), false);
                });
    }

    private static Attempt line(String typed, boolean isSlip) {
        return new Attempt(
                List.of("clerk", Hall.SALE, typed),
                (house, user) -> ClerkDriver.type(house, Hall.SALE, typed, user),
                isSlip);
    }

    private BiConsumer<Entry, Runnable> asking(Predicate<Assessment> user) {
        return (entry, record) -> {
            Assessment assessment = entry.assess(notation);
            if (!assessment.isDoubtful() || user.test(assessment)) {
                record.run();
            }
        };
    }

    private Optional<Attempt> correction(Ledger ledger) {
        return any(ledger.rows().stream().filter(ResultRow::isSold).toList()).map(row -> {
            if (random.nextInt(5) == 0) {
                return new Attempt(
                        List.of("correct", row.address(), "--void"),
                        (house, user) -> new ResultsDriver(house, Hall.SALE, asking(user)).voidSale(row.lot()),
                        row.collected());
            }
            int paddle = random.nextBoolean() ? row.buyer().paddle() : paddle();
            long[] prices = {row.priceCents() + 100, row.priceCents() / 2 + 1, 10 * row.priceCents(), 1};
            long cents = prices[random.nextInt(prices.length)];
            cents = cents == row.priceCents() ? cents + 1 : cents;
            String price = Money.format(cents);
            boolean isMoved = paddle != row.buyer().paddle();
            return new Attempt(
                    isMoved
                            ? List.of("correct", row.address(), "--paddle", "" + paddle, "--price", price)
                            : List.of("correct", row.address(), "--price", price),
                    (house, user) ->
                            new ResultsDriver(house, Hall.SALE, asking(user)).correct(row.lot(), "" + paddle, price),
                    10 * cents <= row.priceCents()
                            || cents >= 10 * row.priceCents()
                            || isMoved
                                    && (row.collected() || ledger.guests(paddle).isEmpty()));
        });
    }

    private Optional<Attempt> checkout(Ledger ledger) {
        return any(ledger.bills()).map(bill -> {
            int paddle = bill.guest().paddle();
            int kind = random.nextInt(4);
            if (kind == 0 && bill.balanceCents() > 0) {
                long cents = random.nextBoolean() ? 10 * bill.balanceCents() : bill.balanceCents() / 2 + 1;
                return new Attempt(
                        List.of("checkout", "" + paddle, "--paid", "cash", "--amount", Money.format(cents)),
                        (house, user) -> new CheckoutDriver(house, asking(user)).pay(paddle, Money.format(cents)),
                        cents > bill.balanceCents());
            }
            return kind == 1
                    ? new Attempt(
                            List.of("checkout", "" + paddle, "--collected"),
                            (house, user) -> new CheckoutDriver(house, asking(user)).collect(paddle),
                            !bill.isPaid() && hasLotsToCollect(bill))
                    : new Attempt(
                            List.of("checkout", "" + paddle, "--paid", "cash"),
                            (house, user) -> new CheckoutDriver(house, asking(user)).settle(paddle),
                            bill.balanceCents() < 0);
        });
    }

    private static boolean hasLotsToCollect(Bill bill) {
        return !bill.purchases().isEmpty() && !bill.isCollected();
    }

    /** The first entry is the guest list, without which no paddle would be known. */
    private Attempt reversal(Ledger ledger) {
        int number = 2 + random.nextInt(ledger.entries().size());
        return new Attempt(
                List.of("ledger", "--reverse", "" + number),
                (house, user) -> new CheckoutDriver(house, asking(user)).reverse(number),
                false);
    }

    /** Returns the import of a guest list whose rows may have shifted. */
    Attempt guestList(Ledger ledger) {
        int shift = random.nextInt(2);
        Path file = folder.resolve("guests.csv");
        try {
            Files.writeString(
                    file,
                    IntStream.range(0, GUESTS)
                            .mapToObj(row -> (row + 1) + "," + NAMES.get(row + shift) + "\n")
                            .collect(Collectors.joining("", "Paddle,Name\n", "")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        boolean movesBill = ledger.bills().stream()
                .map(Bill::guest)
                .anyMatch(guest ->
                        guest.paddle() <= GUESTS && !guest.name().equals(NAMES.get(guest.paddle() - 1 + shift)));
        return new Attempt(
                List.of("guests", "--import", file.toString()),
                (house, user) -> new CheckoutDriver(house, asking(user)).importGuests(file),
                movesBill);
    }
}
