package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.EndMaximums;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.sale.Amendments;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Combines undos and removals with other corrections, on a lot that starts at 30 and rises by 5. */
class TakingBidsBackTest {
    private static final SaleWord UNDO = SaleWord.undo("1", "");

    private SaleOnPaper sale = new SaleOnPaper(2, RuleSet.CURRENT);

    private LotState lot() {
        return sale.machine.state().lot("1").orElseThrow();
    }

    private void merge(int one, int other) {
        sale.apply(Uid.NOBODY, new Amendments(Map.of(), Map.of(one, one, other, one)).toBytes());
    }

    private List<String> standingBids() {
        return sale.firstLot().lines().stream()
                .filter(HistoryLine::isStandingBid)
                .map(line -> line.bidder().paddle() + " at " + line.amountCents() / 100)
                .toList();
    }

    private void bidAndRaiseTheReserve() {
        sale.maximum(11, 100);
        sale.bid(12, 40);
        sale.bid(13, 50);
        Stream.of(SaleWord.withdraw("1", ""), SaleWord.lots(List.of(SaleOnPaper.lot(1, 80))), SaleWord.restore("1"))
                .forEach(sale::say);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldReplayEachBidUnderTheReserveOfItsTime(boolean byUndo) throws MalformedException {
        bidAndRaiseTheReserve();
        sale.machine.restore(sale.machine.snapshot());

        sale.say(byUndo ? UNDO : SaleWord.removeBids(13, ""));

        assertThat(standingBids()).containsExactly("11 at 30", "12 at 40", "11 at 45", "11 at 80");
        assertThat(sale.lead()).isEqualTo("11 at 80");
        assertThat(lot().maximumCents()).isEqualTo(100_00);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 10})
    void shouldReplayEachBidUnderTheBillsOfItsTime(int wrongBids) {
        sale.maximum(11, 100);
        sale.maximum(12, 200);
        merge(11, 12);

        IntStream.range(0, wrongBids).forEach(bid -> sale.bid(13 + bid % 2, 300 + 10L * bid));
        IntStream.range(0, wrongBids).forEach(bid -> sale.say(UNDO));

        assertThat(sale.lead()).isEqualTo("12 at 105");
    }

    @Test
    void shouldRemoveBidsFromAWithdrawnLot() {
        sale.bid(11, 40);
        sale.bid(47, 900);

        Stream.of(SaleWord.withdraw("1", ""), SaleWord.removeBids(47, "")).forEach(sale::say);
        assertThat(lot().phase()).isEqualTo(LotPhase.WITHDRAWN);
        Stream.of(SaleWord.restore("1"), SaleWord.closeLots("1")).forEach(sale::say);
        sale.apply(Uid.NOBODY, AuctionCommand.close());

        assertThat(lot().phase()).isEqualTo(LotPhase.SOLD);
        assertThat(sale.lead()).isEqualTo("11 at 40");
    }

    @ParameterizedTest
    @EnumSource(names = {"FORMAT_18", "FORMAT_19"})
    void shouldRemoveBidsFromAPassedLotThatAClerkMayStillAccept(RuleSet rulesOfBids) {
        sale = new SaleOnPaper(2, rulesOfBids);
        sale.say(SaleWord.lots(List.of(SaleOnPaper.lot(1, 1_000))));
        sale.maximum(11, 60);
        sale.bid(47, 900);
        sale.apply(Uid.NOBODY, sale.machine.state().goOnCommand());
        sale.say(SaleWord.closeLots("1"));
        sale.apply(Uid.NOBODY, AuctionCommand.close());

        Stream.of(SaleWord.removeBids(47, ""), SaleWord.accept("1")).forEach(sale::say);

        assertThat(lot().phase()).isEqualTo(LotPhase.SOLD);
        assertThat(sale.lead()).isEqualTo("11 at 60");
    }

    @Test
    void shouldKeepABlockedGuestsMaximumEndedHoweverOftenItWasOutbid() {
        Uid guest = Bidder.inTheRoom("", 11, "").id();
        sale.maximum(11, 100);
        IntStream.range(0, 4).forEach(bid -> sale.bid(47, 200 + 10L * bid));

        assertThat(sale.machine.state().maximumHolders()).containsExactly(guest);
        sale.apply(Uid.NOBODY, new EndMaximums(guest).toBytes());
        assertThat(sale.machine.state().maximumHolders()).isEmpty();
        sale.say(SaleWord.removeBids(47, ""));
        sale.bid(12, 40);

        assertThat(sale.lead()).isEqualTo("12 at 40");
    }

    @Test
    void shouldCountOneBidAfterAFloodIsRemoved() {
        sale.bid(11, 30);
        IntStream.range(0, 4_000).forEach(bid -> sale.bid(47 + bid % 2, 40 + 5L * bid));

        sale.say(SaleWord.removeBids(47, ""));
        assertThat(lot().standing().bids()).isEqualTo(2_001);
        sale.say(SaleWord.removeBids(48, ""));

        assertThat(lot().standing().bids()).isEqualTo(1);
        assertThat(sale.lead()).isEqualTo("11 at 30");
    }

    @Test
    void shouldKeepATieThatAFloodHasPushedOutOfTheHistory() {
        sale.maximum(11, 50);
        sale.bid(12, 50);
        sale.bid(47, 55);
        sale.maximum(11, 100);
        IntStream.range(0, 2_500).forEach(bid -> sale.bid(47, 200 + 5L * bid));

        sale.say(SaleWord.removeBids(47, ""));

        assertThat(standingBids()).containsExactly("11 at 30", "12 at 50", "11 at 50");
    }

