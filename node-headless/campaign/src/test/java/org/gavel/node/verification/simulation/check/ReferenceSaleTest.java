package org.gavel.node.verification.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.gavel.node.server.state.AuctionMachine;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.EndMaximums;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.Recomputed;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.sale.Amendments;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.testing.Attendance;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Feeds the same valid and invalid commands to the production code and the reference model. They must agree on every
 * outcome and on the state after it.
 */
@Tag("ci")
class ReferenceSaleTest {
    private static final int SALES = Integer.getInteger("gavel.sales", TestProfile.size(10, 40));
    private static final int COMMANDS = 250;
    private static final long BUY_NOW_CENTS = 10_000;
    private static final String[] NUMBERS = {"1", "2", "2A", "2a", "3", "7"};

    private final long[] sequences = new long[5];
    private SplittableRandom random;
    private AuctionMachine machine;
    private AuctionState production;
    private AuctionState client;
    private AuctionModel model;
    private long timeMs;

    private boolean onceIn(int times) {
        return random.nextInt(times) == 0;
    }

    /** Returns a lot number, usually that of an open lot. */
    private String lot() {
        List<String> open = production.isSale()
                ? production.snapshot().sale().lots().stream()
                        .filter(lot -> lot.phase() == LotPhase.OPEN)
                        .map(lot -> lot.lot().number())
                        .toList()
                : List.of();
        return onceIn(6)
                ? ""
                : open.isEmpty() || onceIn(6)
                        ? NUMBERS[random.nextInt(NUMBERS.length)]
                        : open.get(random.nextInt(open.size()));
    }

    private SaleWord list() {
        List<SaleLot> lots = new ArrayList<>();
        for (int i = 1 + random.nextInt(4); i > 0; i--) {
            String number = NUMBERS[random.nextInt(NUMBERS.length)];
            lots.add(aLot(number, "Lot")
                    .start(random.nextLong(3_000))
                    .increment(onceIn(3) ? random.nextLong(500) : 0)
                    .reserve(onceIn(3) ? random.nextLong(9_000) : 0)
                    .seller(onceIn(4) ? List.of("Anna", "501", "7").get(random.nextInt(3)) : "")
                    .buyNow(onceIn(2) ? BUY_NOW_CENTS : 0)
                    .build());
        }
        return SaleWord.lots(lots);
    }

    private byte[] command(int who) {
        if (who == 0 && onceIn(4)) {
            List<Uid> holders = production.maximumHolders();
            return new EndMaximums(holders.isEmpty() ? new Uid(2) : holders.get(random.nextInt(holders.size())))
                    .toBytes();
        }
        if (who == 0 && onceIn(6)) {
            return new Amendments(Map.of(), onceIn(4) ? Map.of() : Map.of(2, 2, 7, 2, 501, 2, 502, 2, 503, 3, 3, 3))
                    .toBytes();
        }
        if (who == 0) {
            return onceIn(5) ? AuctionCommand.goOn() : AuctionCommand.close();
        }
        return switch (random.nextInt(40)) {
            case 0, 1 -> list().toBytes();
            case 2, 3 -> SaleWord.begin().toBytes();
            case 4, 5 -> SaleWord.next(lot()).toBytes();
            case 6 ->
                (onceIn(2)
                                ? SaleWord.call()
                                : SaleWord.removeBids(onceIn(4) ? random.nextInt(9) : 501 + random.nextInt(3), ""))
                        .toBytes();
            case 7 -> SaleWord.sold(lot()).toBytes();
            case 8 -> SaleWord.passed(lot()).toBytes();
            case 9, 10 -> SaleWord.undo(lot(), "").toBytes();
            case 11 ->
                SaleWord.undoOf(lot(), onceIn(4) ? random.nextInt(9) : 501 + random.nextInt(3), "")
                        .toBytes();
            case 12 -> (onceIn(2) ? SaleWord.pause() : SaleWord.withdraw(lot(), "")).toBytes();
            case 13, 14 -> (onceIn(12) ? SaleWord.closeLots(lot()) : SaleWord.resume()).toBytes();
            case 15 ->
                SaleWord.paddle(random.nextInt(9), onceIn(3) ? "Anna" : "Hall").toBytes();
            case 16 -> (onceIn(9) ? SaleWord.clerk() : onceIn(9) ? SaleWord.end() : SaleWord.call()).toBytes();
            case 17 -> onceIn(2) ? Attendance.leave() : Attendance.join(onceIn(2) ? "Anna" : "");
            case 18 -> (onceIn(2) ? SaleWord.accept(lot()) : SaleWord.reoffer(lot(), "")).toBytes();
            case 19, 20 ->
                SaleWord.restore(NUMBERS[random.nextInt(NUMBERS.length)]).toBytes();
            case 21 ->
                SaleWord.buyNow(lot(), BUY_NOW_CENTS - (onceIn(4) ? 1 : 0), 0).toBytes();
            case 22, 23, 24, 25 ->
                SaleWord.maximum(lot(), 500 * random.nextLong(1, 24), onceIn(3) ? random.nextInt(9) : 0)
                        .toBytes();
            case 26, 27, 28, 29 -> relayedBid().toBytes();
            case 30, 31, 32, 33 -> bidBelowAsking().toBytes();
            default ->
                SaleWord.bid(lot(), random.nextLong(12_000), onceIn(3) ? random.nextInt(9) : 0)
                        .toBytes();
        };
    }

