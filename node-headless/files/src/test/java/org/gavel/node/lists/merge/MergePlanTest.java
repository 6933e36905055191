package org.gavel.node.lists.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.LotInfoBuilder.aLotInfo;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.node.lists.Lot;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.Reading;
import org.gavel.node.lists.merge.LotChange.Kind;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.wire.Worded;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans merges in which a bid could end up on a different thing. */
class MergePlanTest {
    private static LotInfo lot(String number, String title, String seller, String state, int bids) {
        return aLotInfo(number, LotTexts.of(title, null).with(LotField.SELLER, seller))
                .phase(Worded.of(LotPhase.class, state))
                .priceCents(500)
                .bids(bids)
                .build();
    }

    private static Lot row(String number, String title, String seller) {
        return new Lot(
                number,
                LotTexts.of(title, null).with(LotField.SELLER, seller),
                500L,
                null,
                null,
                2,
                null,
                null,
                null,
                null);
    }

    private static MergePlan plan(Lot row, LotInfo... lots) {
        SaleInfo sale = aSale("sale-1", "Sale")
                .way(SaleWay.SILENT)
                .seq(1)
                .lots(List.of(lots))
                .build();
        return MergePlan.of(
                sale,
                new LotList(List.of(row), List.of(), Reading.NONE, "", Map.of(), Optional.empty()),
                Money::format);
    }

    @ParameterizedTest
    @CsvSource({
        "Bicycle, Jar of jam, MOVES_BID",
        "Bicycle, Bicycle helmet, MOVES_BID",
        "Voucher A, Voucher B, MOVES_BID",
        "Voucher 100000, Voucher 10000, MOVES_BID",
        "Horse, House, MOVES_BID",
        "Bicylce, Bicycle, CHANGE",
        "Bicyle, Bicycle, CHANGE",
        "childs  bike, Child's bike!, CHANGE",
        "Bicycle, Bicycle, KEEP"
    })
    void shouldTellATypingErrorFromADifferentThing(String before, String after, Kind kind) {
        MergePlan plan = plan(row("1", after, null), lot("1", before, null, "open", 1));

        assertThat(plan.changes().get(0).kind()).isEqualTo(kind);
        assertThat(plan.entry().assess(AmountNotation.TERMINAL).isDoubtful()).isEqualTo(kind == Kind.MOVES_BID);
    }

    @Test
    void shouldWarnOfAnotherSellerAndLeaveASoldLotAlone() {
        assertThat(plan(row("1", "Voucher", "Bakery"), lot("1", "Voucher", "Cinema", "open", 1))
                        .entry()
                        .assess(AmountNotation.TERMINAL)
                        .doubts())
                .singleElement()
                .satisfies(doubt -> assertThat(doubt.sentence()).contains("Bakery"));
        assertThat(plan(row("1", "Jam", null), lot("1", "Bicycle", null, "sold", 1))
                        .lines())
                .contains("keep lot 1 Bicycle: it is sold");
    }

    @Test
    void shouldMatchEqualTitlesBySellerAndNumberNewRowsAfterTheLastLot() {
        List<SaleLot> rows = List.of(
                row("1", "voucher", "Florist").toSell(),
                row("2", "Voucher", "Bakery").toSell(),
                row("3", "Voucher", "Cinema").toSell());
        List<LotInfo> lots =
                List.of(lot("7", "Voucher", "Cinema", "open", 1), lot("12a", "Voucher", "Bakery", "open", 1));

        assertThat(TitleMatching.numbered(rows, lots, field -> true))
                .extracting(SaleLot::number)
                .containsExactly("13", "12a", "7");
    }

    @Test
    void shouldNotCoverABidThatArrivedAfterThePlanWasShown() {
        Lot jam = row("1", "Jam", null);
        MergePlan shown = plan(jam, lot("1", "Bicycle", null, "open", 0));

        assertThat(shown.covers(plan(jam, lot("1", "Bicycle", null, "open", 0))))
                .isTrue();
        assertThat(shown.covers(plan(jam, lot("1", "Bicycle", null, "open", 1))))
                .isFalse();
    }

    @Test
    void shouldChangeTheCategoryOfALotWithABidWithoutAQuestion() {
        Lot row = new Lot(
                "1",
                LotTexts.of("Jam", null).with(LotField.CATEGORY, "Food"),
                null,
                null,
                null,
                2,
                null,
                null,
                null,
                null);
        MergePlan plan = plan(row, lot("1", "Jam", null, "open", 1));

        assertThat(plan.lines()).anyMatch(line -> line.contains("the category becomes 'Food'"));
        assertThat(plan.entry().assess(AmountNotation.TERMINAL).doubts()).isEmpty();
    }
}
