package org.gavel.protocol.auction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A sale waits for its evening while its nodes keep running. */
class LongPreparedSaleTest {
    private static final CommandId CLERK = new CommandId(new Uid(1), 1, 1);
    private static final long EVENING_MS = TimeUnit.DAYS.toMillis(100);

    @ParameterizedTest
    @EnumSource(SaleWay.class)
    void shouldSellAfterMonths(SaleWay way) {
        SaleTerms terms = new SaleTerms(way, way == SaleWay.LIVE ? 0 : 60_000, 0, 0, 0, "€", Steps.USUAL);
        long durationMs = SaleRequest.of("fair", "Fair", terms).durationMs();
        AuctionState sale = new AuctionState();
        sale.apply(
                0,
                CommandId.NONE,
                AuctionCommand.open(new AuctionTerms(
                        "fair-1", Item.ofSale("fair", "Fair", terms), CLERK.client(), "Robin", durationMs, 0)));
        sale.apply(
                0,
                CLERK,
                SaleWord.lots(List.of(SaleLot.takingBids("1", LotTexts.of("Clock", ""), 10_00, 1_00, 0, 0)))
                        .toBytes());

        assertThat(sale.dueAtMs()).isGreaterThan(EVENING_MS);
        for (SaleWord command : List.of(SaleWord.begin(), SaleWord.bid("1", 10_00, 47))) {
            Outcome outcome = sale.apply(EVENING_MS, CLERK, command.toBytes());
            assertThat(outcome.accepted()).as(outcome.reason()).isTrue();
        }
    }
}
