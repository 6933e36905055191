package org.gavel.desktop.pictures;

import java.util.List;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.Protection;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.ledger.Change;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the primary buttons through an event's sale, in the window and on a simulated cluster. */
@Tag("release")
class NextStepTest {
    private final Studio studio = new Studio(1_366, 768);
    private final EveningTour evening = new EveningTour(studio, Sample.USUAL, (state, scene) -> {});
    private final AuctionHouse house = studio.app().house();
    private final FakeEvent event = new FakeEvent();
    private String sale;

    @BeforeEach
    void addSale() {
        studio.openEvent(event, "Fair");
        sale = evening.add("Evening", SaleWay.LIVE);
        studio.open(ScreenId.AUCTIONS);
    }

    @AfterEach
    void close() {
        studio.close();
    }

    private void pressPrimary(String id, String text) {
        studio.awaitText("#" + id + ".accent", text);
        studio.press(id);
    }

    private void sellEverything() {
        evening.say(
                sale,
                evening.lots(),
                SaleWord.paddle(17, "Ada"),
                SaleWord.begin(),
                SaleWord.bid("1", 90_00, 23),
                SaleWord.sold("1"),
                SaleWord.next("2"),
                SaleWord.bid("2", 60_00, 17),
                SaleWord.sold("2"));
    }

    @Test
    void shouldLeadFromAnEmptySaleToItsFirstLot() {
        pressPrimary("sales-next-" + sale, "Add a lot");
        studio.type("lot-editor-title", "Quilt");
        studio.type("lot-editor-start-price", "5");
        studio.press(Ids.yes(Ids.Sale.LOT_EDITOR));
        studio.passUntil("the lot is saved", () -> !studio.shows("lot-editor-title"));
        studio.press(Ids.Sale.BACK);
        pressPrimary("sales-next-" + sale, "Start bidding…");
        pressPrimary(Ids.yes("start-sale"), "Start bidding");
        studio.awaitText("#" + Ids.Sale.CLERK_LOT, "Quilt");
    }

    @Test
    void shouldEndASaleFromItsRowAndShowItsCorrectedAmount() {
        sellEverything();
        studio.awaitText("#sales-total", "€150 so far");
        studio.awaitText("#sales-row-" + sale, "No lots are left");
        pressPrimary("sales-next-" + sale, "End the sale…");
        studio.press(Ids.yes(Ids.Sale.END_QUESTION));
        studio.answer(
                house.record(studio.answer(house.ledger()).changes().correct(sale, "2", 17, null, 70_00L), "misheard"));
        studio.awaitText("#sales-total", "€160 in total");
        studio.press("sales-next-" + sale);
        studio.awaitText("#" + Ids.Sale.RESULTS, "Quilt");
    }

    @Test
    void shouldOfferTheEndOnTheOverview() {
        sellEverything();
        studio.open(ScreenId.OVERVIEW);
        pressPrimary("ready-selling", "End the sale…");
        studio.press(Ids.yes(Ids.Sale.END_QUESTION));
        studio.awaitText("#ready-selling-detail", "Bidding has ended");
    }

    @Test
    void shouldNotCallASalePausedWhileThisComputerIsCutOff() {
        sellEverything();
        event.report(event.withoutDesk2(Protection.Kind.CUT_OFF));
        studio.awaitText("#sales-row-" + sale, "Unknown");
        studio.awaitText("#bidding-chip", "Bidding unknown");
        studio.awaitText("#sales-next-" + sale, "Open");
    }

    private void openClerk() {
        studio.open(ScreenId.OVERVIEW);
        studio.press("overview-view-" + sale);
        studio.press(Ids.Sale.part("clerk"));
    }

    @Test
    void shouldLeadTheClerkFromTheLastLotToTheResults() {
        openClerk();
        studio.awaitText(".clerk-keys .accent", "Add a lot");
        sellEverything();
        pressPrimary(Ids.Sale.key('N'), "End the sale…");
        studio.press(Ids.yes(Ids.Sale.END_QUESTION));
        pressPrimary(Ids.Sale.key('N'), "Results");
        pressPrimary("results-checkout", "Checkout");
    }

    @Test
    void shouldWriteTheLogAndTheHistoryWithoutBareNumbers() {
        openClerk();
        studio.answer(studio.inWorld(world -> studio.bidder(world, "").record(new Change.Title("Fair"), "")));
        sellEverything();
        studio.answer(studio.inWorld(world -> studio.bidder(world, "Kim").say(sale, SaleWord.clerk())));
        for (String line :
                List.of("Lot 1: paddle 23 bids €90", "Lot 2: Ada (paddle 17) bids €60", "The sale has a new clerk")) {
            studio.awaitText("#" + Ids.Sale.CLERK_SAID, line);
        }
        studio.open(ScreenId.CHECKOUT);
        studio.passUntil("the bills are read", () -> studio.shows("checkout-search"));
        studio.press("checkout-history");
        studio.awaitText("#checkout-entries", "Gavel");
    }
}
