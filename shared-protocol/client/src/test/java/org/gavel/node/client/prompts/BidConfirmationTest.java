package org.gavel.node.client.prompts;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.money.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BidConfirmationTest {
    @ParameterizedTest
    @CsvSource({"50000,45000,50000", "500000,45000,50000", "49999,45000,50000", "1000,0,1", "900000,45000,-1"})
    void shouldNotAskBeforeAnOrdinaryBid(long amountCents, long priceCents, long minimumCents) {
        assertThat(BidConfirmation.before(
                        BidKind.BID,
                        amountCents,
                        new Quote(priceCents, minimumCents, false, null, null),
                        Money::format))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"500001,45000,50000", "9999999900,45000,50000", "1001,0,1", Money.AMOUNT_CENTS_MAX + ",0,1"})
    void shouldAskBeforeMoreThanTenTimesTheAskingPrice(long amountCents, long priceCents, long minimumCents) {
        BidConfirmation caution = BidConfirmation.before(
                        BidKind.BID, amountCents, new Quote(priceCents, minimumCents, false, null, null), Money::format)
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

        assertThat(BidConfirmation.before(BidKind.MAXIMUM, limitCents, winning, Money::format))
                .isEmpty();
        assertThat(BidConfirmation.before(BidKind.MAXIMUM, limitCents + 1, winning, Money::format))
                .contains(new BidConfirmation(
                        "1300.01 is more than ten times the asking price of 130.00.", "Bid up to 1300.01 anyway?"));
    }

    @Test
    void shouldNotAskBeforeAMaximumIsLowered() {
        assertThat(BidConfirmation.before(
                        BidKind.MAXIMUM, 50_000, new Quote(100, 200, true, 90_000L, null), Money::format))
                .isEmpty();
    }

    @Test
    void shouldAlwaysAskBeforeBuyingNow() {
        assertThat(BidConfirmation.before(BidKind.BUY_NOW, 900, new Quote(500, 500, false, null, 900L), Money::format))
                .map(BidConfirmation::question)
                .contains("Buy it now for 9.00?");
    }

    @Test
    void shouldAskTheHighBidderBeforeRaisingTheirOwnBid() {
        assertThat(BidConfirmation.before(
                                BidKind.BID, 13_000, new Quote(12_500, 13_000, true, null, null), Money::format)
                        .orElseThrow()
                        .risk())
                .isEqualTo("You are already the high bidder at 125.00. This raises your own bid.");
        assertThat(BidConfirmation.before(
                        BidKind.BID, 12_999, new Quote(12_500, 13_000, true, null, null), Money::format))
                .as("rejected anyway")
                .isEmpty();
        assertThat(BidConfirmation.before(
                                BidKind.BID, 1_300_001, new Quote(12_500, 13_000, true, null, null), Money::format)
                        .orElseThrow()
                        .risk())
                .contains("You are already the high bidder")
                .contains("ten times");
    }
}
