package org.gavel.desktop.screens.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.gavel.node.catalogue.lots.Lot;
import org.gavel.node.catalogue.lots.LotList;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SaleDraftTest {
    private final SaleDraft draft = new SaleDraft();

    @BeforeEach
    void list() {
        draft.setList(
                Path.of("Frühlingsfest 2026.xlsx"),
                new LotList(List.of(new Lot("1", LotTexts.of("Lamp", null), 2_000L, null, null, 2, null)), List.of()));
    }

    @Test
    void shouldNameTheSaleAfterItsTitleOrItsFile() {
        assertThat(draft.request().name()).isEqualTo("fruhlingsfest-2026");
        assertThat(draft.request().title()).isEqualTo("Frühlingsfest 2026");
        draft.title("Ёлка");
        assertThat(draft.request().name())
                .as("the title has no character that an ID allows")
                .isEqualTo("sale");
    }

    @Test
    void shouldTakeTheTermsAsTheyWereTyped() {
        draft.way(SaleWay.SILENT);
        draft.each("2h");
        draft.stagger("30s");
        draft.softClose("0");
        draft.premium("12,5 %");
        SaleTerms terms = draft.request().terms();
        assertThat(List.of(terms.eachMs(), terms.staggerMs(), terms.softCloseMs(), (long) terms.premiumPermille()))
                .containsExactly(7_200_000L, 30_000L, 0L, 125L);
    }

    @Test
    void shouldSayWhatIsStillMissing() {
        assertThat(draft.firstError()).isEmpty();
        draft.way(SaleWay.TIMED);
        assertThat(draft.firstError()).startsWith("Time per lot: enter a time");
        draft.each("60s");
        draft.premium("ten");
        assertThat(draft.firstError()).contains("percentage");
        draft.setList(Path.of("list.csv"), null);
        assertThat(draft.firstError()).isEqualTo("The sale can open when the list is in order.");
    }
}
