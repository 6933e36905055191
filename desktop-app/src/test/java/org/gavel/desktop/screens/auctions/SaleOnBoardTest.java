package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.screens.sale.lists.SaleForm;
import org.gavel.desktop.screens.sale.page.SalePage;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.StartResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
class SaleOnBoardTest extends AuctionsWindow {
    private static AuctionInfo running() {
        return anAuction("evening-1")
                .group(9)
                .itemId("evening")
                .title("An evening")
                .active("000000000000000b")
                .endsInMs(600_000)
                .way(SaleWay.LIVE)
                .build();
    }

    private void openOn(SaleInfo sale) {
        open(false, running());
        TestWindow.await("the sale is followed", () -> house.listeners.containsKey("evening-1"));
        deliver(sale);
        TestWindow.await("the only sale that runs opens by itself", () -> isThereNow(Ids.Sale.PAGE));
    }

    private void deliver(SaleInfo sale) {
        house.listeners.get("evening-1").onSale(sale);
    }

    @Test
    void shouldBidTheMinimumWithOneClickAndShowTheStatus() {
        SampleSale lots = SampleSale.waiting("live", 3, SampleSale.NOA).open(1).bid(1, SampleSale.NOA, 2_000);
        openOn(lots.info());
        feed.pass(1_000);
        TestWindow.await(
                "the button says what it does",
                () -> window.find(Ids.Auctions.BID, Button.class).getText().equals("Bid 21.00"));
        robot.clickOn("#" + Ids.Auctions.BID);
        TestWindow.await("it was sent", () -> house.said.size() == 1);
        assertThat(house.said.get(0).word()).isEqualTo(SaleWord.bid("1", 2_100, 0));

        deliver(lots.bid(1, SampleSale.ME, 2_100).info());
        house.said.get(0).answer().complete(answer(41, "accepted", 2_100, ""));
        TestWindow.await("the answer", () -> message().equals("Your bid of 21.00 was accepted."));
        TestWindow.await(
                "the summary is updated",
                () -> window.find(Ids.Sale.MINE, Label.class).getText().endsWith("Winning 1 for 21.00"));
        deliver(lots.bid(1, SampleSale.NOA, 3_000).info());
        TestWindow.await(
                "the notice", () -> robot.lookup("Bid again").tryQuery().isPresent());
    }

    /**
     * A user who joins late receives the whole sale at once. Its view is built while another screen is open, and no
     * other view is laid out with it.
     */
    @Test
    void shouldBuildTheSalesViewBeforeItIsOpened() {
        open(false, running());
        TestWindow.run(() -> window.window().open(ScreenId.CLUSTER));
        TestWindow.await("the sale is followed", () -> house.listeners.containsKey("evening-1"));
        deliver(SampleSale.waiting("live", 800, SampleSale.NOA).open(400).info());
        TestWindow.await("its rows are there before any picture is drawn", () -> {
            window.window().open(ScreenId.AUCTIONS);
            boolean made = isThereNow(Ids.Sale.LOTS)
                    && !window.window()
                            .scene()
                            .lookup("#" + Ids.Sale.LOTS)
                            .lookupAll(".table-row-cell")
                            .isEmpty();
            boolean alone = !isThereNow("auction-cards") && !isThereNow(Ids.Auctions.START_FORM);
            window.window().open(ScreenId.CLUSTER);
            return made && alone;
        });
    }

    /** The next lot may open at the moment of the click. */
    @Test
    void shouldNotBidOnALotThatHasJustTakenThePlaceOfAnother() {
        SampleSale lots = SampleSale.waiting("live", 3, SampleSale.NOA).open(1).bid(1, SampleSale.NOA, 2_000);
        openOn(lots.info());
        feed.pass(1_000);
        deliver(lots.end(1, "sold").open(2).info());
        TestWindow.await(
                "lot 2 is open",
                () -> window.find(Ids.Sale.LOT_TITLE, Label.class).getText().startsWith("Thing 2"));
        robot.clickOn("#" + Ids.Auctions.BID);
        feed.pass(1_000);
        TestWindow.await("time has passed", () -> window.window().view().get().nowMs() == feed.nowMs());
        robot.clickOn("#" + Ids.Auctions.BID);
        TestWindow.await("it was sent", () -> house.said.size() == 1);
        assertThat(house.said).extracting(said -> said.word().lot()).containsExactly("2");
    }

