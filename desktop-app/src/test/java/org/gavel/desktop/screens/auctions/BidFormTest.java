package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.wire.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class BidFormTest extends AuctionsWindow {
    private static final String TOO_LOW =
            "Bid rejected: 60.00 is not enough: the price is 70.00 and the increment is 5.00; bid at least 75.00";

    private static BidResult tooLow() {
        JsonObject outcome =
                Json.object("type", "bid", "result", "rejected", "priceCents", 7_000, "minimumCents", 7_500);
        return new BidResult(
                9,
                ReportedOutcome.of(ReasonCode.BID_TOO_LOW
                        .with(6_000, 7_000, 500, 7_500)
                        .addTo(outcome)
                        .toString()));
    }

    @Tag("release")
    @Test
    void shouldNotTypeTheShortcutKeyIntoTheAmount() {
        openOnLamp();
        robot.push(KeyCode.B);
        robot.write("60");
        assertThat(TestWindow.call(() -> window.find(Ids.Auctions.AMOUNT, javafx.scene.control.TextField.class)
                        .getText()))
                .isEqualTo("60");
    }

    @Test
    void shouldSendOneBidForADoubleClick() {
        openOnLamp();
        type("60");
        TestWindow.await(
                "the button says what it does",
                () -> window.find(Ids.Auctions.BID, Button.class).getText().equals("Bid 60.00"));
        robot.doubleClickOn("#" + Ids.Auctions.BID);
        TestWindow.await("the bid is in flight", () -> message().startsWith("Sending"));
        assertThat(house.bids).extracting(FakeHouse.Bid::amountCents).containsExactly(6_000L);
        assertThat(window.find(Ids.Auctions.AMOUNT, TextField.class).isEditable())
                .isFalse();

        house.bids.get(0).answer().complete(answer(41, "accepted", 6_000, ""));
        TestWindow.await("the answer", () -> message().equals("Your bid of 60.00 was accepted."));
        assertThat(house.bids).hasSize(1);
    }

    @Tag("release")
    @Test
    void shouldReportTheAnswerAfterTheUserSelectedAnotherAuction() {
        open(
                false,
                Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000),
                Auctions.info("vase-2", "vase", "running", 9_000, null, 0, 60_000));
        TestWindow.await("both are followed", () -> house.listeners.size() == 2);
        type("60");
        robot.clickOn("#" + Ids.Auctions.BID);
        TestWindow.await("the bid is in flight", () -> house.bids.size() == 1);
        TestWindow.run(() -> window.window().selectedAuction().set("vase-2"));
        house.bids.get(0).answer().complete(tooLow());
        TestWindow.await(
                "a notice shows the answer",
                () -> robot.lookup(TOO_LOW).tryQuery().isPresent());
    }

    @Test
    void shouldGiveEachAuctionItsOwnAmountAndLock() {
        open(
                false,
                Auctions.info("lamp-1", "lamp", "running", 4_000, null, 0, 60_000),
                Auctions.info("vase-2", "vase", "running", 9_000, null, 0, 60_000));
        TestWindow.await("both are followed", () -> house.listeners.size() == 2);
        TextField amount = window.find(Ids.Auctions.AMOUNT, TextField.class);
        Button bid = window.find(Ids.Auctions.BID, Button.class);

        TestWindow.run(() -> {
            amount.setText("60");
            bid.fire();
            window.window().selectedAuction().set("vase-2");
            assertThat(amount.getText()).isEmpty();
            amount.setText("95");
            bid.fire();
            window.window().selectedAuction().set("lamp-1");
            assertThat(amount.getText()).isEqualTo("60");
            assertThat(amount.isEditable()).isFalse();
        });

        assertThat(house.bids)
                .extracting(sent -> sent.auctionId() + " " + sent.amountCents())
                .containsExactly("lamp-1 6000", "vase-2 9500");
    }

    /** All nodes were restarted, so a new auction has the same ID. */
    @Tag("release")
    @Test
    void shouldClearTheAnswerWhenANewAuctionReusesTheId() {
        openOnLamp();
        type("60");
        robot.clickOn("#" + Ids.Auctions.BID);
        TestWindow.await("the bid is in flight", () -> house.bids.size() == 1);
        house.bids.get(0).answer().complete(answer(41, "accepted", 6_000, ""));
        TestWindow.await("the answer", () -> message().equals("Your bid of 60.00 was accepted."));
        feed.market(Auctions.market(
                feed.nowMs(), Auctions.info("lamp-1", 4711, "lamp", "running", 4_000, null, 0, 60_000)));
        TestWindow.await("an empty bid form", () -> !message().contains("accepted"));
    }

    @Tag("release")
    @Test
    void shouldFocusTheAmountByShortcutAndThenTreatLettersAsText() {
        openOnLamp();
        TestWindow.run(() -> cards().requestFocus());
        robot.type(KeyCode.B);
        TextField amount = window.find(Ids.Auctions.AMOUNT, TextField.class);
        assertThat(TestWindow.call(amount::isFocused)).isTrue();
        assertThat(amount.getSelectedText()).isEqualTo("55.00");
        robot.type(KeyCode.N).type(KeyCode.B);
        assertThat(amount.getText()).isEqualTo("nb");
        assertThat(isThere(Ids.Auctions.START_FORM)).isFalse();
    }

    @Test
    void shouldNotBidOnAStrayEnter() {
        openOnLamp();
        type("60");
        robot.type(KeyCode.ENTER).type(KeyCode.ENTER);
        Label message = window.find(Ids.Auctions.TICKET_MESSAGE, Label.class);
        assertThat(TestWindow.call(message::getText)).contains("does not bid", "+Enter");
        TestWindow.run(() -> window.find(Ids.Auctions.BID, Button.class).requestFocus());
        robot.type(KeyCode.ENTER);
        assertThat(TestWindow.call(message::getText)).contains("does not bid", "Space");
        assertThat(house.bids).isEmpty();
        robot.clickOn("#" + Ids.Auctions.AMOUNT)
                .press(KeyCode.CONTROL, KeyCode.ENTER)
                .release(KeyCode.ENTER, KeyCode.CONTROL);
        TestWindow.await("Ctrl+Enter sends the bid", () -> house.bids.size() == 1);
    }

    @Test
    void shouldConfirmAVeryHighBidAndIgnoreAStrayEnter() {
        openOnLamp();
        type("99999999");
        robot.press(KeyCode.CONTROL, KeyCode.ENTER).release(KeyCode.ENTER, KeyCode.CONTROL);
        TestWindow.await("the question", () -> isThereNow(Ids.Auctions.BID_QUESTION));
        assertThat(focused()).isEqualTo(Ids.Auctions.BID_NO);
        robot.type(KeyCode.ENTER).press(KeyCode.CONTROL, KeyCode.ENTER).release(KeyCode.ENTER, KeyCode.CONTROL);
        TestWindow.run(() -> window.find(Ids.Auctions.BID_YES, Button.class).requestFocus());
        robot.type(KeyCode.ENTER).press(KeyCode.CONTROL, KeyCode.ENTER).release(KeyCode.ENTER, KeyCode.CONTROL);
        assertThat(house.bids).isEmpty();
        assertThat(isThere(Ids.Auctions.BID_QUESTION)).isTrue();
        robot.type(KeyCode.ESCAPE);
        assertThat(isThere(Ids.Auctions.BID_QUESTION)).isFalse();
        assertThat(focused()).as("to correct the amount").isEqualTo(Ids.Auctions.AMOUNT);
        robot.clickOn("#" + Ids.Auctions.BID).clickOn("#" + Ids.Auctions.BID_YES);
        TestWindow.await("a yes sends the bid", () -> house.bids.size() == 1);
    }

    private double bottomOfTheButton() {
        return TestWindow.call(() -> {
            javafx.scene.Parent root = window.window().scene().getRoot();
            root.applyCss();
            root.layout();
            Node bid = root.lookup("#" + Ids.Auctions.BID);
            return bid.localToScene(bid.getLayoutBounds()).getMaxY();
        });
    }

    @Tag("release")
    @Test
    void shouldNotMoveTheButtonWhenTheMessageChanges() {
        openOnLamp();
        double before = bottomOfTheButton();
        type("99999999");
        robot.doubleClickOn("#" + Ids.Auctions.BID);
        TestWindow.await("the question", () -> isThereNow(Ids.Auctions.BID_QUESTION));
        assertThat(bottomOfTheButton()).isEqualTo(before);
        assertThat(house.bids).isEmpty();
    }

    @Tag("release")
    @Test
    void shouldKeepTheFocusOnTheAmountAfterABidByKeyboard() {
        openOnLamp();
        type("60");
        TestWindow.run(window.find(Ids.Auctions.BID, Button.class)::requestFocus);
        robot.push(KeyCode.SPACE);
        TestWindow.await("the bid is in flight", () -> house.bids.size() == 1);
        assertThat(focused()).isEqualTo(Ids.Auctions.AMOUNT);
        house.bids.get(0).answer().complete(answer(41, "accepted", 6_000, ""));
        TestWindow.await("the answer", () -> message().endsWith("accepted."));
        robot.write("70");
        assertThat(window.find(Ids.Auctions.AMOUNT, TextField.class).getText())
                .as("the next bid")
                .isEqualTo("70");
    }

    /** The client's request timed out, but the bid is still in flight. */
    @Test
    void shouldResolveATimedOutBidFromTheAuctionsEvents() {
        openOnLamp();
        type("60");
        robot.clickOn("#" + Ids.Auctions.BID);
        TestWindow.await("the bid is in flight", () -> house.bids.size() == 1);
        house.bids.get(0).answer().completeExceptionally(new NoAnswerException("no answer within 15000 ms"));
        TestWindow.await("what is known", () -> message().startsWith("No answer yet to your bid of 60.00"));
        assertThat(window.find(Ids.Auctions.BID, Button.class).isDisabled()).isTrue();
        house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 7, 9_000, Auctions.ME, "mika", 6_000));
        TestWindow.await("the late answer", () -> message().equals("Your bid of 60.00 was accepted."));
    }

    @Tag("release")
    @Test
    void shouldReportATimedOutBidInANoticeOnceTheFormHasMovedOn() {
        openOnLamp();
        type("60");
        robot.clickOn("#" + Ids.Auctions.BID);
        TestWindow.await("the bid is in flight", () -> house.bids.size() == 1);
        house.bids.get(0).answer().completeExceptionally(new NoAnswerException("no answer within 15000 ms"));
        TestWindow.await("what is known", () -> message().startsWith("No answer yet"));
        type("80");
        house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 7, 9_000, Auctions.ME, "mika", 6_000));
        TestWindow.await(
                "a notice",
                () -> robot.lookup("Your bid of 60.00 was accepted").tryQuery().isPresent());
    }

    @Tag("release")
    @Test
    void shouldLeaveWhatWasTypedWhenThePriceMoves() {
        openOnLamp();
        type("55");
        house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 4, 2_000, Auctions.NOA, "noa", 6_000));
        TestWindow.await("the message is shown", () -> message().equals("Min bid is now 65.00"));
        assertThat(window.find(Ids.Auctions.AMOUNT, TextField.class).getText()).isEqualTo("55");
        assertThat(window.find(Ids.Auctions.BID, Button.class).isDisabled()).isTrue();
    }

    @Tag("release")
    @Test
    void shouldShowTheStatusOfTheUsersBidWithoutAQuorum() {
        openOnLamp();
        house.listeners.get("lamp-1").onEvent(Auctions.bid("lamp-1", 4, 2_000, Auctions.ME, "mika", 6_000));
        TestWindow.await("winning", () -> message().equals("Min bid is 65.00"));
        for (int i = 0; i < 4; i++) {
            feed.lose(Statuses.member(i, 6), DownCause.CRASHED);
        }
        house.listeners
                .get("lamp-1")
                .onNotice(NoticeKind.PAUSED, "1 of 4 members is reachable; epoch 6 has no majority");
        TestWindow.await("the pause is explained", () -> message()
                .equals("The auction is paused because too few of its computers are responding."));
        assertThat(TestWindow.call(
                        () -> window.find("auction-status", Label.class).getText()))
                .isEqualTo("You are winning.");
    }

    @Tag("release")
    @Test
    void shouldNotReportAFailoverForAnAuctionThatIsStarting() {
        open(false, Auctions.info("lamp-1", "lamp", "electing", 0, null, 0, 0));
        TestWindow.await("the message is shown", () -> message().equals("The auction is about to start."));
    }

    /** The app may receive the opening event before the manager learns that it was committed. */
    @Tag("release")
    @Test
    void shouldNotReportAFailoverForAPendingAuctionThatHasOpened() {
        openOnLamp();
        feed.market(Auctions.market(feed.nowMs(), Auctions.info("lamp-1", "lamp", "pending", 4_000, null, 0, 60_000)));
        TestWindow.await("the message is shown", () -> message().equals("The auction is about to start."));
    }

    @Test
    void shouldWaitThroughAFailoverAndShowWhyTheBidWasRejected() {
        openOnLamp();
        type("60");
        robot.clickOn("#" + Ids.Auctions.BID);
        house.listeners.get("lamp-1").onNotice(NoticeKind.RECONNECTING, "the active has probably ended");
        TestWindow.await(
                "it waits", () -> message().startsWith("Sending… Another computer is taking over the auction."));
        house.listeners.get("lamp-1").onNotice(NoticeKind.RESUMED, "going on");
        house.bids.get(0).answer().complete(tooLow());
        TestWindow.await("the reason", () -> message().equals(TOO_LOW));
    }

    @Test
    void shouldShowEachMistakeUnderTheAmount() {
        openOnLamp();
        TextField amount = window.find(Ids.Auctions.AMOUNT, TextField.class);
        for (String[] mistake : new String[][] {
            {"abc", "not a number"},
            {"-5", "negative"},
            {"1.234", "can mean"},
            {"9e3", "exponent"},
            {"90000000000000.01", "too large"},
            {"1.250", "can mean"},
            {"54.99", "Min bid is 55.00"}
        }) {
            TestWindow.run(() -> amount.setText(mistake[0]));
            assertThat(TestWindow.call(this::message)).as(mistake[0]).contains(mistake[1]);
            assertThat(window.find(Ids.Auctions.BID, Button.class).isDisabled())
                    .as(mistake[0])
                    .isTrue();
        }
    }
}
