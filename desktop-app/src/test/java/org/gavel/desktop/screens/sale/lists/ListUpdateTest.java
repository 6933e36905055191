package org.gavel.desktop.screens.sale.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.node.lists.Lot;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.Reading;
import org.gavel.protocol.auction.LotTexts;
import org.junit.jupiter.api.Test;

class ListUpdateTest {
    private static final Optional<LotList> JAM = Optional.of(new LotList(
            List.of(new Lot("1", LotTexts.of("Jar of jam", null), 200L, null, null, 2, null, null, null, null)),
            List.of(),
            Reading.NONE,
            "",
            Map.of(),
            Optional.empty()));

    private final SampleSale lots = SampleSale.waiting("live", 2, SampleSale.ME).open(1);
    private final SaleModel sale = new SaleModel(SampleSale.ME, "", 0, false);
    private final ListUpdate update = new ListUpdate(sale);

    @Test
    void shouldNeedAConfirmationToRenameALotThatHasABid() {
        sale.update(List.of(), lots.bid(1, SampleSale.NOA, 9_000).info(), 0);
        update.review(JAM);
        assertThat(update.risk().orElseThrow()).contains("90.00");
        assertThat(update.maySend(false)).isFalse();
        assertThat(update.maySend(true)).isTrue();
    }

    @Test
    void shouldSendNothingIfABidArrivesDuringTheReview() {
        sale.update(List.of(), lots.info(), 0);
        update.review(JAM);
        assertThat(update.command()).isPresent();
        sale.update(List.of(), lots.bid(1, SampleSale.NOA, 9_000).info(), 0);
        assertThat(update.command()).isEmpty();
    }
}
