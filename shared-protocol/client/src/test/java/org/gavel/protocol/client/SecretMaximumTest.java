package org.gavel.protocol.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.session.SecretAmounts;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays each random evening twice, with two different maxima that no rival reaches. Everything that a clerk is shown
 * must be equal in both, also when lots end or are withdrawn and when bids are undone.
 */
class SecretMaximumTest {
    private static final Uid CLERK = new Uid(1);
    private static final Uid ANNA = new Uid(2);
    private static final long BUY_NOW_CENTS = 9_000_00;
    private static final List<String> CLERK_COMMANDS =
            List.of("undo", "undo", "withdraw", "restore", "restore", "accept", "reoffer", "close-lots");

    @ParameterizedTest
    @ValueSource(strings = {"single", "TIMED", "SILENT"})
    void shouldShowNothingThatDependsOnAnUnbeatenMaximum(String way) {
        for (int seed = 0; seed < 15; seed++) {
            assertThat(shown(way, seed, 777_77)).as("seed %d", seed).isEqualTo(shown(way, seed, 888_88));
        }
    }

    private static List<String> shown(String way, int seed, long secretCents) {
        Random random = new Random(seed);
        AuctionState state = open(way);
        List<String> shown = new ArrayList<>();
        for (int step = 1; !state.phase().isOver(); step++) {
            String lot = Integer.toString(1 + random.nextInt(3));
            Uid sender = CLERK;
            byte[] body;
            switch (step > 60 ? 0 : random.nextInt(6)) {
                case 0 -> {
                    sender = Uid.NOBODY;
                    body = AuctionCommand.close();
                }
                case 1 ->
                    body = new RelayedBid(ANNA, "Anna", 900, step, BidKind.MAXIMUM, lot, secretCents, 1).toBytes();
                case 2, 3 -> {
                    sender = new Uid(3 + random.nextInt(2));
                    BidKind kind = BidKind.values()[random.nextInt(BidKind.values().length)];
                    long cents = kind == BidKind.BUY_NOW ? BUY_NOW_CENTS : 10_00 + random.nextInt(step) * 1_00L;
                    body = SaleWord.bid(kind, lot, cents, 0).toBytes();
                }
                default -> {
                    String type = CLERK_COMMANDS.get(random.nextInt(CLERK_COMMANDS.size()));
                    // Accepting lot 3 would sell it at the maximum, which is then its price.
                    lot = type.equals("accept") && lot.equals("3") ? "2" : lot;
                    body = new SaleWord(type, lot, 0, 0, "", List.of(), 0, 1, 0, 0, "", false).toBytes();
                }
            }
            byte[] outcome = state.apply(step * 1_000L, new CommandId(sender, 1, step), body)
                    .toJson();
            shown.add(new String(outcome, UTF_8));
            shown.add(
                    SecretAmounts.inSnapshot(ReportedOutcome.of(state.snapshot().toJson()), CLERK)
                            .json());
        }
        shown.add(SecretAmounts.inResult(ReportedOutcome.of(state.resultJson()), CLERK)
                .json());
        return shown;
    }

    private static AuctionState open(String way) {
        Item item = way.equals("single")
                ? Item.of("lamp", "Lamp", null, 10_00, 1_00, 30_00L)
                : Item.ofSale("fair", "Fair", new SaleTerms(SaleWay.valueOf(way), 40_000, 0, 0, 0, "", Steps.USUAL));
        AuctionState state = new AuctionState();
        AuctionTerms terms = new AuctionTerms(item.id() + "-1", item, CLERK, "Clara", 100_000, 0);
        state.apply(0, new CommandId(Uid.NOBODY, 0, 0), AuctionCommand.open(terms));
        // Lot 1 has no reserve, lot 2 a low one, and lot 3 one that no maximum reaches.
        long[] reserves = {0, 30_00, 5_000_00};
        List<SaleLot> lots = IntStream.range(0, reserves.length)
                .mapToObj(i -> aLot("" + (i + 1), "Thing")
                        .start(10_00)
                        .increment(1_00)
                        .reserve(reserves[i])
                        .buyNow(BUY_NOW_CENTS)
                        .build())
                .toList();
        state.apply(0, new CommandId(CLERK, 2, 1), SaleWord.lots(lots).toBytes());
        state.apply(0, new CommandId(CLERK, 2, 2), SaleWord.begin().toBytes());
        return state;
    }
}
