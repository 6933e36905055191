package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.WebCluster.await;

import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.JoinCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Watches the real page while the organiser erases the names. */
@Tag("ci")
class ErasureInBrowserTest {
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

            page.awaitText(
                    "The organiser has erased the guests’ names, which signed this phone out.");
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
