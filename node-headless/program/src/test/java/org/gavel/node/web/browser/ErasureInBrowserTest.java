package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.WebCluster.await;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.web.Phone;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.JoinCode;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Watches the real page while the organiser erases the names. */
@Tag("release")
class ErasureInBrowserTest {
    @Test
    void shouldShowAVisitorThePseudonymsAndStillTheDescription() throws Exception {
        try (Venue venue = new Venue(null, Device.USUAL)) {
            WebCluster cluster = venue.cluster;
            Page page = venue.page;
            venue.reset();
            String sale = cluster.startSale(List.of(
                    aLot("1", "Lamp").description("Made of brass").start(10_00).build()));
            page.open(new WebLinks(venue.east.url(), "").lot(sale, "1"));
            page.tap("Look at the lots first");
            page.awaitText("Made of brass");
            cluster.phone(0)
                    .checkIn("Annabel")
                    .bid(sale, "1", "amountCents", 10_00)
                    .ok();
            cluster.phone(0)
                    .checkIn("ANNABEL")
                    .bid(sale, "1", "amountCents", 20_00)
                    .ok();
            cluster.command(sale, SaleWord.closeLots("1"));
            Eventually.USUALLY.holds("the sale has finished", () -> {
                // The command fails while a lot is closing, and after the sale has ended.
                await(cluster.clerk().say(sale, SaleWord.end()).exceptionally(over -> null));
                return cluster.phone(0).get(Phone.API + "/sales/" + sale).text().contains("\"finished\"");
            });
            page.awaitText("Annabel");

            Eventually.USUALLY.holds(
                    "the sale's nodes are free, and the names are erased",
                    () -> await(cluster.clerk().eraseNames().handle((erasure, refusal) -> refusal == null)));

            page.until("the lot shows pseudonyms", () -> page.text().matches(".*Guest [A-Z] Paddle 501.*"));
            page.awaitText("Made of brass");
            assertThat(page.text()).doesNotContainIgnoringCase("Annabel").doesNotContain("GUest");
            page.reload();
            page.tap("Look at the lots first");
            page.awaitText("Made of brass");
        }
    }

    @Test
    void shouldSayThatErasingTheNamesHasSignedThePhoneOut() throws Exception {
        ClusterKey key = Venue.key();
        try (Venue venue = new Venue(key, Device.USUAL)) {
            Page page = venue.page;
            venue.reset();
            venue.expectStatus(401, "/");
            page.open(new WebLinks(venue.east.url(), JoinCode.of(key)).lot("evening-1", "1"));
            page.checkIn("Annabel");
            page.tap("link", "Paddle *");
            page.awaitText("With this code");

            await(venue.cluster.clerk().eraseNames());

            page.awaitText("The organiser has erased the guests’ names, which signed this phone out.");
            assertThat(page.announced()).doesNotContain("Wi-Fi");
            assertThat((String) page.script("return JSON.stringify(localStorage) + document.body.textContent"))
                    .doesNotContain("Annabel");

            page.open(venue.east.url());
            page.tap("I am a different guest");
            page.checkIn("Ben");
            int later = page.paddle();
            page.tap("link", "Paddle *");
            page.awaitText("With this code");
            await(venue.cluster.clerk().signOut(later));

            page.awaitText("This phone was signed out.");
            assertThat(page.announced()).doesNotContain("Wi-Fi");
            venue.assertCleanConsole();
        }
    }
}
