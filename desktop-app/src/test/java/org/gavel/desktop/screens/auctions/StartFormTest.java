package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionListBuilder.aList;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import java.util.List;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
class StartFormTest extends AuctionsWindow {
    @Test
    void shouldStartAnAuctionByKeyboardAlone() {
        open(false);
        robot.type(KeyCode.N);
        TestWindow.await("the form has the focus", () -> isThere(Ids.Auctions.START_FORM));
        robot.type(KeyCode.DOWN, KeyCode.ENTER);
        robot.press(KeyCode.CONTROL, KeyCode.A)
                .release(KeyCode.A, KeyCode.CONTROL)
                .write("90s");
        TestWindow.run(
                () -> window.find(Ids.Auctions.START_BUTTON, Button.class).requestFocus());
        robot.type(KeyCode.SPACE);
        TestWindow.await("the request", () -> house.starts.size() == 1);
        assertThat(house.starts.get(0).request())
                .isEqualTo(new StartRequest("lamp", 90_000, null, null, null, true, null));

        house.starts
                .get(0)
                .answer()
                .completeExceptionally(
                        new RefusedException("needs at least 3 idle nodes (1 + 2), 2 are free; start more nodes"));
        TestWindow.await("the refusal", () -> window.find(Ids.Auctions.START_MESSAGE, Label.class)
                .getText()
                .startsWith("needs at least 3 idle nodes"));
        robot.type(KeyCode.SPACE);
        TestWindow.await("asked again", () -> house.starts.size() == 2);
        house.starts.get(1).answer().complete(new StartResult("lamp-1", 4, "127.0.0.1:1", "0b"));
        TestWindow.await("the form is gone", () -> !isThere(Ids.Auctions.START_FORM));
    }

    @Test
    void shouldStartAnAuctionWithEnterInItsTerms() {
        open(false);
        robot.type(KeyCode.N);
        TestWindow.await("the form has the focus", () -> isThere(Ids.Auctions.START_FORM));
        robot.type(KeyCode.DOWN, KeyCode.ENTER);
        assertThat(house.starts).as("the first Enter only chooses the item").isEmpty();

        robot.type(KeyCode.ENTER, KeyCode.ENTER);

        TestWindow.await("one request", () -> house.starts.size() == 1);
    }

    /** One of the README's three machines runs four nodes, and the cluster waits for seven. */
    @Test
    void shouldRefuseAStartAtOnceWhileANewClusterWaitsForNodes() {
        FakeFeed machine = FakeFeed.ringOf(4);
        ClusterStatus status = aStatus("lab").viewId("1.1").founders(7).build();
        machine.house(house);
        machine.market(new Market(Auctions.market(0).list(), status, machine.nowMs(), ""));
        window = TestWindow.open(machine);
        TestWindow.run(() -> window.window().open(ScreenId.AUCTIONS));
        TestWindow.await(
                "the market", () -> window.window().view().get().market().list() != null);
        robot.type(KeyCode.N);
        TestWindow.await("the form", () -> isThere(Ids.Auctions.START_FORM));

        String refusal = TestWindow.call(() -> {
            items().getSelectionModel().selectFirst();
            window.find(Ids.Auctions.START_BUTTON, Button.class).fire();
            return window.find(Ids.Auctions.START_MESSAGE, Label.class).getText();
        });

        assertThat(refusal)
                .isEqualTo(
                        "A new cluster waits for 7 nodes before its first auction, and has 4. Start 3 more, unless they are still starting.");
        assertThat(house.starts).isEmpty();
    }