    @Test
    void shouldFindLotsByKeyboard() {
        openOn(SampleSale.waiting("silent", 30, SampleSale.NOA).open(7).info());
        robot.push(KeyCode.CONTROL, KeyCode.F);
        robot.push(KeyCode.DIGIT2).push(KeyCode.DIGIT7).push(KeyCode.ENTER);
        TestWindow.await(
                "lot 27 is chosen",
                () -> window.find(Ids.Sale.LOT_TITLE, Label.class).getText().startsWith("Thing 27"));
        assertThat(window.find(Ids.Sale.LOTS, TableView.class).getItems().size())
                .isEqualTo(1);
        robot.push(KeyCode.S);
        TestWindow.await("its star is set", () -> message().endsWith("You will be notified when it opens."));
        robot.clickOn("#" + Ids.Sale.BACK);
        TestWindow.await("the board", () -> focused().equals("auction-cards"));
        robot.push(KeyCode.ENTER);
        TestWindow.await("the sale again", () -> focused().equals(Ids.Sale.LOTS));
    }

    /** At three lots a minute, the clerk has no time to use a mouse. */
    @Test
    void shouldRunASaleByKeyboardAlone() {
        SampleSale lots = SampleSale.waiting("live", 3, SampleSale.ME).open(1);
        openOn(lots.info());
        robot.clickOn("#" + Ids.Sale.part("clerk"));
        TestWindow.await("the input line has the focus", () -> focused().equals(Ids.Sale.CLERK_LINE));
        feed.pass(1_000);
        robot.push(KeyCode.DIGIT1).push(KeyCode.DIGIT7).push(KeyCode.ENTER);
        TestWindow.await("a bid", () -> house.said.size() == 1);
        house.said.get(0).answer().complete(answer(5, "rejected", 1_000, "minimum is 12.00"));
        TestWindow.await(
                "the rejection is shown",
                () -> window.find(Ids.Sale.CLERK_ANSWER, Label.class).getText().equals("minimum is 12.00"));
        robot.push(KeyCode.G).push(KeyCode.S).push(KeyCode.N).push(KeyCode.B).push(KeyCode.U);
        TestWindow.await("all commands are sent without waiting", () -> house.said.size() == 6);
        assertThat(house.said)
                .extracting(FakeHouse.Said::word)
                .containsExactly(
                        SaleWord.bid("1", 1_000, 17),
                        SaleWord.call(),
                        SaleWord.sold("1"),
                        SaleWord.next(""),
                        SaleWord.pause(),
                        SaleWord.undo("1", ""));
        assertThat(window.find(Ids.Sale.CLERK_LINE, TextField.class).getText()).isEmpty();
    }

    @Test
    void shouldSendAHugeBidOnlyAfterATypedYes() {
        openOn(SampleSale.waiting("live", 3, SampleSale.ME).open(1).info());
        robot.clickOn("#" + Ids.Sale.part("clerk"));
        TestWindow.await("the input line has the focus", () -> focused().equals(Ids.Sale.CLERK_LINE));
        robot.write("17 900")
                .push(KeyCode.ENTER)
                .push(KeyCode.ENTER)
                .push(KeyCode.S)
                .push(KeyCode.ENTER);
        assertThat(isThere("clerk-question")).isTrue();
        assertThat(house.said).isEmpty();
        robot.push(KeyCode.Y).push(KeyCode.ENTER);
        TestWindow.await("the bid", () -> house.said.size() == 1);
        assertThat(house.said.get(0).word()).isEqualTo(SaleWord.bid("1", 90_000, 17));
    }

