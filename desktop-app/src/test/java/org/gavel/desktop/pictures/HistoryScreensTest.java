package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkCommands;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.StartRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/** Settles disputes and removes a joker on a simulated cluster. {@code -Dgavel.review=FOLDER} saves screenshots. */
@Tag("release")
class HistoryScreensTest {
    private final Studio studio = new Studio(1_366, 768);
    private final AuctionHouse house = studio.app().house();
    private String id;

    @BeforeEach
    void allowOnlyScriptedBids() {
        studio.dismissBidders();
    }

    @AfterEach
    void close() {
        studio.close();
    }

    private void say(SaleWord... commands) {
        for (SaleWord command : commands) {
            studio.answer(ClerkCommands.require(house, id, command));
        }
    }

    private <T> T as(String name, Function<AuctionClient, CompletableFuture<T>> request) {
        return studio.answer(studio.inWorld(world -> request.apply(studio.bidder(world, name))));
    }

    private void expect(String state, String selector, String... texts) throws IOException {
        for (String text : texts) {
            studio.awaitText(selector, text);
        }
        String folder = System.getProperty("gavel.review");
        if (folder != null) {
            studio.watch(500);
            PngFile.write(
                    TestWindow.call(() -> studio.app().scene().snapshot(null)),
                    Path.of(folder, "history-" + state + ".png"));
        }
    }

    @Test
    void shouldShowWhoEndedAnotherUsersAuction() throws IOException {
        id = as("Noa", client -> client.start(new StartRequest("lamp", 600_000L, null, null, null, true, null)))
                .auctionId();
        as("Noa", client -> client.say(id, SaleWord.maximum("", 95_00, 0)));
        studio.pass(3_000);
        as("Ben", client -> client.bid(id, 70_00, null));
        studio.answer(house.bid(id, 50_00, null));
        studio.open(ScreenId.AUCTIONS);
        expect("running", "#bid-ladder", "Bid refused", "maximum");

        studio.press(Ids.Auctions.END);
        studio.press(Ids.yes(Ids.Auctions.END_QUESTION));
        expect("ended", "#bid-ladder", "Ended early by " + Studio.BIDDER, "Sold");
    }

    @Test
    void shouldRemoveAJokersBidsAndKeepThemInTheHistoryAfterTheEnd() throws IOException {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 600_000, 0, 0, 0, "€", Steps.USUAL);
        id = studio.answer(house.startSale(SaleRequest.of("fair", "Fair", terms)))
                .auctionId();
        say(
                SaleWord.lots(List.of(lot("1", "Quilt"), lot("2", "Cake"), lot("3", "Kite"))),
                SaleWord.paddle(4, "Anna"),
                SaleWord.paddle(5, "Joker"),
                SaleWord.begin(),
                SaleWord.maximum("1", 95_00, 4),
                SaleWord.bid("1", 80_00, 5),
                SaleWord.bid("1", 400_00, 5),
                SaleWord.bid("2", 50_00, 5),
                SaleWord.bid("3", 90_00, 5),
                SaleWord.closeLots("2"));
        studio.pass(5_000);
        studio.open(ScreenId.CHECKOUT);
        studio.type("checkout-search", "5");
        studio.awaitText(".gavel", "Joker");
        new FxRobot().type(KeyCode.F4);
        studio.press("guest-phone-block");
        expect(
                "preview",
                "#guest-blocked-text",
                "Lot 1 (Quilt): 2 bids",
                "Afterwards: €30 by Anna",
                "Afterwards: none",
                "Lot 2 (Cake): the guest has won it");
        studio.press(Ids.no("guest-blocked"));
        studio.pass(2_000);
        new FxRobot().type(KeyCode.F4);
        expect("blocked", "#guest-phone", "Remove bids…");
        studio.press("guest-phone-remove-bids");
        studio.press(Ids.yes("guest-blocked"));
        studio.open(ScreenId.AUCTIONS);
        expect("removed", "#bid-ladder", "2 bids removed");
        studio.press(Ids.Sale.part("clerk"));
        expect("clerk", ".sale-page", "were removed");
        studio.press(Ids.Sale.part("lots"));

