package org.gavel.node.client.prompts;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.Money;
import org.gavel.protocol.client.Quote;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BidConfirmationTest {
    @ParameterizedTest
    @CsvSource({"50000,45000,50000", "500000,45000,50000", "49999,45000,50000", "1000,0,1", "900000,45000,-1"})
    void shouldNotAskBeforeAnOrdinaryBid(long amountCents, long priceCents, long minimumCents) {
        assertThat(BidConfirmation.before(amountCents, priceCents, minimumCents, false))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"500001,45000,50000", "9999999900,45000,50000", "1001,0,1", Money.AMOUNT_CENTS_MAX + ",0,1"})
    void shouldAskBeforeMoreThanTenTimesTheAskingPrice(long amountCents, long priceCents, long minimumCents) {
        BidConfirmation caution = BidConfirmation.before(amountCents, priceCents, minimumCents, false)
                .orElseThrow();
        assertThat(caution.risk())
                .startsWith(Money.format(amountCents))
                .contains(Money.format(minimumCents))
                .doesNotContain("lead");
        assertThat(caution.question()).contains(Money.format(amountCents)).endsWith("?");
    }

    @Test
    void shouldAskAboutAMaximumOnlyAboveTheStatedAmount() {
        Quote winning = new Quote(12_500, 13_000, true, 20_000L, null);
        long limitCents = BidConfirmation.confirmAboveCents(13_000);

        assertThat(BidConfirmation.before(BidKind.MAXIMUM, limitCents, winning)).isEmpty();
        assertThat(BidConfirmation.before(BidKind.MAXIMUM, limitCents + 1, winning))
                .contains(new BidConfirmation(
                        "1300.01 is more than ten times the asking price of 130.00.", "Bid up to 1300.01 anyway?"));
    }

    @Test
    void shouldNotAskBeforeAMaximumIsLowered() {
        assertThat(BidConfirmation.before(BidKind.MAXIMUM, 50_000, new Quote(100, 200, true, 90_000L, null)))
                .isEmpty();
    }

    @Test
    void shouldAlwaysAskBeforeBuyingNow() {
        assertThat(BidConfirmation.before(BidKind.BUY_NOW, 900, new Quote(500, 500, false, null, 900L)))
                .map(BidConfirmation::question)
                .contains("Buy it now for 9.00?");
    }

    @Test
    void shouldAskTheHighBidderBeforeRaisingTheirOwnBid() {
        assertThat(BidConfirmation.before(13_000, 12_500, 13_000, true)
                        .orElseThrow()
                        .risk())
                .isEqualTo("You are already the high bidder at 125.00. This raises your own bid.");
        assertThat(BidConfirmation.before(12_999, 12_500, 13_000, true))
                .as("rejected anyway")
                .isEmpty();
        assertThat(BidConfirmation.before(1_300_001, 12_500, 13_000, true)
                        .orElseThrow()
                        .risk())
                .contains("You are already the high bidder")
                .contains("ten times");
    }
}
