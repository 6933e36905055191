package org.gavel.desktop.screens.bidform;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.BidFormModel.Phase;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ReportedOutcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TicketModelTest {
    private final BidFormModel ticket = new BidFormModel();
    private long nowMs;

    @BeforeEach
    void choose() {
        ticket.setTitle("Lamp");
        market(12_000, false);
    }

    /** At this price, with increments of 5.00. */
    private void market(long priceCents, boolean leads) {
        ticket.market(new BidStanding(priceCents, priceCents + 500, 500, leads, false, "", BidStanding.Delay.NONE, MoneyFormat.PLAIN, BidStanding.Options.NONE, 0), nowMs);
    }

    private void waiting(String words) {
        ticket.market(new BidStanding(12_000, 12_500, 500, false, false, "", new BidStanding.Delay("", words), MoneyFormat.PLAIN, BidStanding.Options.NONE, 0), nowMs);
    }

    private void closed(String why) {
        ticket.market(new BidStanding(14_000, -1, 500, false, false, why, BidStanding.Delay.NONE, MoneyFormat.PLAIN, BidStanding.Options.NONE, 0), nowMs);
    }

    private static BidResult result(long seq, String outcome) {
        return new BidResult(seq, ReportedOutcome.of(outcome));
    }

    private static BidResult accepted(long seq, long priceCents) {
        return result(seq, "{\"type\":\"bid\",\"result\":\"accepted\",\"priceCents\":" + priceCents + ",\"minimumCents\":" + (priceCents + 500) + "}");
    }

    @Test
    void shouldTakeTheItemsNameWhenItComesAfterTheAuction() {
        ticket.setTitle("clock");
        ticket.setTitle("Mantel clock");
        assertThat(ticket.title()).isEqualTo("Mantel clock");
    }

    @Test
    void shouldNotQuoteAnOldPriceInARejection() {
        ticket.type("125");
        ticket.submit();
        ticket.answered(result(41, "{\"type\":\"bid\",\"result\":\"rejected\",\"amountCents\":12500,\"priceCents\":12500,\"minimumCents\":13000,"
            + "\"reason\":\"bid at least 130.00\"}"));
        market(12_500, false);
        assertThat(ticket.message()).isEqualTo("Bid rejected: bid at least 130.00");
        market(30_000, false);
        assertThat(ticket.message()).isEqualTo("Your bid of 125.00 was too low. Min bid is now 305.00");
        closed("The auction has ended.");
        assertThat(ticket.message()).isEqualTo("Your bid of 125.00 was too low. The auction has ended.");
    }

    @Test
    void shouldPartTheAnswerFromWhatItsAuctionWaitsFor() {
        ticket.type("125");
        ticket.submit();
        ticket.answered(result(41, "{\"type\":\"bid\",\"result\":\"rejected\",\"reason\":\"minimum is 130.00\"}"));
        waiting("Another computer takes the auction over.");
        assertThat(ticket.message()).isEqualTo("Bid rejected: minimum is 130.00. Another computer takes the auction over.");
    }

    @Test
    void shouldNotLetAStrayEnterHideThatABidWasAccepted() {
        ticket.type("125");
        ticket.submit();
        ticket.answered(accepted(41, 12_500));
        market(12_500, true);
        ticket.remind("Enter alone does not bid.");
        assertThat(ticket.message()).isEqualTo("Your bid of 125.00 was accepted.");
    }

    @Test
    void shouldSayOnTheButtonWhatItDoes() {
        ticket.type("");
        assertThat(ticket.buttonText()).isEqualTo("Bid");
        assertThat(ticket.canSubmit()).isFalse();

        ticket.type("125");
        assertThat(ticket.buttonText()).isEqualTo("Bid 125.00");
        assertThat(ticket.canSubmit()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"abc, not a number", "-5, negative", "1.2345, decimals", "9e3, exponent", "90000000000000.01, too large", "1.250, can mean",
        "124.99, Min bid is 125.00"})
    void shouldNameEachMistake(String text, String words) {
        ticket.type(text);
        assertThat(ticket.message()).contains(words);
        assertThat(ticket.isError()).isTrue();
        assertThat(ticket.submit()).isEmpty();
        assertThat(ticket.text()).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"125,50", "125.5 €", " 125.50", "€125.50"})
    void shouldReadAnAmountAsPeopleWriteIt(String text) {
        ticket.type(text);
        assertThat(ticket.buttonText()).isEqualTo("Bid 125.50");
        assertThat(ticket.submit()).contains(new Offer(BidKind.BID, 12_550, 0));
    }

    @Test
    void shouldSayThatThePriceMovedAndLeaveWhatWasTyped() {
        ticket.type("125");
        market(12_500, false);
        assertThat(ticket.message()).isEqualTo("Min bid is now 130.00");
        assertThat(ticket.text()).isEqualTo("125");
        assertThat(ticket.canSubmit()).isFalse();
    }

    @Test
    void shouldBeLockedUntilAnsweredAndSendOnce() {
        ticket.type("125");
        assertThat(ticket.submit()).contains(new Offer(BidKind.BID, 12_500, 0));
        assertThat(ticket.submit()).isEmpty();
        ticket.type("999");
        assertThat(ticket.text()).isEqualTo("125");
        assertThat(ticket.message()).isEqualTo("Sending…");
        waiting("Another computer takes it over.");
        assertThat(ticket.message()).isEqualTo("Sending… Another computer takes it over.");
        market(12_000, false);

        ticket.answered(accepted(41, 12_500));
        assertThat(ticket.message()).isEqualTo("Your bid of 125.00 was accepted.");
        assertThat(ticket.phase()).isEqualTo(Phase.ACCEPTED);
        assertThat(ticket.submit()).as("the second half of a double click").isEmpty();
    }

    /** Known from the auction's result, as the answer never came: nobody leads any more. */
    @Test
    void shouldNotSayThatWhoeverBidLastLeadsAnAuctionThatHasEnded() {
        ticket.type("125");
        ticket.submit();
        ticket.answered(accepted(0, 12_500));
        assertThat(ticket.message()).isEqualTo("Your bid of 125.00 was accepted.");
    }

    @Test
    void shouldNotSayForEverThatWhoeverBidLeads() {
        ticket.type("125");
        ticket.submit();
        ticket.answered(accepted(41, 12_500));
        market(12_500, true);
        assertThat(ticket.message()).isEqualTo("Your bid of 125.00 was accepted.");
        market(14_000, false);
        assertThat(ticket.isGood()).isFalse();
        closed("The auction has ended: sold to noa for 140.00");
        assertThat(ticket.message()).isEqualTo("The auction has ended: sold to noa for 140.00");
    }

    @Test
    void shouldGiveTheReasonOfARejection() {
        ticket.type("125");
        ticket.submit();
        ticket.answered(result(42, "{\"type\":\"bid\",\"result\":\"rejected\",\"reason\":\"bid at least 130.00\",\"minimumCents\":13000}"));
        market(12_500, false);
        assertThat(ticket.message()).isEqualTo("Bid rejected: bid at least 130.00");
        assertThat(ticket.isError()).isTrue();
        assertThat(ticket.canSubmit()).isFalse();
        ticket.type("130");
        assertThat(ticket.canSubmit()).isTrue();
    }

    @Test
    void shouldStepByTheIncrementAndNeverBelowTheMinimum() {
        assertThat(ticket.canStep(-1)).isFalse();
        ticket.step(1);
        assertThat(ticket.text()).isEqualTo("130.00");
        ticket.type("127");
        ticket.step(-1);
        assertThat(ticket.text()).isEqualTo("125.00");
        ticket.type("3");
        ticket.step(1);
        assertThat(ticket.text()).isEqualTo("125.00");
    }

    @Test
    void shouldFollowTheMinimumButNotSendAnAmountThatHasJustChanged() {
        assertThat(ticket.text()).isEqualTo("125.00");

        market(30_000, false);
        assertThat(ticket.text()).isEqualTo("305.00");
        assertThat(ticket.submit()).isEmpty();
        assertThat(ticket.message()).startsWith("No bid was sent");

        nowMs += BidFormModel.READ_MS;
        market(30_000, false);
        assertThat(ticket.submit()).contains(new Offer(BidKind.BID, 30_500, 0));
    }

    @Test
    void shouldNotBidTheNextAmountOnTheSecondHalfOfADoubleClick() {
        ticket.submit();
        ticket.answered(accepted(41, 12_500));
        ticket.market(new BidStanding(12_500, 13_000, 500, true, true, "", BidStanding.Delay.NONE, MoneyFormat.PLAIN, BidStanding.Options.NONE, 0), nowMs);

        assertThat(ticket.submit()).isEmpty();
        assertThat(ticket.message()).endsWith("was accepted.");
    }

    @Test
    void shouldAskBeforeWhoeverLeadsRaisesTheOwnBid() {
        market(12_000, true);
        ticket.type("130");
        assertThat(ticket.submit()).as("not yet").isEmpty();
        assertThat(ticket.question().risk()).contains("You are already the high bidder");
        assertThat(ticket.submit()).as("asked for a second time, it is still a question").isEmpty();
        assertThat(ticket.answerQuestion(false)).isEmpty();
        assertThat(ticket.phase()).isEqualTo(Phase.EDITING);
        assertThat(ticket.text()).isEqualTo("130");
        ticket.submit();
        assertThat(ticket.answerQuestion(true)).contains(new Offer(BidKind.BID, 13_000, 0));
        assertThat(ticket.isLocked()).isTrue();
        assertThat(ticket.answerQuestion(true)).as("the second half of a double click").isEmpty();
    }

    @Test
    void shouldAskBeforeFarMoreThanTheAskedPrice() {
        ticket.type("99999999");
        assertThat(ticket.submit()).isEmpty();
        assertThat(ticket.question().question()).contains("99,999,999.00");
        ticket.type("125");
        assertThat(ticket.question()).as("it was a slip").isNull();
        assertThat(ticket.submit()).contains(new Offer(BidKind.BID, 12_500, 0));
    }

    @Test
    void shouldNotAskAboutABidThatWouldNotBeTakenAnyMore() {
        market(12_000, true);
        ticket.type("130");
        ticket.submit();
        market(14_000, false);
        assertThat(ticket.question()).isNull();
        assertThat(ticket.message()).isEqualTo("Min bid is now 145.00");
    }

    @Test
    void shouldNotOfferToBidTwiceWhatHasNoAnswerYet() {
        ticket.type("125");
        ticket.submit();
        ticket.unanswered();
        assertThat(ticket.message()).startsWith("No answer yet to your bid of 125.00.").contains("may still be accepted");
        assertThat(ticket.canSubmit()).isFalse();
        ticket.settled(true, "Your bid of 125.00 was accepted");
        assertThat(ticket.message()).isEqualTo("Your bid of 125.00 was accepted.");
        ticket.type("130");
        assertThat(ticket.canSubmit()).isTrue();
    }

    @Test
    void shouldLetAHighBidderBelowTheReserveRaiseWithoutAQuestion() {
        ticket.type("125");
        ticket.submit();
        ticket.answered(accepted(41, 12_500));
        ticket.market(new BidStanding(12_500, 13_000, 500, true, true, "", BidStanding.Delay.NONE, MoneyFormat.PLAIN, BidStanding.Options.NONE, 0), nowMs);
        assertThat(ticket.message()).isEqualTo("Your bid of 125.00 was accepted.");
        assertThat(ticket.isGood()).isFalse();
        ticket.type("140");
        assertThat(ticket.submit()).as("to raise it is no slip").contains(new Offer(BidKind.BID, 14_000, 0));
    }

    @Test
    void shouldTakeNoBidWhereNoneIsTakenAndSayWhy() {
        ticket.type("200");
        closed("the auction is over: not sold");
        assertThat(ticket.canSubmit()).isFalse();
        assertThat(ticket.message()).isEqualTo("the auction is over: not sold");
    }

    @Test
    void shouldOfferTheNextMinimumAfterAnAcceptedBid() {
        ticket.type("125");
        ticket.submit();
        ticket.answered(accepted(7, 12_500));
        market(13_500, false);
        assertThat(ticket.text()).isEqualTo("140.00");
        assertThat(ticket.canSubmit()).isTrue();
    }
}