    private SaleWord bidBelowAsking() {
        String lot = lot();
        long priceCents =
                production.lot(lot).map(one -> one.standing().priceCents()).orElse(0L);
        return SaleWord.bid(lot, priceCents + 10 * random.nextLong(-2, 6), random.nextInt(9))
                .belowAsking();
    }

    /** Returns a guest's bid. There are so few keys that many are repeated or reused. */
    private RelayedBid relayedBid() {
        int guest = random.nextInt(2);
        int key = random.nextInt(16);
        BidKind kind = key == 0 ? BidKind.BUY_NOW : key % 2 == 0 ? BidKind.BID : BidKind.MAXIMUM;
        long cents = key == 0 ? BUY_NOW_CENTS : 700L * key;
        String lot = onceIn(2) ? "1" : lot();
        return new RelayedBid(new Uid(70 + guest), "Guest " + guest, 700 + guest, key, kind, lot, cents, 1);
    }

    @ParameterizedTest
    @EnumSource
    void shouldAgreeWithTheProductionCodeOnRandomCommands(SaleWay way) {
        long sold = 0;
        for (int seed = 1; seed <= SALES; seed++) {
            random = new SplittableRandom(seed);
            sold += play(way);
        }
        assertThat(sold).as("something was sold, too").isGreaterThan(SALES / 5);
    }

    private long play(SaleWay way) {
        machine = new AuctionMachine();
        production = machine.state();
        client = AuctionState.withoutHistory();
        model = new AuctionModel(new GroupKey(7, 12));
        timeMs = 0;
        Arrays.fill(sequences, 0);
        SaleTerms terms = new SaleTerms(
                way,
                1_000 + random.nextLong(60_000),
                random.nextLong(3_000),
                random.nextLong(5_000),
                0,
                "",
                onceIn(2) ? Steps.USUAL : new Steps(List.of(new Steps.Step(500, 70), new Steps.Step(4_000, 900))));
        byte[] open = AuctionCommand.open(new AuctionTerms(
                "evening-1",
                Item.ofSale("evening", "Evening", terms),
                new Uid(1),
                "Clara",
                100_000 + random.nextLong(2_000_000),
                0));
        applyToBoth(1, 0, open);
        for (int index = 2; index <= COMMANDS; index++) {
            timeMs += onceIn(9) ? random.nextLong(40_000) : random.nextLong(500);
            int who = onceIn(6) ? 0 : onceIn(2) ? 1 : 2 + random.nextInt(3);
            applyToBoth(index, who, command(who));
            if (index % 50 == 0) {
                assertThatNoException().isThrownBy(() -> machine.restore(machine.snapshot()));
            }
        }
        for (Uid reader : List.of(Uid.NOBODY, new Uid(2), new Uid(3))) {
            HistoryPage page = production
                    .history()
                    .page(
                            HistoryQuery.of("evening-1", "").limitedTo(HistoryQuery.LIMIT_MAX),
                            reader,
                            false,
                            HistoryPage.Status.RUNNING,
                            0);
            assertThat(model.history().differenceTo(page, reader)).isEmpty();
        }
        return production.snapshot().sale().lots().stream()
                .filter(lot -> lot.phase() == LotPhase.SOLD)
                .count();
    }

    private void applyToBoth(int index, int who, byte[] body) {
        LogEntry entry = LogEntry.create(
                0,
                1,
                index,
                timeMs,
                LogEntry.Kind.COMMAND,
                new Uid(who),
                who == 0 ? 0 : 5,
                who == 0 ? 0 : ++sequences[who],
                1,
                body);
        byte[] outcome = machine.apply(entry);
        assertThat(client.follow(entry, outcome).toJson()).isEqualTo(Recomputed.detachedFrom(outcome));
        assertThat(client.snapshot().toJson()).isEqualTo(production.snapshot().toJson());
        model.apply(new Committed(entry, outcome));
        assertThat(SaleDigest.of(production.snapshot()))
                .as("after " + new String(body, StandardCharsets.UTF_8) + " of " + who)
                .isEqualTo(model.sale().digestAt(index));
    }
}
