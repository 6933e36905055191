package org.gavel.desktop.screens.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.desktop.testing.FakeLedger;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.view.SaleResults;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.junit.jupiter.api.Test;

class EventTotalsTest {
    private static final EventProfile EVENT =
            EventProfile.NONE.with(new EventChange.SetField(EventField.CURRENCY, "€"));

    private final SampleSale silent =
            SampleSale.waiting("silent", 2, SampleSale.ME).open(1).open(2).bid(1, SampleSale.NOA, 20_00);

    @Test
    void shouldCountTheBillsAndTheLeadingBidsAndMeasureOnlyTheEventsCurrencyAgainstTheGoal() {
        FakeLedger books = new FakeLedger(
                FakeLedger.sale("live-1", "€", FakeLedger.sold("live-1", "1", 17, "Ada", 100_00)),
                SaleResults.of(silent.info()));
        Ledger ledger =
                books.append(books.ledger().changes().charge(books.ledger().guest("Ada"), "Donation", 25_00, "€"), "");

        assertThat(EventTotals.of(ledger, List.of(silent.info()), EVENT.with(EventChange.SetField.goal(270_00))))
                .isEqualTo(new EventTotals("€135 + 20.00", "€270", 0.5, "20.00", "€25", "2"));
        assertThat(EventTotals.of(Ledger.EMPTY, List.of(), EVENT))
                .isEqualTo(new EventTotals("€0", "", 0, "€0", "€0", "0"));
    }

    @Test
    void shouldCountALotOnceWhetherOrNotTheLedgerKnowsThatItIsSold() {
        Ledger open = new FakeLedger(SaleResults.of(silent.info())).ledger();
        List<SaleInfo> sold = List.of(silent.end(1, "sold").info());
        Ledger current = new FakeLedger(SaleResults.of(silent.info())).ledger();

        assertThat(EventTotals.of(open, sold, EventProfile.NONE).raised()).isEqualTo("20.00");
        assertThat(EventTotals.of(current, sold, EventProfile.NONE).raised()).isEqualTo("22.00");
    }
}
