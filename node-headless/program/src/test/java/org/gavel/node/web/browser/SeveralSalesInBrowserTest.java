package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.WebCluster.await;

import java.util.List;
import java.util.Locale;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the real page at an evening in lira with two sales. */
@Tag("release")
class SeveralSalesInBrowserTest {
    private static String start(Venue venue, String title, String lot) throws Exception {
        SaleTerms terms = new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 0, "₺", Steps.USUAL);
        String sale = await(
                        venue.cluster.clerk().startSale(SaleRequest.of(title.toLowerCase(Locale.ROOT), title, terms)))
                .auctionId();
        venue.cluster.command(
                sale, SaleWord.lots(List.of(SaleLot.takingBids("1", LotTexts.of(lot, ""), 10_00, 1_00, 0, 0))));
        venue.cluster.command(sale, SaleWord.begin());
        return sale;
    }

    @Test
    void shouldTakeTheCurrencysFullNameAndListEndedLotsUnderTheirSales() throws Exception {
        try (Venue venue = new Venue(null, Device.SMALLEST)) {
            Page page = venue.page;
            for (int i = 0; i < WebCluster.NODES_FOR_ONE_SALE; i++) {
                venue.cluster.add(false);
            }
            Eventually.USUALLY.holds(
                    "the nodes for a second sale have joined",
                    () -> await(venue.cluster.clerk().status()).nodes().size() == 2 * WebCluster.NODES_FOR_ONE_SALE);
            String morning = start(venue, "Morning", "Teapot");
            String evening = start(venue, "Evening", "Rug");
            venue.reset();
            page.open(venue.east.url());
            page.checkIn("Anna");
            page.tap("link", "Teapot*");

            page.bidOtherAmount("50 Türk lirası");
            page.awaitAnnounced("Your bid of ₺50 was accepted.");

            venue.cluster.command(morning, SaleWord.closeLots("1"));
            venue.cluster.command(evening, SaleWord.closeLots("1"));
            page.open(venue.east.url());
            page.awaitText("2 lots, you won 1");
            assertThat(page.text()).contains("Morning Teapot", "Evening Rug");
            venue.assertCleanConsole();
        }
    }
}
