package org.gavel.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the hand-over of many purchases, and the totals by seller. */
class CollectionsAndProceedsTest {
    @ParameterizedTest
    @CsvSource({"fair,1000,1", "fair,1001,2", "the-annual-spring-fair-of-the-sewing-and-knitting-club,900,2"})
    void shouldCollectAnyNumberOfTickets(String saleId, int tickets, int entries) {
        Evening evening = new Evening().sale(saleId, "€", 0);
        IntStream.range(0, tickets).forEach(ticket -> evening.sell(saleId, "1/" + ticket, 4, "Ada", 1_00));

        List<Change> collections = evening.changes().collectAll(evening.guest("4"));
        collections.forEach(evening::record);

        assertThat(collections).hasSize(entries);
        assertThat(evening.ledger().bills()).singleElement().matches(Bill::isCollected);
    }

    @Test
    void shouldCountASellerOnceUnlessTheNameIsAmbiguous() {
        Evening evening = new Evening().sale("fair", "€", 0);
        List<String> sellers = List.of("7", "Di Voss", "8", "9", "Cy Roth", "10");
        sellers.forEach(seller ->
                evening.lot("fair", SaleResult.Lot.notSold(seller, "Jam", seller, SaleResult.State.UNSOLD, "")));
        evening.record(evening.changes().name(7, "DI VOSS"));
        evening.record(evening.changes().name(8, "Cy Roth"));
        evening.record(evening.changes().name(9, "Cy Roth"));
        evening.record(evening.changes().name(10, "Ed Lund"));

        assertThat(evening.ledger().proceeds())
                .map(one -> one.seller() + ": " + one.unsold())
                .containsExactly("10: 1", "8: 1", "9: 1", "Cy Roth: 1", "Di Voss: 2");
    }
}
