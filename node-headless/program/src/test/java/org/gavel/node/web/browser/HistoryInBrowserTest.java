package org.gavel.node.web.browser;

import static org.gavel.node.web.WebCluster.await;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.ledger.Changes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a lot's page settles a guest's questions about its bids. */
@Tag("release")
class HistoryInBrowserTest {
    @Test
    void shouldShowRemovedBidsTheClosingTimeAndALateAttemptBesideItsOwnLot() throws Exception {
        try (Venue venue = new Venue(null, Device.USUAL)) {
            Page page = venue.page;
            WebCluster cluster = venue.cluster;
            SaleTerms terms = new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 0, "€", Steps.USUAL);
            String sale = await(cluster.clerk().startSale(SaleRequest.of("eve", "Evening", terms)))
                    .auctionId();
            cluster.command(
                    sale,
                    SaleWord.lots(List.of(
                            aLot("1", "Teapot").start(10_00).increment(1_00).build(),
                            aLot("2", "Vase").start(10_00).increment(1_00).build())));
            cluster.command(sale, SaleWord.begin());
            venue.reset();
            page.open(venue.east.url());
            page.checkIn("Anna");
            page.tap("link", "Teapot*");
            leadWithMaximum(page, "30");
            cluster.phone(0)
                    .checkIn("Joker")
                    .bid(sale, "1", "amountCents", 90_00)
                    .ok();
            page.awaitText("Outbid on Teapot");
            int joker = cluster.awaitLot(sale, "1", lot -> lot.priceCents() == 90_00)
                    .highBidder()
                    .paddle();
            cluster.command(sale, SaleWord.removeBids(joker, ""));
            page.awaitText("You have the highest bid on Teapot again");
            page.awaitText("Taken back");
            page.awaitText("Your maximum of €30 was shown as a bid");

            page.tap("Bid €11");
            cluster.command(sale, SaleWord.of(SaleAction.CLOSE_LOTS, "1", ""));
            page.awaitText("Bidding closed ·");
            page.tap("Bid €11");
            page.awaitText("Your last bid · €11");
            page.awaitText("was not accepted");
            page.back();
            page.tap("link", "Vase*");
            page.awaitNoText("was not accepted");
            venue.assertCleanConsole();
        }
    }

    @Test
    void shouldShowASecondChanceAndItsVoidWithoutTheirReasons() throws Exception {
        try (Venue venue = new Venue(null, Device.USUAL)) {
            Page page = venue.page;
            WebCluster cluster = venue.cluster;
            SaleTerms terms = new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 0, "€", Steps.USUAL);
            String sale = await(cluster.clerk().startSale(SaleRequest.of("eve", "Evening", terms)))
                    .auctionId();
            cluster.command(
                    sale,
                    SaleWord.lots(List.of(
                            aLot("1", "Teapot").start(35_00).increment(1_00).build())));
            cluster.command(sale, SaleWord.begin());
            venue.reset();
            page.open(venue.east.url());
            page.checkIn("Anna");
            page.tap("link", "Teapot*");
            leadWithMaximum(page, "35");
            cluster.command(sale, SaleWord.bid("1", 50_00, 7));
            cluster.command(sale, SaleWord.closeLots("1"));
            page.awaitText("Bidding closed ·");

            Changes changes = await(cluster.clerk().ledger()).changes();
            await(cluster.clerk().record(changes.sellToRunnerUp(sale, "1"), "Tom has left"));
            page.awaitText("Sale corrected by the desk");
            await(cluster.clerk().record(changes.voidSale(sale, "1"), "Tom has left"));
            page.awaitText("Sale cancelled by the desk");
            page.awaitNoText("Tom has left");
            venue.assertCleanConsole();
        }
    }

    @Test
    void shouldSayThatABidWasTakenBack() throws Exception {
        try (Venue venue = new Venue(null, Device.USUAL)) {
            Page page = venue.page;
            WebCluster cluster = venue.cluster;
            SaleTerms terms = new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 0, "€", Steps.USUAL);
            String sale = await(cluster.clerk().startSale(SaleRequest.of("eve", "Evening", terms)))
                    .auctionId();
            cluster.command(
                    sale,
                    SaleWord.lots(List.of(
                            aLot("1", "Teapot").start(10_00).increment(2_00).build())));
            cluster.command(sale, SaleWord.begin());
            cluster.command(sale, SaleWord.bid("1", 50_00, 7));
            venue.reset();
            page.open(venue.east.url());
            page.checkIn("Anna");
            page.tap("link", "Teapot*");
            leadWithMaximum(page, "80");
            int anna = cluster.awaitLot(sale, "1", lot -> lot.highBidder().paddle() != 7)
                    .highBidder()
                    .paddle();

            cluster.command(sale, SaleWord.undoOf("1", anna, ""));

            page.awaitText("Your bid on Teapot was taken back");
            page.awaitNoText("Outbid");
            venue.assertCleanConsole();
        }
    }

    /** The page reports no news of a lot while the guest's own bid on it is unanswered. */
    private static void leadWithMaximum(Page page, String amount) throws Exception {
        page.setMaximum(amount);
        page.awaitAnnounced("You are winning Teapot");
        page.find("button", "Bid €*");
        page.awaitText("By your maximum");
    }
}