    @Test
    void shouldKeepTheFocusOfAUserWhoLeftTheForm() {
        openOnLamp();
        for (boolean succeeds : new boolean[] {true, false}) {
            house.starts.clear();
            // Move the focus out of the text fields, so that N acts as a shortcut.
            TestWindow.run(() -> cards().requestFocus());
            robot.type(KeyCode.N);
            TestWindow.await("the form", () -> isThere(Ids.Auctions.START_FORM));
            TestWindow.run(() -> {
                items().getSelectionModel().selectFirst();
                window.find(Ids.Auctions.START_BUTTON, Button.class).fire();
            });
            TestWindow.run(() -> cards().requestFocus());
            robot.type(KeyCode.B);
            TestWindow.await("the bid form has the focus", () -> window.find(Ids.Auctions.AMOUNT, TextField.class)
                    .isFocused());
            if (succeeds) {
                house.starts.get(0).answer().complete(new StartResult("vase-2", 4, "127.0.0.1:1", "0b"));
            } else {
                house.starts.get(0).answer().completeExceptionally(new RefusedException("the item is sold"));
            }
            String expected = succeeds ? "Auction started" : "Could not start the auction";
            TestWindow.await(
                    "a notice shows the outcome",
                    () -> robot.lookup(expected).tryQuery().isPresent());
            assertThat(window.find(Ids.Auctions.AMOUNT, TextField.class).isFocused())
                    .isTrue();
        }
    }

    @Test
    void shouldNotReportAnUnansweredStartAsAFailure() {
        openOnLamp();
        robot.type(KeyCode.N);
        TestWindow.await("the form", () -> isThere(Ids.Auctions.START_FORM));
        TestWindow.run(() -> {
            items().getSelectionModel().selectFirst();
            window.find(Ids.Auctions.START_BUTTON, Button.class).fire();
            cards().requestFocus();
        });
        robot.type(KeyCode.B);

        house.starts.get(0).answer().completeExceptionally(new NoAnswerException("No node answered."));

        TestWindow.await(
                "the notice",
                () -> robot.lookup("The start is not confirmed yet").tryQuery().isPresent());
        assertThat(robot.lookup("Could not start the auction").tryQuery()).isEmpty();
    }

    private ListView<?> items() {
        return window.find("item-list", ListView.class);
    }

    private String textOf(String labelId) {
        return window.find(labelId, Label.class).getText();
    }

    @Test
    void shouldKeepTheItemOfAStartThatFailed() {
        open(false);
        robot.type(KeyCode.N, KeyCode.DOWN);
        Button start = window.find(Ids.Auctions.START_BUTTON, Button.class);
        TestWindow.run(start::fire);

        house.starts.get(0).answer().completeExceptionally(new RefusedException("no computer is free"));

        TestWindow.await("the refusal", () -> textOf(Ids.Auctions.START_MESSAGE).equals("no computer is free"));
        assertThat(textOf("start-chosen")).isEqualTo("Banker's lamp");
        assertThat(start.isDisabled()).isFalse();
    }

    @Test
    void shouldKeepTheInputWhileTheUserViewsAnAuction() {
        openOnLamp();
        robot.type(KeyCode.N);
        TextField price = window.find(Ids.Auctions.START_PRICE, TextField.class);
        TestWindow.run(() -> price.setText("75"));
        TestWindow.run(() -> cards().requestFocus());
        robot.type(KeyCode.B);
        assertThat(isThere(Ids.Auctions.START_FORM)).isFalse();
        TestWindow.run(() -> window.find(Ids.Auctions.NEW, Button.class).fire());
        assertThat(price.getText()).isEqualTo("75");
        TestWindow.run(
                () -> window.find(Ids.Auctions.START_CANCEL, Button.class).fire());
        TestWindow.run(() -> window.find(Ids.Auctions.NEW, Button.class).fire());
        assertThat(price.getText()).as("after Cancel").isEmpty();
    }

    @Test
    void shouldNameTheMistakeInEachFieldOfTheForm() {
        open(false);
        robot.push(KeyCode.N);
        TestWindow.await("the form", () -> isThere(Ids.Auctions.START_FORM));
        TestWindow.run(() -> {
            window.find(Ids.Auctions.START_DURATION, TextField.class).setText("soon");
            window.find(Ids.Auctions.START_PRICE, TextField.class).setText("1.234");
            window.find(Ids.Auctions.START_RESERVE, TextField.class).setText("-1");
        });
        assertThat(TestWindow.call(() ->
                        window
                                .find(Ids.Auctions.START_FORM, javafx.scene.Parent.class)
                                .lookupAll(".field-message")
                                .stream()
                                .map(n -> ((Label) n).getText())
                                .filter(text -> !text.isEmpty())
                                .toList()))
                .satisfiesExactly(
                        duration -> assertThat(duration).contains("not a duration"),
                        price -> assertThat(price).contains("can mean"),
                        reserve -> assertThat(reserve).contains("negative"));
        assertThat(window.find(Ids.Auctions.START_BUTTON, Button.class).isDisabled())
                .isTrue();
    }

