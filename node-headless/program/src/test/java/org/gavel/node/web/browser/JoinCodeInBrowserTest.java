package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import java.util.Locale;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.JoinCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks in on the real page of a cluster that has a passphrase. */
@Tag("release")
class JoinCodeInBrowserTest {
    @Test
    void shouldAdmitOnlyGuestsWhoTypeOrScanTheJoinCode() throws Exception {
        ClusterKey key = Venue.key();
        String code = JoinCode.of(key);
        try (Venue venue = new Venue(key, Device.USUAL)) {
            String sale = venue.cluster.startSale(
                    List.of(aLot("1", "Lamp").start(10_00).increment(1_00).build()));
            Page page = venue.page;

            venue.reset();
            venue.expectStatus(401, "/bidders");
            page.open(venue.east.url());
            page.type("textbox", "Your name", "Anna");
            page.type("textbox", "Join code", "AAAAAAAAAA");
            page.tap("Check in");
            page.awaitIn("alert", "*", "The join code is not right.");
            assertThat(page.text()).doesNotContain("Lamp", "Evening", "Look at the lots");
            page.type("textbox", "Join code", Page.inDigits('٠', code.toLowerCase(Locale.ROOT)));
            page.tap("Check in");
            page.find("link", "Lamp*");
            venue.assertCleanConsole();

            venue.reset();
            venue.east.allowCompression();
            page.open(new WebLinks(venue.east.url(), code).lot(sale, "1"));
            page.find("heading", "Evening");
            assertThat(page.has("textbox", "Join code")).isFalse();
            assertThat(page.address()).doesNotContain(code);
            page.checkIn("Ben");
            page.tap("Bid EUR 10.00");
            page.awaitAnnounced("You are winning Lamp.");
            venue.assertCleanConsole();
        }
    }
}