        say(SaleWord.closeLots("1"));
        studio.pass(3_000);
        as("Ben", client -> client.say(id, SaleWord.bid("1", 99_00, 0)));
        say(SaleWord.closeLots(""));
        studio.pass(20_000);
        studio.press("history-details");
        expect(
                "table",
                "#history-table",
                "Bid refused",
                "Ben",
                "Bidding closed",
                "clerk " + Studio.BIDDER,
                "struck out",
                "maximum");
    }

    @Test
    void shouldTakeBackTheDisputedGuestsBidAfterAPreview() throws IOException {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 600_000, 0, 0, 0, "€", Steps.USUAL);
        id = studio.answer(house.startSale(SaleRequest.of("fair", "Fair", terms)))
                .auctionId();
        say(
                SaleWord.lots(List.of(lot("1", "Quilt"))),
                SaleWord.paddle(4, "Anna"),
                SaleWord.paddle(5, "Ben"),
                SaleWord.begin(),
                SaleWord.maximum("1", 95_00, 4),
                SaleWord.bid("1", 50_00, 5));
        studio.open(ScreenId.AUCTIONS);
        studio.awaitText("#bid-ladder", "Ben");
        studio.press("history-details");
        studio.awaitText("#history-table", "Ben");
        TestWindow.run(() -> ((TableView<?>) studio.app().scene().lookup("#history-table"))
                .getSelectionModel()
                .selectFirst());
        studio.press("history-undo");
        expect("undo", "#history-undo-question", "from €55 by Anna (4) to €50 by Ben (5)");
        studio.press(Ids.yes("history-undo-question"));
        expect("undone", "#history-table", "struck out");

        assertThat(studio.answer(house.sale(id)).lot("1").highBidder().paddle()).isEqualTo(5);
    }

    @Test
    void shouldTellTheUserWhoLeadsAgainOrPaysLess() throws IOException {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 600_000, 0, 0, 0, "€", Steps.USUAL);
        id = as("Noa", client -> client.startSale(SaleRequest.of("fair", "Fair", terms)))
                .auctionId();
        as("Noa", client -> client.say(id, SaleWord.lots(List.of(lot("1", "Quilt"), lot("2", "Cake")))));
        as("Noa", client -> client.say(id, SaleWord.begin()));
        studio.open(ScreenId.AUCTIONS);
        studio.awaitText(".sale-page", "Quilt");
        say(SaleWord.bid("1", 40_00, 0), SaleWord.maximum("2", 95_00, 0));
        as("Noa", client -> client.say(id, SaleWord.bid("1", 80_00, 5)));
        as("Noa", client -> client.say(id, SaleWord.bid("2", 80_00, 5)));
        studio.awaitText(".sale-page", "€85");

        as("Noa", client -> client.say(id, SaleWord.removeBids(5, "")));
        expect("told", ".gavel", "You are the high bidder again", "The price has fallen");
    }

    @Test
    void shouldKeepTheCorrectionsInReachAndNameThePresentBuyer() throws IOException {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 600_000, 0, 0, 0, "€", Steps.USUAL);
        id = studio.answer(house.startSale(SaleRequest.of("fair", "Fair", terms)))
                .auctionId();
        say(
                SaleWord.lots(List.of(lot("1", "Quilt"), lot("2", "Cake"))),
                SaleWord.begin(),
                SaleWord.bid("1", 30_00, 3),
                SaleWord.bid("1", 40_00, 4),
                SaleWord.bid("1", 50_00, 5),
                SaleWord.closeLots("1"));
        studio.pass(5_000);
        studio.open(ScreenId.AUCTIONS);
        studio.awaitText(".sale-page", "Quilt");
        studio.press(Ids.Sale.part("results"));
        studio.awaitText("#" + Ids.Sale.RESULTS, "Quilt");
        TestWindow.run(() -> ((TableView<?>) studio.app().scene().lookup("#" + Ids.Sale.RESULTS))
                .getSelectionModel()
                .selectFirst());
        studio.press("results-runner-up-lot");
        studio.press(Ids.yes("results-runner-up"));
        expect("corrected", ".gavel", "Recorded");

        assertThat(TestWindow.call(() -> bounds("#" + Ids.TOASTS).intersects(bounds("#results-correct-lot"))))
                .isFalse();
        studio.press("results-runner-up-lot");
        expect("third-bidder", ".gavel", "It is now sold to paddle 4 for €40.");
    }

    private Bounds bounds(String selector) {
        studio.app().scene().getRoot().layout();
        Node node = studio.app().scene().lookup(selector);
        return node.localToScene(node.getLayoutBounds());
    }

    private static SaleLot lot(String number, String title) {
        return aLot(number, title).start(30_00).increment(5_00).build();
    }
}