    @Test
    void shouldNotBecomeAClerkByOpeningTheTab() {
        openOn(SampleSale.waiting("live", 3, SampleSale.NOA).open(1).info());
        robot.clickOn("#" + Ids.Sale.part("clerk"));
        robot.push(KeyCode.S);
        assertThat(house.said).isEmpty();
        robot.clickOn("#" + Ids.Sale.CLERK_TAKE);
        TestWindow.await("the request is sent", () -> house.said.size() == 1);
        assertThat(house.said.get(0).word()).isEqualTo(SaleWord.clerk());
        house.said.get(0).answer().completeExceptionally(new RefusedException("this cluster obeys its operator alone"));
        TestWindow.await(
                "why not",
                () -> window.find(Ids.Sale.CLERK_ANSWER, Label.class)
                                .getParent()
                                .isVisible()
                        && window.find(Ids.Sale.CLERK_ANSWER, Label.class)
                                .getText()
                                .contains("its operator alone"));
    }

    @Test
    void shouldCreateASaleFromALotList(@TempDir Path folder) throws IOException {
        open(false);
        robot.clickOn("#" + Ids.Sale.EMPTY_NEW);
        TestWindow.await("the list comes first", () -> focused().equals(Ids.Sale.FORM_LIST));
        SaleForm form = window.find(Ids.Sale.FORM, SaleForm.class);
        Path list =
                Files.writeString(folder.resolve("Spring fair.csv"), "lot,title,start price\n1,Lamp,abc\n2,Vase,5\n");
        TestWindow.run(() -> form.read(list));
        TestWindow.await("the mistake is marked at its cell", () -> form.lookupAll(".table-cell").stream()
                .filter(cell -> cell.getPseudoClassStates().contains(PseudoClass.getPseudoClass("mistake")))
                .map(cell -> ((Labeled) cell).getText())
                .toList()
                .equals(List.of("abc")));
        assertThat(window.find(Ids.Sale.FORM_OPEN, Button.class).isDisabled()).isTrue();
        Files.writeString(list, "lot,title,start price\n1,Lamp,20\n2,Vase,5\n");
        TestWindow.run(() -> form.read(list));
        TestWindow.await("the list's summary", () -> window.find(Ids.Sale.FORM_UNDERSTOOD, Label.class)
                .getText()
                .startsWith("2 lots, start prices total 25.00"));
        assertThat(TestWindow.call(this::focused)).isEqualTo(Ids.Sale.FORM_TITLE);
        assertThat(window.find(Ids.Sale.FORM_OPEN, Button.class).isDisabled())
                .as("without a title")
                .isTrue();
        enterTitle("Spring fair");
        robot.clickOn("#" + Ids.Sale.FORM_OPEN);
        TestWindow.await("the request is sent", () -> house.sales.size() == 1);
        assertThat(house.sales.get(0).request().name()).isEqualTo("spring-fair");
        house.sales.get(0).answer().complete(new StartResult("spring-fair-1", 9, "127.0.0.1:1", "000000000000000b"));
        TestWindow.await("the list follows", () -> house.said.size() == 1);
        assertThat(house.said.get(0).word().lots()).extracting(SaleLot::title).containsExactly("Lamp", "Vase");
        house.said.get(0).answer().complete(answer(2, "accepted", 0, ""));
    }

    private void enterTitle(String title) {
        TestWindow.run(() -> window.find(Ids.Sale.FORM_TITLE, TextField.class).setText(title));
    }

    @Test
    void shouldEndANewSaleThatRefusesItsList(@TempDir Path folder) {
        open(false);
        robot.clickOn("#" + Ids.Sale.EMPTY_NEW);
        SaleForm form = window.find(Ids.Sale.FORM, SaleForm.class);
        TestWindow.run(() -> form.read(write(folder.resolve("Evening.csv"), "lot,title,start price\n1,Lamp,0\n")));
        enterTitle("Evening");
        Button open = window.find(Ids.Sale.FORM_OPEN, Button.class);
        TestWindow.await("it can be opened", () -> !open.isDisabled());
        TestWindow.run(open::fire);
        TestWindow.await("the request is sent", () -> house.sales.size() == 1);
        house.sales.get(0).answer().complete(new StartResult("evening-1", 9, "127.0.0.1:1", "000000000000000b"));
        TestWindow.await("the list follows", () -> house.said.size() == 1);
        house.said.get(0).answer().complete(answer(2, "rejected", 0, "too many lots"));
        TestWindow.await(
                "the form gives the reason",
                () -> window.find(Ids.Sale.FORM_MESSAGE, Label.class).getText().endsWith("too many lots"));
        assertThat(house.said).extracting(said -> said.word().type()).containsExactly("lots", "end");
    }

