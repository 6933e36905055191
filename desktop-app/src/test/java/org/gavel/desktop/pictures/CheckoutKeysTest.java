package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Ledger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/** Serves a queue from the keyboard alone, in the window and on the simulated cluster of the manual's pictures. */
@Tag("release")
class CheckoutKeysTest {
    private final FxRobot robot = new FxRobot();

    @Test
    void shouldServeGuestsWithoutTheMouse() {
        try (Studio studio = new Studio(1_000, 700)) {
            AuctionHouse house = studio.app().house();
            List<Changes.Listed> guests = List.of(new Changes.Listed(17, "Ada"), new Changes.Listed(4, "Mika"));
            Ledger named = studio.answer(house.recordAll(Ledger.EMPTY.changes().guestList(guests), ""));
            studio.answer(house.record(named.changes().charge(named.guest("17"), "Dinner", 30_00, "€"), ""));
            studio.open(ScreenId.CHECKOUT);
            studio.passUntil("the bills are read", () -> studio.shows("checkout-search"));

            robot.write("17", 0).push(KeyCode.F6);
            awaitOutcome(studio, "Recorded: Ada (17) paid €30.00 (cash).");
            assertThat(TestWindow.call(() -> bottom(studio, "checkout-outcome")))
                    .as("the confirmation is in the upper half, clear of notifications")
                    .isLessThan(350);
            robot.write("4", 0)
                    .push(KeyCode.F3)
                    .write("Raffle", 0)
                    .push(KeyCode.TAB)
                    .write("5", 0)
                    .push(KeyCode.ENTER);
            awaitOutcome(studio, "Recorded: charged Mika (4) €5.00 for Raffle.");
            robot.push(KeyCode.F7);
            awaitOutcome(studio, "Recorded: Mika (4) paid €5.00 (card).");
            robot.push(KeyCode.SHORTCUT, KeyCode.Z);
            awaitOutcome(studio, "Recorded: took back “Mika (4) paid €5.00 (card)”.");

            assertThat(studio.answer(house.ledger()).unpaid())
                    .extracting(bill -> bill.guest().name())
                    .containsExactly("Mika");
            robot.write("ad", 0);
            TestWindow.await("the next guest is shown", () -> text(studio, "checkout-guest")
                    .equals("Ada (17)"));
        }
    }

    @Test
    void shouldAdmitADeskAfterTheSale() {
        try (Studio studio = new Studio(1_000, 700)) {
            AuctionHouse house = studio.app().house();
            SaleTerms terms = new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, "€", Steps.USUAL);
            String sale = studio.answer(house.startSale(SaleRequest.of("fair", "Fair", terms)))
                    .auctionId();
            for (SaleWord command : List.of(SaleWord.paddle(17, "Ada"), SaleWord.closeDesk(), SaleWord.end())) {
                studio.answer(house.say(sale, command));
            }
            studio.pass(10_000);
            studio.open(ScreenId.CHECKOUT);
            studio.passUntil("the bills are read", () -> studio.shows("checkout-search"));

            TestWindow.run(() -> studio.app().scene().getRoot().lookupAll(".menu-button").stream()
                    .flatMap(node -> node instanceof MenuButton menu ? menu.getItems().stream() : Stream.empty())
                    .filter(item -> "Admit a desk…".equals(item.getText()))
                    .forEach(MenuItem::fire));
            studio.passUntil("the dialog is open", () -> studio.shows("checkout-admit-id"));
            robot.write("00000000000000d0", 0).push(KeyCode.ENTER);

            awaitOutcome(studio, "The desk is admitted, and can now record payments.");
        }
    }

    private static void awaitOutcome(Studio studio, String outcome) {
        studio.passUntil(outcome, () -> text(studio, "checkout-outcome").equals(outcome));
    }

    private static double bottom(Studio studio, String id) {
        Node node = studio.app().scene().lookup("#" + id);
        return node.localToScene(node.getLayoutBounds()).getMaxY();
    }

    private static String text(Studio studio, String id) {
        return ((Labeled) studio.app().scene().lookup("#" + id)).getText();
    }
}
