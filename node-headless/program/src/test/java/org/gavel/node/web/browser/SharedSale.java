package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.Phone.API;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.web.Phone;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;

/**
 * Lets the tests of a class share a cluster, a sale and a browser. Each test gets a fresh phone and a lot of its own,
 * which starts at €10, rises by €1 and can be bought for €500. It fails if the browser's console shows an error.
 */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SharedSale {
    Venue venue;
    Page page;
    String sale;
    String lot;
    /** Names the test's lot. */
    String title;

    private Phone rival;
    private int lots;

    Device device() {
        return Device.USUAL;
    }

    @BeforeAll
    void startSale() throws Exception {
        venue = new Venue(null, device());
        page = venue.page;
        sale = venue.cluster.startSale(
                new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 100, "€", Steps.USUAL),
                List.of(aLot("A", "Teapot").start(10_00).increment(1_00).build()));
        rival = venue.cluster.phone(1).checkIn("Mika");
    }

    @AfterAll
    void stop() throws Exception {
        if (venue != null) {
            venue.close();
        }
    }

    @BeforeEach
    void prepare() throws Exception {
        venue.reset();
        addLot("Lamp " + (lots + 1), "", "");
    }

    @AfterEach
    void checkConsole() {
        venue.assertCleanConsole();
    }

    /** Adds a lot, which becomes the test's lot. */
    void addLot(String lotTitle, String description, String seller) throws Exception {
        lot = "" + ++lots;
        title = lotTitle;
        venue.cluster.command(
                sale,
                SaleWord.lots(List.of(aLot(lot, title)
                        .description(description)
                        .start(10_00)
                        .increment(1_00)
                        .seller(seller)
                        .buyNow(500_00)
                        .build())));
        for (Phone phone : List.of(venue.cluster.phone(0), rival)) {
            Eventually.USUALLY.holds("the web nodes know the lot", () -> phone.status(bidsPath()) == 200);
        }
    }

    /** Sets the event's language, and waits until both web nodes know it. */
    void setLanguage(String tag) throws Exception {
        WebCluster.await(venue.cluster.clerk().changeEvent(new EventChange.SetField(EventField.LANGUAGE, tag)));
        for (Phone phone : List.of(venue.cluster.phone(0), rival)) {
            Eventually.USUALLY.holds("the web nodes know the language", () -> phone.get(API + "/event")
                    .ok()
                    .get("language")
                    .getAsString()
                    .equals(tag));
        }
    }

    WebLinks links() {
        return new WebLinks(venue.east.url(), "");
    }

    /** Scans the lot's code and checks in, and returns the paddle. */
    int arriveAtLot(String name) throws Exception {
        page.open(links().lot(sale, lot));
        page.checkIn(name);
        page.find("heading", title);
        return page.paddle();
    }

    /** Has Mika send an {@code amountCents} or a {@code maximumCents}, which must be accepted. */
    void rivalBids(String field, long cents) throws Exception {
        assertThat(rival.bid(sale, lot, field, cents).ok().get("result").getAsString())
                .isEqualTo("accepted");
    }

    /** Asserts the lot's bids, once the web node has caught up with all that the auctioneer has accepted. */
    void assertBids(String... expected) throws Exception {
        long seq = venue.cluster.command(sale, SaleWord.moveEnd("A", 1_000)).seq();
        Eventually.USUALLY.holds(
                "the web node has caught up",
                () -> rival.get(API + "/sales/" + sale).ok().get("seq").getAsLong() >= seq);
        assertThat(bids()).containsExactly(expected);
    }

    /** Returns the lot's bids, oldest first, each as a name and cents. */
    List<String> bids() throws Exception {
        List<String> bids = new ArrayList<>();
        for (JsonElement element : rival.get(bidsPath()).ok().getAsJsonArray("bids")) {
            JsonObject bid = element.getAsJsonObject();
            bids.add(0, bid.get("name").getAsString() + " " + bid.get("amountCents"));
        }
        return bids;
    }

    private String bidsPath() {
        return API + "/sales/" + sale + "/lots/" + lot + "/bids";
    }
}
