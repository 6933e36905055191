package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import java.util.Objects;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.screens.ledger.DoubtDialog;
import org.gavel.desktop.screens.ledger.EventSettingsDialog;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.testfx.api.FxRobot;

/** Works at the desk after a silent sale, in the window and on a simulated cluster. */
@Tag("ci")
class DeskTest {
    private final FxRobot robot = new FxRobot();
    private final Studio studio = new Studio(1_000, 700);
    private final AuctionHouse house = studio.app().house();
    private String sale;

    @BeforeEach
    void sell() {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 600_000, 0, 0, 0, "€", Steps.USUAL);
        sale = studio.answer(house.startSale(SaleRequest.of("fair", "Fair", terms)))
                .auctionId();
        for (SaleWord command : List.of(
                SaleWord.lots(List.of(
                        aLot("1", "Quilt")
                                .start(40_00)
                                .increment(5_00)
                                .seller("Sewing club")
                                .build(),
                        aLot("2", "Cake")
                                .start(10_00)
                                .increment(1_00)
                                .seller("Bakery")
                                .build())),
                SaleWord.paddle(4, "Ada"),
                SaleWord.paddle(5, "Ada"),
                SaleWord.begin(),
                SaleWord.bid("1", 60_00, 4),
                SaleWord.bid("2", 15_00, 5),
                SaleWord.closeLots(""))) {
            assertThat(studio.answer(house.say(sale, command)).accepted()).isTrue();
        }
        studio.pass(5_000);
    }

    @AfterEach
    void close() {
        studio.close();
    }

    private void serve(String paddle) {
        studio.open(ScreenId.CHECKOUT);
        studio.passUntil("the bills are read", () -> studio.shows("checkout-search"));
        robot.write(paddle, 0);
    }

    private void awaitOutcome(String outcome) {
        studio.passUntil(outcome, () -> studio.texts("#checkout-outcome").contains(outcome));
    }

    @Test
    void shouldListTheOpenLotsThatAGuestIsWinningBesideTheBill() {
        serve("4");
        studio.awaitText("#checkout-balances", "€60");
        assertThat(TestWindow.call(() -> studio.shows("checkout-open-lots"))).isFalse();

        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 600_000, 0, 0, 0, "€", Steps.USUAL);
        String late = studio.answer(house.startSale(SaleRequest.of("late", "Late", terms)))
                .auctionId();
        studio.answer(house.say(late, SaleWord.lots(List.of(aLot("1", "Vase").build()))));
        studio.answer(house.say(late, SaleWord.begin()));
        studio.answer(house.say(late, SaleWord.bid("1", 25_00, 4)));
        studio.passUntil("the note is shown", () -> studio.shows("checkout-open-lots"));
        studio.awaitText("#checkout-open-lots", "provisional. The guest is winning Vase (Late, lot 1) at €25");
        studio.awaitText("#checkout-balances", "To pay so far");

        studio.answer(house.say(late, SaleWord.closeLots("")));
        studio.passUntil("the note is gone", () -> !studio.shows("checkout-open-lots"));
    }

    @Test
    void shouldMergeANamesakeTakeAPartAndAskBeforeUnpaidLotsLeave() {
        serve("4");
        studio.awaitText("#checkout-namesake", "Same name: Ada (5)");
        robot.push(KeyCode.SHORTCUT, KeyCode.M);
        studio.awaitText("#checkout-merge", "Ada (5) has a bill of €15.");
        robot.push(KeyCode.ENTER);
        awaitOutcome("Recorded: merged the bill of paddle 5 into that of paddle 4.");

        robot.push(KeyCode.F12).write("450", 0).push(KeyCode.ENTER);
        studio.awaitText("#entry-doubt", "owes €75.00, so €450.00 is €375.00 too much");
        robot.push(KeyCode.ESCAPE);
        robot.push(KeyCode.F12).write("45", 0).push(KeyCode.ENTER);
        awaitOutcome("Recorded: Ada (4, 5) paid €45.00 (cash).");

        robot.push(KeyCode.F9);
        studio.awaitText("#entry-doubt", "Ada (4, 5) still owes €30.00.");
        robot.push(KeyCode.ENTER);
        assertThat(studio.answer(house.ledger()).rows()).noneMatch(ResultRow::collected);

        studio.press("checkout-totals");
        assertThat(TestWindow.call(() -> studio.texts("#grand-total")))
                .contains("€75", "Paid (cash)", "€45", "Still due", "€30", "Sewing club", "€60");
        robot.push(KeyCode.ESCAPE);

        serve("5");
        robot.push(KeyCode.F7).push(KeyCode.F9);
        studio.awaitText("#checkout-collected", "Collected");
    }

    @Tag("release")
    @ParameterizedTest
    @EnumSource(names = {"AUCTIONS", "CHECKOUT"})
    void shouldKeepANoticeFromAnyScreenOffTheAmountDue(ScreenId origin) {
        serve("4");
        studio.awaitText("#checkout-balances", "€60");

        TestWindow.run(() -> {
            studio.app().open(origin);
            for (int i = 0; i < 3; i++) {
                studio.app()
                        .notify(Notice.of("Saved", "The results are saved.").withAction("Open the folder", () -> {}));
            }
            studio.app().open(ScreenId.CHECKOUT);
            Parent root = studio.app().scene().getRoot();
            root.applyCss();
            root.layout();

            Bounds due = inScene(root.lookup("#checkout-balances .figure"));
            assertThat(root.lookupAll(".toast")).isNotEmpty().noneMatch(toast -> inScene(toast)
                    .intersects(due));
        });
    }

    private static Bounds inScene(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }

    private void openResults() {
        studio.open(ScreenId.AUCTIONS);
        TestWindow.run(() -> studio.app().selectedAuction().set(sale));
        studio.pass(1_000);
        if (TestWindow.call(() -> studio.shows(Ids.Sale.OPEN))) {
            studio.press(Ids.Sale.OPEN);
        }
        studio.press(Ids.Sale.part("results"));
        studio.awaitText("#" + Ids.Sale.RESULTS, "Quilt");
    }

    @Tag("release")
    @Test
    void shouldShowWhatEachSellerHasRaised() {
        openResults();
        TestWindow.run(() -> ((ChoiceBox<?>) studio.app().scene().lookup("#" + Ids.Sale.RESULTS_BY))
                .getSelectionModel()
                .select(2));
        studio.awaitText("#" + Ids.Sale.RESULTS, "Not sold");

        TestWindow.run(() -> {
            TableView<?> table = (TableView<?>) studio.app().scene().lookup("#" + Ids.Sale.RESULTS);
            assertThat(table.lookupAll(".table-cell"))
                    .filteredOn(
                            cell -> Objects.toString(((Labeled) cell).getText()).contains("€60"))
                    .singleElement()
                    .satisfies(cell -> assertThat(
                                    cell.localToScene(cell.getLayoutBounds()).getMaxX())
                            .isLessThanOrEqualTo(
                                    table.localToScene(table.getLayoutBounds()).getMaxX()));
        });
    }

    @Test
    void shouldEnterThePaperSheetsTogether() {
        openResults();
        studio.press("results-paper-bids");
        robot.write("1 5 55\n2 9 20\n3 4 20", 0);
        studio.awaitText("#paper-bids", "Line 3: the sale has no lot 3");
        robot.eraseText(6);
        studio.awaitText("#paper-bids", "does not beat €60.00 by Ada (4)");
        studio.press(Ids.yes("paper-bids"));
        studio.awaitText("#" + DoubtDialog.ID, "Paddle 9 has neither a name nor a bid");
        robot.type(KeyCode.ESCAPE);
        studio.awaitText("#paper-bids", "does not beat €60.00 by Ada (4)");
        studio.press(Ids.yes("paper-bids"));
        studio.press(Ids.yes(DoubtDialog.ID));

        studio.awaitText("#" + Ids.Sale.RESULTS, "€15 to Ada (5)");
        assertThat(studio.answer(house.ledger()).bills())
                .extracting(Bill::totalCents)
                .containsExactlyInAnyOrder(60_00L, 20_00L);
    }

    @Tag("release")
    @Test
    void shouldKeepTheTypedSettingsWhenTheCurrencyIsRefused() {
        studio.answer(house.changeEvent(new EventChange.SetField(EventField.CURRENCY, "€")));
        serve("4");
        TestWindow.run(() -> EventSettingsDialog.show(studio.app(), EventSettingsDialog.Focus.GOAL));
        studio.passUntil("the dialog is open", () -> studio.shows("event-settings-goal"));
        robot.write("5,000", 0);
        setCurrencyAndSave("$");
        studio.awaitText(".root", "already have bills");
        setCurrencyAndSave("€");

        studio.pass(3_000);
        assertThat(studio.answer(house.currentWebDirectory()).event().goalCents())
                .isEqualTo(5_000_00);
    }

    private void setCurrencyAndSave(String currency) {
        TestWindow.run(() -> ((TextField) studio.app().scene().lookup("#event-settings-currency")).setText(currency));
        studio.press(Ids.yes(EventSettingsDialog.ID));
    }
}
