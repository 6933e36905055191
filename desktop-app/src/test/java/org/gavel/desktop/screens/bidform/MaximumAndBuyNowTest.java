package org.gavel.desktop.screens.bidform;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.BidStanding.Options;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ReportedOutcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaximumAndBuyNowTest {
    private static final MoneyFormat EUROS = new MoneyFormat("€");
    private final BidFormModel form = new BidFormModel();

    @BeforeEach
    void choose() {
        form.setTitle("Lamp");
        market(20_00, false, null, null);
    }

    private void market(long priceCents, boolean leads, Long maximumCents, Long buyNowCents) {
        Options options = new Options(true, maximumCents, buyNowCents, false, 0, 0);
        form.market(
                new BidStanding(
                        priceCents,
                        priceCents + 1_00,
                        1_00,
                        leads,
                        false,
                        "",
                        BidStanding.Delay.NONE,
                        EUROS,
                        options,
                        0),
                0);
    }

    /** Shows a lot at a fixed price of €10. */
    private void stock(int left) {
        stock(left, 0);
    }

    private void stock(int left, int bought) {
        Options options = new Options(false, null, left == 0 ? null : 10_00L, false, Math.max(1, left), bought);
        form.market(new BidStanding(10_00, -1, 1_00, false, false, "", BidStanding.Delay.NONE, EUROS, options, 0), 0);
    }

    private void answer(String leader) {
        form.answered(new BidResult(
                7,
                ReportedOutcome.of(
                        "{\"type\":\"bid\",\"result\":\"accepted\",\"by\":\"me\",\"leader\":\"" + leader + "\"}")));
    }

    @ParameterizedTest
    @CsvSource({"€, 100, false, 500, €550", "€, 125, true, 300.04, at most €337.55", "¥, 125, false, 804, ¥905"})
    void shouldSayWhatTheBidderPaysWithThePremium(
            String currency, int permille, boolean maximum, String typed, String total) {
        Options options = new Options(true, null, null, false, 0, 0);
        form.market(
                new BidStanding(
                        20_00,
                        21_00,
                        1_00,
                        false,
                        false,
                        "",
                        BidStanding.Delay.NONE,
                        new MoneyFormat(currency),
                        options,
                        permille),
                0);
        form.useMaximum(maximum);
        form.type(typed);

        assertThat(form.message()).endsWith(". With the premium, you pay " + total + ".");
        assertThat(form.submit()).isEmpty();
        assertThat(form.question().risk()).endsWith("you pay " + total + ".");
    }

    @Test
    void shouldSendAMaximumOnceAndShowIt() {
        form.useMaximum(true);
        form.type("50");
        assertThat(form.buttonText()).isEqualTo("Bid up to €50");

        assertThat(form.submit()).contains(new Offer(BidKind.MAXIMUM, 50_00, 0));
        answer("me");
        market(21_00, true, 50_00L, null);

        assertThat(form.message()).isEqualTo("Your maximum was accepted.");
        assertThat(form.ownMaximum()).isEqualTo("Your maximum is €50");
        assertThat(form.canSubmit()).isFalse();
    }

    @Test
    void shouldLowerAMaximumAsFarAsThePriceWithoutAQuestion() {
        market(20_00, true, 500_00L, null);
        form.useMaximum(true);
        assertThat(form.text()).isEqualTo("€500");

        form.type("19");
        assertThat(form.message()).isEqualTo("Your maximum can't be below your bid of €20");
        form.type("20.50");
        form.step(-1);
        assertThat(form.canStep(-1)).isFalse();

        assertThat(form.submit()).contains(new Offer(BidKind.MAXIMUM, 20_00, 0));
    }

    @Test
    void shouldAskBeforeAMaximumThatLooksLikeATypo() {
        form.useMaximum(true);
        form.type("5000");

        assertThat(form.submit()).isEmpty();
        assertThat(form.confirmText()).isEqualTo("Yes, bid up to €5,000");
    }

    @Test
    void shouldSayThatABidWasOutbidAtOnceAndNotBidAgainOnADoubleClick() {
        form.submit();
        answer("noa");
        market(22_00, false, null, null);

        assertThat(form.message()).isEqualTo("Your bid of €21 was outbid at once by another bidder's maximum.");
        assertThat(form.isError()).isTrue();
        assertThat(form.submit()).isEmpty();
    }

    @Test
    void shouldBuyOnlyAfterAConfirmation() {
        market(20_00, false, null, 90_00L);

        form.buyNow();

        assertThat(form.confirmText()).isEqualTo("Yes, buy now for €90");
        assertThat(form.answerQuestion(true)).contains(new Offer(BidKind.BUY_NOW, 90_00, 0));
        assertThat(form.canBuyNow()).isFalse();
    }

    @Test
    void shouldWithdrawTheQuestionIfTheBuyNowPriceChanges() {
        market(20_00, false, null, 90_00L);
        form.buyNow();

        market(20_00, false, null, 95_00L);

        assertThat(form.answerQuestion(true)).isEmpty();
    }

    @Test
    void shouldLearnFromTheStandingThatAnUnansweredMaximumIsSet() {
        form.useMaximum(true);
        form.type("50");
        form.submit();
        form.unanswered();
        assertThat(form.canSubmit()).as("a maximum can be repeated").isTrue();

        market(21_00, true, 50_00L, null);

        assertThat(form.message()).isEqualTo("Your maximum was accepted.");
    }

    @Test
    void shouldOfferNoMaximumInALiveSale() {
        form.market(
                new BidStanding(20_00, 21_00, 1_00, false, false, "", BidStanding.Delay.NONE, EUROS, Options.NONE, 0),
                0);

        form.useMaximum(true);

        assertThat(form.submit()).contains(new Offer(BidKind.BID, 21_00, 0));
    }

    @Test
    void shouldSayThatAClerkMaySellAtAMaximumBelowTheReserve() {
        form.market(
                new BidStanding(
                        20_00,
                        21_00,
                        1_00,
                        false,
                        false,
                        "",
                        BidStanding.Delay.NONE,
                        EUROS,
                        new Options(true, null, null, true, 0, 0),
                        0),
                0);
        form.useMaximum(true);

        assertThat(form.message()).contains("may sell to you at your full maximum");
    }

    @Test
    void shouldBuySeveralAtAFixedPriceAfterAConfirmation() {
        form.useMaximum(true);
        form.type("nonsense");
        stock(2);
        assertThat(form.message()).isEmpty();
        assertThat(form.canStep(-1)).isFalse();
        form.step(1);
        assertThat(form.canStep(1)).isFalse();
        assertThat(form.buttonText()).isEqualTo("Buy 2 for €20…");

        assertThat(form.submit()).isEmpty();
        assertThat(form.answerQuestion(true)).contains(new Offer(BidKind.BUY_NOW, 10_00, 2));
        assertThat(form.canSubmit()).isFalse();
        answer("");
        stock(0);

        assertThat(form.message()).isEqualTo("You bought 2 for €20.");
        assertThat(form.isGood()).isTrue();
        assertThat(form.text()).isEqualTo("1");
        assertThat(form.canSubmit()).as("sold out").isFalse();
    }

    @Test
    void shouldWithdrawTheQuestionIfFewerAreLeft() {
        stock(3);
        form.step(2);
        form.submit();

        stock(2);

        assertThat(form.answerQuestion(true)).isEmpty();
        assertThat(form.text()).isEqualTo("2");
    }

    @Test
    void shouldNotCallItSafeToRepeatAPurchaseAtAFixedPrice() {
        stock(3);
        form.submit();
        form.answerQuestion(true);

        form.unanswered();

        assertThat(form.message()).endsWith("look at the buyers before you repeat it.");

        Options options = form.standing().options();
        form.market(
                new BidStanding(
                        10_00,
                        -1,
                        1_00,
                        false,
                        false,
                        "The sale is paused.",
                        BidStanding.Delay.NONE,
                        EUROS,
                        options,
                        0),
                0);
        stock(3);

        assertThat(form.message()).as("after a pause").endsWith("look at the buyers before you repeat it.");
    }

    @Test
    void shouldForgetAPurchaseWhenTheLotTakesBidsInstead() {
        buyTwo();

        market(20_00, false, null, null);

        assertThat(form.message()).isEqualTo("Min bid is €21");
    }

    @Test
    void shouldForgetAPurchaseThatTheClerkHasUndone() {
        buyTwo();

        stock(4, 1);

        assertThat(form.message()).isEmpty();
    }

    @Test
    void shouldForgetAPurchaseWhenTheUserTurnsToAnotherLot() {
        buyTwo();

        form.leave();

        assertThat(form.message()).isEmpty();
    }

    @Test
    void shouldLearnFromTheStandingThatAnUnansweredPurchaseWentThrough() {
        stock(3, 1);
        form.submit();
        form.answerQuestion(true);
        form.unanswered();

        stock(2, 2);

        assertThat(form.message()).isEqualTo("You bought 1 for €10.");
    }

    private void buyTwo() {
        stock(5);
        form.step(1);
        form.submit();
        form.answerQuestion(true);
        answer("");
        stock(3, 2);
        assertThat(form.message()).isEqualTo("You bought 2 for €20.");
    }
}