    @Test
    void shouldLetTheUserTryAgainAfterEitherStepTimedOut(@TempDir Path folder) {
        open(false);
        robot.clickOn("#" + Ids.Sale.EMPTY_NEW);
        SaleForm form = window.find(Ids.Sale.FORM, SaleForm.class);
        TestWindow.run(() -> form.read(write(folder.resolve("Evening.csv"), "lot,title,start price\n1,Lamp,0\n")));
        enterTitle("Evening");
        Button open = window.find(Ids.Sale.FORM_OPEN, Button.class);
        Label message = window.find(Ids.Sale.FORM_MESSAGE, Label.class);
        TestWindow.await("it can be opened", () -> !open.isDisabled());
        TestWindow.run(open::fire);
        TestWindow.await("the request is sent", () -> house.sales.size() == 1);

        house.sales.get(0).answer().completeExceptionally(new NoAnswerException("nobody answered"));
        TestWindow.await(
                "the advice", () -> !open.isDisabled() && message.getText().contains("Try again"));
        TestWindow.run(open::fire);
        TestWindow.await("the request is repeated", () -> house.sales.size() == 2);
        house.sales.get(1).answer().complete(new StartResult("evening-1", 9, "127.0.0.1:1", "000000000000000b"));
        TestWindow.await("the list follows", () -> house.said.size() == 1);
        house.said.get(0).answer().completeExceptionally(new NoAnswerException("nobody answered"));

        TestWindow.await(
                "the advice", () -> !open.isDisabled() && message.getText().contains("Try again"));
        assertThat(house.said).extracting(said -> said.word().type()).containsExactly("lots");
    }

    /** The answer may be late on busy machines, and the user must not have to start the sale twice. */
    @Test
    void shouldSendTheLotsToASaleWhoseStartTimedOut(@TempDir Path folder) throws IOException {
        open(false);
        robot.clickOn("#" + Ids.Sale.EMPTY_NEW);
        SaleForm form = window.find(Ids.Sale.FORM, SaleForm.class);
        TestWindow.run(() -> form.read(write(folder.resolve("Evening.csv"), "lot,title,start price\n1,Lamp,0\n")));
        enterTitle("Evening");
        TestWindow.await("it can be opened", () -> !window.find(Ids.Sale.FORM_OPEN, Button.class)
                .isDisabled());
        robot.clickOn("#" + Ids.Sale.FORM_OPEN);
        TestWindow.await("the request is sent", () -> house.sales.size() == 1);
        house.sales.get(0).answer().completeExceptionally(new NoAnswerException("nobody answered"));
        feed.market(Auctions.market(feed.nowMs(), running()));
        TestWindow.await("it is followed", () -> house.listeners.containsKey("evening-1"));
        deliver(SampleSale.waiting("live", 0, SampleSale.ME).state("prepared").info());
        TestWindow.await("it gets its list", () -> house.said.size() == 1);
        assertThat(house.said.get(0).word().lots()).extracting(SaleLot::title).containsExactly("Lamp");
    }

    @Test
    void shouldAddAndCorrectLotsAfterAConfirmation(@TempDir Path folder) {
        openOn(SampleSale.waiting("live", 3, SampleSale.ME).open(1).info());
        TestWindow.run(() -> window.find(Ids.Sale.PAGE, SalePage.class)
                .updateLots(write(
                        folder.resolve("list.csv"), "lot,title,start price\n2,Vase with a crack,0\n3a,Late lot,0\n")));
        TestWindow.await("what it would change", () -> window.find(Ids.Sale.FORM_UNDERSTOOD, Label.class)
                .getText()
                .startsWith("1 to add, 1 to change"));
        assertThat(house.said).isEmpty();
        robot.clickOn("#" + Ids.yes(Ids.Sale.LIST_QUESTION));
        TestWindow.await("the list", () -> house.said.size() == 1);
        assertThat(house.said.get(0).word().lots()).extracting(SaleLot::number).containsExactly("2", "3a");
    }

    private static Path write(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
