package org.gavel.node.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.SaleResult;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CurrencyChangeTest {
    @ParameterizedTest
    @CsvSource({
        "running, 0, 9000, changed without a refusal",
        "finished, 0, 0, changed without a refusal",
        "running, 1, 9000, already has bids",
        "electing, 0, 0, try again",
        "finished, 1, 0, already has bids"
    })
    void shouldChangeOnlyIfASingleAuctionIsKnownToHaveNoBids(String state, long bids, long leftMs, String outcome) {
        var unfinished = new SaleResult("lamp-1", "Lamp", "€", 0, true, false, List.of(), List.of(), false);
        var lamp = anAuction("lamp-1")
                .group(2)
                .itemId("lamp")
                .title("Lamp")
                .status(AuctionStatus.of(state))
                .bids(bids)
                .endsInMs(leftMs)
                .build();
        var house = new WrappedHouse(new RefusingHouse("the test does not expect this call"))
                .on(
                        HouseCall.ReadLedger.class,
                        call -> CompletableFuture.completedFuture(Ledger.of(List.of(unfinished), List.of())))
                .on(
                        HouseCall.ReadStatus.class,
                        call -> CompletableFuture.completedFuture(aStatus("fair")
                                .viewId("")
                                .inm("")
                                .auctions(List.of(lamp))
                                .build()));

        assertThat(CurrencyChange.ofSales(house, "€", "CHF")
                        .thenApply(done -> "changed without a refusal")
                        .exceptionally(Throwable::getMessage)
                        .join())
                .contains(outcome);
    }
}