    @Test
    void shouldOpenTheFormByShortcutFromAnotherScreen() {
        feed.house(house);
        feed.market(Auctions.market(feed.nowMs()));
        window = TestWindow.open(feed);
        TestWindow.await(
                "the market is known",
                () -> window.window().view().get().market().list() != null);
        robot.push(KeyCode.N);
        assertThat(TestWindow.call(() -> window.window().scene().getFocusOwner().getId()))
                .isEqualTo(Ids.Auctions.START_ITEM);
    }

    @Test
    void shouldChooseAnItemBySearchingAndPressingEnter() {
        open(false);
        robot.type(KeyCode.N).write("vas");
        Supplier<FakeHouse.Search> last = () -> house.searches.get(house.searches.size() - 1);
        TestWindow.await("the search", () -> last.get().query().text().equals("vas"));
        ItemInfo vase = Auctions.market(0).list().items().get(1);
        last.get().answer().complete(aList(List.of(vase), List.of()).build());
        TestWindow.await("the match is chosen", () -> textOf("start-chosen").equals("Vase"));
        robot.type(KeyCode.ENTER);
        assertThat(focused()).isEqualTo(Ids.Auctions.START_DURATION);
    }

    @Test
    void shouldOfferANewItemWhenAllIsSoldAndKeepItsInputAfterARefusal() {
        feed.house(house);
        feed.market(new Market(aList(List.of(), List.of()).build(), null, feed.nowMs(), ""));
        window = TestWindow.open(feed);
        TestWindow.await(
                "the market is known",
                () -> window.window().view().get().market().list() != null);
        robot.type(KeyCode.N);
        TestWindow.await("the message", () -> textOf("item-empty").equals("No items are left to sell."));
        Button start = window.find(Ids.Auctions.START_BUTTON, Button.class);
        assertThat(start.isDisabled()).isTrue();
        TestWindow.run(() -> {
            window.find("item-empty-new", Button.class).fire();
            window.find("item-title", TextField.class).setText("Oak table");
            window.find("item-start-price", TextField.class).setText("80");
        });
        robot.type(KeyCode.ENTER);
        house.additions.get(0).answer().completeExceptionally(new RefusedException("the catalogue is full"));
        TestWindow.await("the refusal", () -> textOf("item-refusal").endsWith("the catalogue is full"));

        robot.type(KeyCode.ENTER);
        FakeHouse.Addition second = house.additions.get(1);
        assertThat(second.item()).isEqualTo(house.additions.get(0).item());
        second.answer().complete(ItemInfo.of(second.item().withId("oak-table")));

        TestWindow.await("the new item is chosen", () -> textOf("start-chosen").equals("Oak table"));
        assertThat(isThere(ItemEditor.ID)).isFalse();
        assertThat(start.isDisabled()).isFalse();
    }

    @Test
    void shouldNotKeepTheErrorOfAnotherCluster() {
        open(false);
        robot.type(KeyCode.N);
        TestWindow.await(
                "the items",
                () -> isThereNow(Ids.Auctions.START_FORM) && !items().getItems().isEmpty());
        Label message = window.find(Ids.Auctions.START_MESSAGE, Label.class);
        TestWindow.run(() -> {
            items().getSelectionModel().selectFirst();
            window.find(Ids.Auctions.START_BUTTON, Button.class).fire();
        });
        house.starts.get(0).answer().completeExceptionally(new RefusedException("no nodes are idle"));
        TestWindow.await("the refusal", () -> message.getText().contains("no nodes are idle"));

        FakeFeed other = FakeFeed.ringOf(2);
        TestWindow.run(() -> window.window().feeds().show(() -> other));
        TestWindow.await("the other cluster", () -> window.window().view().get().alive() == 2);

        assertThat(TestWindow.call(message::getText)).isEmpty();
    }
}
