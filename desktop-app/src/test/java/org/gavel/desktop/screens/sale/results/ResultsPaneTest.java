package org.gavel.desktop.screens.sale.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.Badge;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.screens.sale.LotViews;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.testing.FakeLedger;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;
import org.gavel.node.client.prompts.Doubt;
import org.gavel.node.client.prompts.LedgerChanges;
import org.gavel.protocol.client.view.SaleResults;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultsPaneTest {
    private final SampleSale lots = SampleSale.waiting("live", 3, SampleSale.ME)
            .open(1)
            .bid(1, SampleSale.NOA, 2_000)
            .end(1, "sold")
            .open(2)
            .end(2, "passed")
            .open(3)
            .bid(3, SampleSale.NOA, 1_005)
            .end(3, "sold");

    private final FakeLedger cluster = new FakeLedger(SaleResults.of(lots.info()));

    @Test
    void shouldListResultsByLotAndByBidder() {
        Ledger ledger = cluster.ledger();
        assertThat(ResultsView.LOT.rows(ledger, lots.info()))
                .containsExactly(
                        List.of("1", "Thing 1", "20.00", "22.00", "noa (17)", "", ""),
                        List.of("2", "Thing 2", "", "", "not sold: nobody bid", "", ""),
                        List.of("3", "Thing 3", "10.05", "11.06", "noa (17)", "", ""));
        assertThat(ResultsView.BIDDER.rows(ledger, lots.info())).containsExactly(List.of("noa (17)", "1, 3", "33.06"));
        assertThat(ResultsView.PADDLE.rows(ledger, lots.info())).containsExactly(List.of("17", "noa", "1"));
    }

    @Test
    void shouldShowTheHammerBesideACorrection() {
        Ledger ledger = cluster.append(correction("4", "30"), "misheard");
        assertThat(ResultsView.LOT.rows(ledger, lots.info()).get(0))
                .containsExactly("1", "Thing 1", "30.00", "33.00", "paddle 4", "20.00 to noa (17)", "");
        assertThat(ResultsView.summary(ledger, lots.info())).isEqualTo("2 sold for 40.05, with premiums 44.06");
    }

    @Test
    void shouldNotCallALotUnsoldThatWasSoldAfterTheSale() {
        SaleModel sale = new SaleModel(SampleSale.ME, "", 0, false);
        sale.update(List.of(), lots.state("finished").info(), 0);
        FakeLedger books = new FakeLedger(SaleResults.of(lots.info()));

        sale.ledger(books.append(books.ledger().changes().correct("evening-1", "2", 8, "Cem", 90_00L), ""));

        ItemView card = LotViews.item(sale, sale.row("2"), Photo.NONE, false, 0);
        assertThat(card.badge()).isEqualTo(Badge.SOLD);
        assertThat(card.status()).isEqualTo("Corrected: sold to Cem (8) for 90.00");
        assertThat(card.price().caption() + " " + card.price().amount()).isEqualTo("Corrected price 90.00");
        assertThat(LotViews.standing(sale, sale.row("2")).closedWhy()).isEqualTo("Bidding on lot 2 has ended.");
    }

    @Test
    void shouldRefuseACorrectionThatChangesNothingOrNamesNobody() {
        assertThatThrownBy(() -> correction("17", "20")).hasMessage("change the paddle or the price");
        assertThatThrownBy(() -> correction("Ada", "20")).hasMessageContaining("no guest is known");
    }

    @Test
    void shouldAskAboutAnExtraZeroOrAnUnknownPaddle() {
        assertThat(doubts("17", "199")).isEmpty();
        assertThat(doubts("17", "200")).singleElement().asString().contains("ten times");
        assertThat(doubts("71", "20")).singleElement().asString().contains("Paddle 71");
    }

    private List<String> doubts(String buyer, String price) {
        Ledger ledger = cluster.ledger();
        return new LedgerChanges(ledger, List.of(correction(buyer, price)), lots.info())
                .assess(MoneyFormat.notation()).doubts().stream()
                        .map(Doubt::sentence)
                        .toList();
    }

    private Change correction(String buyer, String price) {
        Ledger ledger = cluster.ledger();
        return LotCorrections.correction(ledger, ledger.row(lots.info().saleId(), "1"), buyer, price);
    }

    @Test
    void shouldSayWhereAFileCannotBeWritten(@TempDir Path folder) {
        Notice notice = SaveDialog.write(
                folder.resolve("gone").resolve("bills.html"),
                "Not saved",
                file -> Notice.of("Saved", Files.writeString(file, "bills").toString()));
        assertThat(notice.warning()).isTrue();
        assertThat(notice.sentence()).contains("Choose another location");
    }
}
