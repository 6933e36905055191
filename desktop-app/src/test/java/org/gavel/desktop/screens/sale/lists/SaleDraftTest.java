package org.gavel.desktop.screens.sale.lists;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.desktop.testing.ManualClock;
import org.gavel.node.lists.Lot;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.Reading;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SaleDraftTest {
    private final SaleDraft draft = new SaleDraft(new ManualClock());

    @BeforeEach
    void list() {
        draft.setList(
                Path.of("Frühlingsfest 2026.xlsx"),
                new LotList(
                        List.of(new Lot("1", LotTexts.of("Lamp", null), 2_000L, null, null, 2, null, null, null, null)),
                        List.of(),
                        Reading.NONE,
                        "",
                        Map.of(),
                        Optional.empty()));
        draft.title("Frühlingsfest 2026");
    }

    @Test
    void shouldAskForATitleButNotForAList() {
        draft.title(" ");
        assertThat(draft.firstError()).startsWith("Give the sale a title");

        draft.title("Raffle");
        draft.setList(null, null);
        assertThat(draft.firstError()).isEmpty();
        assertThat(draft.lots()).isEmpty();
    }

    @Test
    void shouldSendTheListsCurrencyAndAskForAnotherOnlyIfTheUserDoes() {
        List<Lot> lots =
                List.of(new Lot("1", LotTexts.of("Lamp", null), 2_000L, null, null, 2, null, null, null, null));
        draft.setList(Path.of("list.csv"), new LotList(lots, List.of(), Reading.NONE, "$", Map.of(), Optional.empty()));
        draft.usualCurrency("€");
        draft.currency("€");
        assertThat(draft.firstError()).startsWith("The list's prices are in $, but the sale is in €");
        assertThat(draft.request().terms().currency()).isEmpty();
        assertThat(draft.request().listedCurrency()).isEqualTo("$");

        draft.currency("USD");
        assertThat(draft.firstError()).isEmpty();
        assertThat(draft.request().terms().currency()).isEqualTo("USD");
    }

    @Test
    void shouldGiveTwoSalesWithSimilarTitlesDifferentNames() {
        draft.title("Spring auction of 2026, silent");
        String name = draft.request().name();
        draft.beside(List.of(anAuction(name + "-1")
                .group(1)
                .itemId(name)
                .title(draft.request().title())
                .active("")
                .build()));
        assertThat(draft.request().name()).as("a second attempt").isEqualTo(name);

        draft.title("Spring auction of 2026, live");
        assertThat(draft.request().name()).isEqualTo(name + "-b");
    }

    @Test
    void shouldNameTheSaleAfterItsTitle() {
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
    void shouldGiveOnlyASilentSaleItsClosingTime() {
        LocalDate day = ManualClock.START.toLocalDate().plusDays(3);
        draft.closes(day + " 9:30pm");
        assertThat(draft.closing()).isEmpty();
        draft.way(SaleWay.SILENT);
        assertThat(draft.firstError()).isEmpty();
        assertThat(draft.closing())
                .contains(SaleWord.closes(day.atTime(21, 30)
                        .atZone(ManualClock.START.getZone())
                        .toInstant()
                        .toEpochMilli()));

        draft.closes("2020-01-01 21:30");
        assertThat(draft.firstError()).startsWith("Closes at:").contains("has passed");
        draft.closes("");
        draft.each("until 21:00");
        assertThat(draft.closing())
                .as("a length would count from the start of the bidding")
                .isPresent();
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
