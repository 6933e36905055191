package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.gavel.node.server.DeskModel.Ticket;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mixes sales and repairs at the desk on a simulated cluster, and compares all bills and the stock with a model. */
@Tag("ci")
class DeskPropertyTest {
    private static final String SALE = "evening-1";
    private static final int STEPS = 120;
    private static final List<SaleLot> LOTS = List.of(
            SaleLot.atFixedPrice("1", LotTexts.of("Seat", null), 40_00, 6),
            SaleLot.atFixedPrice("2", LotTexts.of("Ticket", null), 3_00, 0));

    private final DeskModel model = new DeskModel();
    private SimulatedCluster cluster;
    private AuctionClient clerk;
    private Random random;
    private Ledger ledger;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("gavel.seeds", TestProfile.size(4, 100)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldAgreeWithTheModelAfterEveryStep(long seed) {
        begin(seed);
        for (int step = 0; step < STEPS; step++) {
            act(LOTS.get(random.nextInt(LOTS.size())), paddle());
            compare("step " + step);
        }
        assertThat(model.reversed).isNotEmpty();
    }

    private void begin(long seed) {
        random = new Random(seed);
        cluster = new SimulatedCluster(seed);
        clerk = cluster.bidder("clara").client;
        cluster.start(5).settle();
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 100, "EUR", Steps.USUAL);
        await(clerk.startSale(SaleRequest.of("evening", "Evening", terms)));
        await(clerk.say(SALE, SaleWord.lots(LOTS)));
        await(clerk.say(SALE, SaleWord.begin()));
        List<Changes.Listed> guests = IntStream.rangeClosed(1, DeskModel.PADDLES)
                .mapToObj(paddle -> new Changes.Listed(paddle, "Guest " + (char) ('A' + paddle)))
                .toList();
        record(await(clerk.ledger()).changes().guestList(guests).get(0), new DeskModel.Note());
    }

    private <T> T await(CompletableFuture<T> answer) {
        cluster.await("an answer", answer::isDone, 30_000);
        return answer.join();
    }

    private int paddle() {
        return 1 + random.nextInt(DeskModel.PADDLES);
    }

    private Guest person(int paddle) {
        return ledger.person(Integer.toString(paddle));
    }

    private void record(Change change, DeskModel.Entry meaning) {
        ledger = await(clerk.record(change, ""));
        model.entries.add(meaning);
    }

    private void act(SaleLot lot, int paddle) {
        switch (random.nextInt(14)) {
            case 0, 1, 2 -> buy(lot, paddle, 1 + random.nextInt(3));
            case 3 -> undo(lot.number(), paddle);
            case 4 -> undo(lot.number(), 0);
            case 5, 6 -> transfer(paddle);
            case 7 -> transfer(0);
            case 8 -> merge(paddle, paddle());
            case 9 ->
                record(
                        ledger.changes().charge(person(paddle), "Raffle", 1_50, "EUR"),
                        new DeskModel.Posting(paddle, 1_50));
            case 10 -> settle(paddle);
            case 11 -> cancelOrRestore();
            default -> reverse(random.nextInt(model.entries.size()));
        }
    }

    private void buy(SaleLot lot, int paddle, int count) {
        boolean fits = lot.quantity() == 0 || model.held(lot.number(), 0).size() + count <= lot.quantity();
        SaleWord purchase =
                SaleWord.buyNow(lot.number(), lot.fixedPriceCents(), paddle).times(count);
        assertThat(await(clerk.say(SALE, purchase)).accepted()).isEqualTo(fits);
        for (int i = 0; fits && i < count; i++) {
            model.sell(lot.number(), paddle, lot.fixedPriceCents());
        }
    }

    private void undo(String lot, int paddle) {
        List<Ticket> held = model.held(lot, paddle);
        assertThat(await(clerk.say(SALE, SaleWord.undoPurchase(lot, paddle))).accepted())
                .isEqualTo(!held.isEmpty());
        if (!held.isEmpty()) {
            model.tickets.remove(held.get(held.size() - 1));
        }
    }

    /** Gives a ticket to a paddle, or voids it for 0. */
    private void transfer(int paddle) {
        Ticket ticket = model.tickets.isEmpty() ? null : model.tickets.get(random.nextInt(model.tickets.size()));
        if (ticket != null && model.holder(ticket) != paddle) {
            record(
                    paddle == 0
                            ? ledger.changes().voidSale(SALE, ticket.number())
                            : ledger.changes().correct(SALE, ticket.number(), paddle, null, null),
                    new DeskModel.Transfer(ticket.number(), paddle));
        }
    }

    private void merge(int from, int into) {
        if (!model.billOf(from).contains(into)) {
            record(ledger.changes().merge(person(from), person(into)), new DeskModel.Merge(from, into));
        }
    }

    private void settle(int paddle) {
        if (model.dueCents(paddle) != 0) {
            record(
                    ledger.changes().pay(person(paddle), PaymentMethod.CASH),
                    new DeskModel.Posting(paddle, -model.dueCents(paddle)));
        }
    }

    private void cancelOrRestore() {
        if (model.isCancelled()) {
            reverse(model.entries.lastIndexOf(new DeskModel.Cancellation()));
        } else if (random.nextInt(3) == 0) {
            record(ledger.changes().cancel(SALE), new DeskModel.Cancellation());
        }
    }

    private void reverse(int position) {
        if (!(model.entries.get(position) instanceof DeskModel.Note) && model.reversed.add(position)) {
            record(ledger.changes().reverse(position + 1), new DeskModel.Note());
        }
    }

    private void compare(String when) {
        ledger = await(clerk.ledger());
        for (int paddle = 1; paddle <= DeskModel.PADDLES; paddle++) {
            Guest guest = ledger.guest(paddle, null);
            assertThat(guest.paddles()).as(when).hasSameElementsAs(model.billOf(paddle));
            assertThat(ledger.bills(guest).stream()
                            .mapToLong(Bill::balanceCents)
                            .sum())
                    .as("the bill of %d at %s", paddle, when)
                    .isEqualTo(model.dueCents(paddle));
        }
        SaleInfo sale = await(clerk.sale(SALE));
        for (SaleLot lot : LOTS) {
            assertThat(sale.lot(lot.number()).fixedPrice().purchases())
                    .as(when)
                    .extracting(one -> one.lot() + " " + one.paddle())
                    .isEqualTo(model.held(lot.number(), 0).stream()
                            .map(one -> one.number() + " " + model.holder(one))
                            .toList());
        }
    }
}
