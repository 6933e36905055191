package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.model.AuctionBidders;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.screens.cluster.ClusterIds;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.faults.FaultPlans;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Watches the multicast to bidders on a laptop's screen. {@code -Dgavel.review=FOLDER} saves the pictures. */
@Tag("release")
class BiddersInTheWindowTest {
    private static final String PANEL = "#" + ClusterIds.DELIVERIES;
    private static final String LEAVE = "ring-bid-leave";

    private final Studio studio = new Studio(1_366, 768);
    private String auction;

    @BeforeEach
    void bid() {
        auction = studio.answer(
                        studio.inWorld(world -> studio.bidder(world, "Seller").start(StartRequest.of("lamp", 600_000))))
                .auctionId();
        studio.awaitText("#ring-bid", "Bid 40.00");
        bid("Mika", 40_00);
        bid("Ada", 50_00);
        bidAsUser("55.00");
    }

    private void bid(String bidder, long cents) {
        Tour.accepted(studio.answer(
                studio.inWorld(world -> studio.bidder(world, bidder).bid(auction, cents, null))));
    }

    private void bidAsUser(String amount) {
        studio.awaitText("#ring-bid", "Bid " + amount);
        studio.pass(1_000);
        studio.press("bid-button");
        studio.passUntil("the user has joined", () -> studio.shows(LEAVE));
    }

    @AfterEach
    void close() {
        studio.close();
    }

    @Test
    void shouldShowAGapItsResendAndTheUnchangedOrder() {
        look("votes");
        studio.press(ClusterIds.SHOW_DELIVERIES);
        studio.awaitText(PANEL, "Sam Lee (you)");
        List<NodeView> nodes = studio.view().nodes();
        studio.app()
                .feed()
                .nodes()
                .inject(FaultPlans.lossToBidders(
                        nodes.stream().map(NodeView::uid).toList(), 40, 60_000));

        long cents = 55_00;
        while (texts(PANEL).stream().noneMatch(text -> text.startsWith("Holds"))) {
            long amount = cents += 5_00;
            assertThat(amount).as("the bids until one is held back").isLessThan(300_00);
            studio.inWorld(world -> studio.bidder(world, "Ada").bid(auction, amount, null));
            studio.watch(300);
        }
        look("gap");
        assertThat(TestWindow.call(() -> {
                    Label cell = studio.app().scene().getRoot().lookupAll(".diagram-cell").stream()
                            .filter(node -> node.getOnMouseEntered() != null && Visibility.isVisible(node))
                            .map(Label.class::cast)
                            .findFirst()
                            .orElseThrow();
                    cell.getOnMouseEntered().handle(null);
                    return cell.getTooltip().getText();
                }))
                .startsWith("Entry ");

        studio.passUntil(
                "everybody has every entry",
                () -> studio.texts(PANEL).stream()
                                .filter(text -> text.startsWith("Has "))
                                .count()
                        == 3);
        assertThat(texts(PANEL)).anyMatch(text -> text.contains("resend"));
        String last = cents / 100 + ".00";
        assertThat(texts(PANEL)).filteredOn(last::equals).hasSize(4);
        look("resent");
        studio.open(ScreenId.TIMELINE);
        studio.pass(1_000);
        look("timeline");
    }

    @Test
    void shouldLetOnlyTheFirstOfTwoEqualBidsWin() {
        studio.press(ClusterIds.SHOW_DELIVERIES);
        for (String amount : List.of("60.00", "65.00")) {
            studio.press(ClusterIds.TWO_BIDS);
            studio.awaitText(PANEL, "Both offered " + amount);
            assertThat(studio.text("two-bids-outcome"))
                    .contains("and was accepted")
                    .endsWith("was rejected.");
            studio.pass(1_000);
            assertThat(texts("#delivery-rows")).filteredOn(amount::equals).hasSize(6);
        }
        look("two-bids");
    }

    @Test
    void shouldLeaveAndJoinAgainWithABid() {
        studio.press(LEAVE);
        studio.passUntil("the user has left", () -> !studio.shows(LEAVE));
        studio.press(ClusterIds.SHOW_DELIVERIES);
        studio.awaitText(PANEL, "Sam Lee (you, watching)");
        look("left");
        assertThat(participants()).isEqualTo("2 participants: Ada, Mika");

        studio.open(ScreenId.CLUSTER);
        bid("Ada", 70_00);
        bidAsUser("75.00");
        assertThat(participants()).isEqualTo("3 participants: Ada, Mika, you");
    }

    @Test
    void shouldNotCountABidderWhoseProgramHasClosed() {
        studio.inWorld(world -> {
            world.clients().stream()
                    .filter(client -> client.name().equals("Mika"))
                    .forEach(client -> client.host().crash());
            return null;
        });
        studio.passUntil(
                "the auctioneer gives Mika up",
                () -> AuctionBidders.of(studio.view(), auction).rows().size() == 2);

        assertThat(participants()).isEqualTo("2 participants: Ada, you · not connected: Mika");
    }

    private String participants() {
        studio.open(ScreenId.AUCTIONS);
        studio.passUntil("the participants are shown", () -> studio.shows("participants"));
        studio.pass(1_000);
        return studio.text("participants");
    }

    private List<String> texts(String selector) {
        return TestWindow.call(() -> studio.texts(selector));
    }

    private void look(String state) {
        TestWindow.pass(100);
        TestWindow.call(() -> {
            Scene scene = studio.app().scene();
            scene.getRoot().applyCss();
            scene.getRoot().layout();
            String folder = System.getProperty("gavel.review");
            if (folder != null) {
                PngFile.write(
                        scene.snapshot(null),
                        Files.createDirectories(Path.of(folder)).resolve("bidders-" + state + ".png"));
            }
            // A bid that travels across the ring may cover a node's ID for a moment.
            assertThat(Legibility.check(scene, Sample.USUAL))
                    .as(state)
                    .allMatch(finding -> finding.endsWith("in #ring"));
            return null;
        });
    }
}