    @Test
    void shouldDateARecomputedBidByItsCommand() {
        sale.bid(47, 40);
        sale.maximum(11, 100);
        List<HistoryLine> before = sale.firstLot().lines();

        sale.say(SaleWord.removeBids(47, ""));

        assertThat(sale.firstLot().ranking().get(0).amountCents()).isEqualTo(30_00);
        assertThat(sale.firstLot().ranking().get(0).atMs())
                .isEqualTo(before.get(before.size() - 1).atMs());
    }

    @Test
    void shouldUndoTheCommandOfTheNamedGuestAndNotTheRivals() {
        sale.maximum(11, 52);
        sale.bid(12, 50);
        RemovalPreview preview = sale.machine.state().previewUndo("1", 11);

        Outcome undo = sale.say(SaleWord.undoOf("1", 11, "disputed"));

        assertThat(undo.details().undone().describe(Long::toString)).isEqualTo("the bid of 5200 by paddle 11");
        assertThat(standingBids()).containsExactly("12 at 50");
        assertThat(preview.changes().get(0).after().paddle()).isEqualTo(12);
        assertThat(sale.say(SaleWord.undoOf("1", 11, "")).why().code()).isEqualTo("no-command-to-undo");
    }

    @Test
    void shouldHideAStruckBidThatShowsAMaximumFromRivals() {
        sale.maximum(11, 220);
        sale.bid(47, 900);

        sale.say(SaleWord.removeBids(47, ""));

        assertThat(sale.page("1", 100, false).lines())
                .extracting(HistoryLine::amountCents)
                .contains(900_00L)
                .doesNotContain(220_00L);
        assertThat(sale.firstLot().lines()).extracting(HistoryLine::amountCents).contains(220_00L);
    }

    @Test
    void shouldBringBackABidThatWasNeedlessOnlyWhileThePartnerWasWinning() {
        merge(11, 12);
        sale.bid(11, 30);
        sale.bid(47, 40);
        sale.bid(12, 50);

        sale.say(SaleWord.removeBids(47, ""));
        assertThat(standingBids()).containsExactly("11 at 30");
        sale.say(SaleWord.removeBids(11, ""));

        assertThat(standingBids()).containsExactly("12 at 50");
    }

    /** The expected results are those of version 0.7.0, which are wrong, but have been announced. */
    @ParameterizedTest
    @CsvSource({"undo, 13 at 50", "removal from a withdrawn lot, 11 at 80"})
    void shouldReplayALogOfFormat18ToItsOldResults(String correction, String lead) {
        sale = new SaleOnPaper(1, RuleSet.FORMAT_18);
        bidAndRaiseTheReserve();

        if (correction.equals("undo")) {
            sale.say(UNDO);
        } else {
            Stream.of(SaleWord.withdraw("1", ""), SaleWord.removeBids(11, "")).forEach(sale::say);
        }

        assertThat(sale.lead()).isEqualTo(lead);
    }

    @Test
    void shouldCorrectALotThatHadBidsBeforeTheUpgrade() {
        sale = new SaleOnPaper(1, RuleSet.FORMAT_18);
        sale.bid(11, 30);
        sale.bid(47, 40);
        sale.apply(Uid.NOBODY, sale.machine.state().goOnCommand());
        sale.bid(12, 50);
        sale.bid(13, 60);

        assertThat(sale.say(SaleWord.undoOf("1", 12, "")).accepted()).isFalse();
        Stream.of(SaleWord.undoOf("1", 13, ""), SaleWord.withdraw("1", ""), SaleWord.removeBids(47, ""))
                .forEach(sale::say);

        assertThat(standingBids()).containsExactly("11 at 30", "12 at 50");
        assertThat(lot().phase()).isEqualTo(LotPhase.WITHDRAWN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldHideTheStruckBidOfAMaximumThatWasOneStepAboveARivals(boolean byUndo) {
        sale.maximum(11, 220);
        sale.maximum(47, 900);

        sale.say(byUndo ? UNDO : SaleWord.removeBids(47, ""));

        assertThat(sale.lead()).isEqualTo("11 at 30");
        assertThat(sale.page("1", 100, false).lines()).isNotEmpty().allMatch(line -> line.amountCents() <= 30_00);
        assertThat(sale.firstLot().lines()).anyMatch(line -> line.struck() && line.amountCents() == 225_00);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldSayAtLeastIfARemovalCannotReplayAllCommands(int seed) throws MalformedException {
        SaleOnPaper withoutJoker = new SaleOnPaper(2, RuleSet.CURRENT);
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < 5_000; i++) {
            int paddle = 11 + random.nextInt(6);
            long cents = lot().standing().minimumCents() + 5_00L * random.nextInt(6);
            SaleWord command = SaleWord.bid(random.nextBoolean() ? BidKind.BID : BidKind.MAXIMUM, "1", cents, paddle);
            if (sale.say(command).accepted() && paddle != 16) {
                withoutJoker.say(command);
            }
        }
        assertThat(lot().isCountPartial()).isFalse();

        sale.say(SaleWord.removeBids(16, ""));
        sale.machine.restore(sale.machine.snapshot());

        assertThat(sale.lead()).isEqualTo(withoutJoker.lead());
        assertThat(lot().standing().bids())
                .isBetween(
                        1L,
                        withoutJoker
                                .machine
                                .state()
                                .lot("1")
                                .orElseThrow()
                                .standing()
                                .bids());
        sale.bid(11, 900_000);
        assertThat(LotInfo.of(
                                lot(),
                                11,
                                null,
                                null,
                                sale.machine.state().terms().item().sale(),
                                Uid.NOBODY)
                        .bidsAtLeast())
                .isTrue();
    }
}
