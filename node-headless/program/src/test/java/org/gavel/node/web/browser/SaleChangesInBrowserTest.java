package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.WebCluster.await;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import org.gavel.node.web.Phone;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that an open page follows a sale from its preparation to its cancellation. */
@Tag("release")
class SaleChangesInBrowserTest {
    @Test
    void shouldFollowTheTitleTheCurrencyAndTheClosingTimeAndDropACancelledSale() throws Exception {
        try (Venue venue = new Venue(null, Device.USUAL)) {
            Page page = venue.page;
            WebCluster cluster = venue.cluster;
            SaleTerms terms = new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 0, "€", Steps.USUAL);
            String sale = await(cluster.clerk().startSale(SaleRequest.of("eve", "Evning", terms)))
                    .auctionId();
            cluster.command(
                    sale,
                    SaleWord.lots(List.of(
                            aLot("1", "Teapot").start(10_00).increment(1_00).build())));
            venue.reset();
            page.open(venue.east.url());
            page.checkIn("Anna");
            page.awaitText("Not open yet");
            assertThat(page.text()).doesNotContain("Open");

            long closesAtMs = (System.currentTimeMillis() / 3_600_000 + 2) * 3_600_000;
            String time = ((String) page.script(
                            "return new Date(arguments[0]).toLocaleTimeString([], {hour: 'numeric', minute: '2-digit'})",
                            closesAtMs))
                    .split("\\h")[0];
            cluster.command(sale, SaleWord.title("Evening"));
            cluster.command(sale, SaleWord.currency("£"));
            cluster.command(sale, SaleWord.closes(closesAtMs));
            page.find("heading", "Evening");
            page.awaitText("£10");
            page.awaitText("It will close at " + time);

            cluster.command(sale, SaleWord.begin());
            page.awaitText("Bidding closes at " + time);
            page.tap("link", "Teapot*");
            page.tap("Bid £10");
            page.awaitAnnounced("You are winning Teapot");
            Phone rival = cluster.phone(0).checkIn("Mika");
            rival.bid(sale, "1", "amountCents", 20_00).ok();
            page.awaitText("Outbid on Teapot");

            venue.assertCleanConsole();
            // A request for the lot or its history that is on its way when the sale is cancelled finds no sale.
            venue.expectStatus(404, "/sales/" + sale + "/lots/1");
            await(cluster.clerk().cancelSale(sale, "a false start"));
            page.awaitText("This lot is not on sale");
            page.awaitNoText("Teapot");
            page.awaitIn("region", "Message", "The sale Evening was cancelled", "not on your bill");
            assertThat(rival.bid(sale, "1", "amountCents", 30_00).problem()).isEqualTo("404 no-such-sale");
            page.open(venue.east.url());
            page.awaitIn("main", "", "The sale Evening was cancelled");
            assertThat(page.text()).doesNotContain("There are no lots yet");
            assertThat(rival.get(Phone.API + "/sales").text() + rival.me()).doesNotContain(sale);
            venue.assertCleanConsole();
        }
    }
}
