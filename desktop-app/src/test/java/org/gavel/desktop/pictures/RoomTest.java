package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Ledger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxRobot;

/** Runs a silent sale with tickets as its clerk and as a buyer, in the window and on a simulated cluster. */
@Tag("release")
class RoomTest {
    private final FxRobot robot = new FxRobot();
    private final Studio studio = new Studio(1_200, 780);
    private final AuctionHouse house = studio.app().house();
    private String sale;

    @BeforeEach
    void prepare() {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 100, "€", Steps.USUAL);
        sale = studio.answer(house.startSale(SaleRequest.of("fair", "Fair", terms)))
                .auctionId();
        say(SaleWord.lots(List.of(
                aLot("1", "Quilt").start(40_00).increment(5_00).build(),
                SaleLot.atFixedPrice("2", LotTexts.of("Dinner ticket", null), 10_00, 4))));
        studio.open(ScreenId.AUCTIONS);
        studio.press(Ids.Sale.part("clerk"));
    }

    @AfterEach
    void close() {
        studio.close();
    }

    private void say(SaleWord command) {
        assertThat(studio.answer(house.say(sale, command)).accepted()).isTrue();
    }

    private void begin() {
        say(SaleWord.begin());
        studio.awaitText("#" + Ids.Sale.CLERK_LOT, "Fair");
    }

    private void fill(String selector, String text) {
        TestWindow.run(() -> {
            studio.app().scene().getRoot().applyCss();
            TextField field = (TextField) studio.app().scene().lookup(selector);
            field.requestFocus();
            field.setText(text);
        });
    }

    private void type(String line) {
        fill("#" + Ids.Sale.CLERK_LINE, line);
        robot.push(KeyCode.ENTER);
    }

    private void choose(String item) {
        TestWindow.run(() -> ((MenuButton) studio.app().scene().lookup("#" + Ids.Sale.MORE))
                .getItems().stream()
                        .filter(one -> item.equals(one.getText()))
                        .findFirst()
                        .orElseThrow()
                        .fire());
    }

    private void answer(String dialog, String text) {
        fill("#" + dialog + " .text-field", text);
        studio.press(Ids.yes(dialog));
    }

    @Test
    void shouldShowTheClerkTheOpenLotsAndTheTimeLeft() {
        begin();
        studio.awaitText(".clerk-side", "2 lots are open");
        studio.awaitText("#" + Ids.Sale.CLERK_PRICE, "59:");
        studio.awaitText(".clerk-leader", "closes at");
    }

    @Test
    void shouldConfirmAPaperBidWithItsLot() {
        begin();
        type("#1 17 45");
        studio.awaitText("#" + Ids.Sale.CLERK_ANSWER, "Lot 1, Quilt · Paddle 17: €45");
    }

    @Test
    void shouldNotCallAPreparedSaleOpen() {
        studio.press(Ids.Sale.BACK);
        studio.awaitText(".item-time", "Upcoming");
        say(SaleWord.begin());
        studio.awaitText(".item-time", "Open");
    }

    @Test
    void shouldSellTicketsToSeveralPaddlesAndToTheUser() {
        begin();
        studio.press(Ids.Sale.part("lots"));
        fill("#" + Ids.Sale.PAGE + " .text-field", "Dinner");
        robot.push(KeyCode.ENTER);
        studio.press("bid-more");
        studio.press("bid-button");
        studio.awaitText("#bid-question", "Buy 2 for €20?");
        studio.press("bid-yes");
        studio.awaitText("#bid-message", "You bought 2 for €20.");
        studio.awaitText("#" + Ids.Sale.MINE, "to pay €20");
        studio.awaitText("#" + Ids.Sale.PAGE, "2 sold, 2 left");

        studio.press(Ids.Sale.part("clerk"));
        type("#2 5 8 13 buy");
        studio.awaitText(
                "#" + Ids.Sale.CLERK_ANSWER,
                "Paddle 5 bought lot 2. Paddle 8 bought lot 2. Paddle 13: lot 2 is sold out.");
        assertThat(studio.answer(house.ledger()).bills())
                .extracting(Bill::totalCents)
                .containsExactlyInAnyOrder(20_00L, 10_00L, 10_00L);
    }

    @Test
    void shouldChangeTheClosingTimeTheTitleAndTheCurrency() {
        choose("Set the closing time…");
        answer("sale-closes", VirtualTime.clock().today().plusDays(2) + " 9:30pm");
        studio.awaitText(".clerk-leader", "21:30");
        choose("Change the currency…");
        answer("sale-currency", "$");
        choose("Change the title…");
        answer("sale-rename", "Winter fair");
        studio.awaitText("#" + Ids.Sale.TITLE, "Winter fair");

        assertThat(studio.answer(house.sale(sale)).currency()).isEqualTo("$");
        studio.press(Ids.Sale.BACK);
        studio.awaitText(".item-card", "Winter fair");
    }

    @ParameterizedTest
    @ValueSource(strings = {"results-void", "results-reoffer"})
    void shouldAskBeforeACollectedLotComesOffItsBill(String dialog) {
        begin();
        say(SaleWord.bid("1", 45_00, 17));
        say(SaleWord.closeLots("1"));
        Ledger ledger;
        do { // The ledger learns of a sold lot after the auctioneer has answered.
            ledger = studio.answer(house.ledger());
        } while (ledger.bills().stream().noneMatch(bill -> bill.totalCents() > 0));
        studio.answer(house.record(ledger.changes().collect(ledger.guest("17")), ""));
        studio.press(Ids.Sale.part("results"));
        studio.awaitText("#" + Ids.Sale.RESULTS, "€45");
        TestWindow.run(() -> ((TableView<?>) studio.app().scene().lookup("#" + Ids.Sale.RESULTS))
                .getSelectionModel()
                .select(0));

        studio.press(dialog + "-lot");
        studio.press(Ids.yes(dialog));
        studio.awaitText("#entry-doubt", "Lot 1 was already collected by paddle 17.");
        assertThat(studio.answer(house.ledger()).row(sale, "1").isSold()).isTrue();

        studio.press(Ids.yes("entry-doubt"));
        studio.pass(2_000);
        assertThat(studio.answer(house.ledger()).row(sale, "1").isSold()).isFalse();
    }

    @Test
    void shouldTakeACancelledSaleOffTheBoard() {
        begin();
        say(SaleWord.buyNow("2", 10_00, 5));
        choose("Cancel the sale…");
        studio.press(Ids.yes("sale-cancel"));

        studio.passUntil(
                "the sale is gone",
                () -> !studio.shows(Ids.Sale.PAGE) && studio.app().board().get().isEmpty());
        assertThat(studio.answer(house.ledger()).bills()).isEmpty();
    }
}
