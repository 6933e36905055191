package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.AuctionInfoBuilder.anAuction;
import static org.gavel.protocol.client.AuctionListBuilder.aList;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.ToggleButton;
import javafx.scene.text.Text;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.status.Duty;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which auction the Cluster screen shows in and beside the ring. */
class FocusTabsTest {
    private static final int RING = 9;
    private static final AuctionInfo LAMP = auction("lamp-1", 2, "Desk lamp", 12_500, 41, 128_000);
    private static final AuctionInfo VASE = auction("vase-2", 3, "Tall vase", 31_000, 7, 61_000);

    private final FakeFeed feed = FakeFeed.ringOf(RING);
    private TestWindow window;

    private static AuctionInfo auction(String id, long group, String title, long cents, long bids, long leftMs) {
        String auctioneer = Statuses.uid(group == 2 ? 1 : 5).toString();
        String leader = bids == 0 ? null : "tove";
        return anAuction(id)
                .group(group)
                .itemId(id.substring(0, 4))
                .title(title)
                .active(auctioneer)
                .priceCents(cents)
                .leader(leader)
                .bids(bids)
                .endsInMs(leftMs)
                .build();
    }

    @BeforeEach
    void open() {
        for (int i = 1; i <= 4; i++) {
            feed.say(Statuses.of(i, RING, i == 1 ? Duty.ACTIVE : Duty.FOLLOWER, "lamp-1", null));
        }
        window = TestWindow.open(feed);
    }

    @AfterEach
    void close() {
        window.close();
    }

    private void list(AuctionInfo... auctions) {
        feed.market(new Market(aList(List.of(), List.of(auctions)).build(), null, feed.nowMs(), ""));
    }

    private String words(String id) {
        Node part = window.find(id, Node.class);
        return part.lookupAll("*").stream()
                .filter(Visibility::isVisible)
                .map(node -> node instanceof Labeled label
                        ? label.getText()
                        : node instanceof Text text ? text.getText() : "")
                .collect(Collectors.joining("|"));
    }

    @Test
    @Tag("ci")
    void shouldFocusOnTheChosenGroupAndOutlineTheOtherAuctions() {
        list(LAMP);
        TestWindow.await(
                "the lamp is on show",
                () -> words(ClusterIds.SIDE).contains("125.00") && outlined().isEmpty());
        for (int i = 5; i <= 8; i++) {
            feed.say(Statuses.of(i, RING, i == 5 ? Duty.ACTIVE : Duty.FOLLOWER, "vase-2", null));
        }
        list(LAMP, VASE);
        choose("Tall vase");
        TestWindow.await(
                "the vase is on show",
                () -> words(ClusterIds.SIDE).contains("310.00") && outlined().equals(List.of(1, 2, 3, 4)));
        assertThat(TestWindow.call(() -> window.window().selectedNode().get().isNobody()))
                .as("the inspector stays closed")
                .isTrue();
        choose("Manager");
        TestWindow.await("both auctions are outlined", () -> outlined().size() == 8);
    }

    private void choose(String title) {
        TestWindow.await(title, () -> words(ClusterIds.FOCUS).contains(title));
        TestWindow.run(() -> window.find(ClusterIds.FOCUS, Node.class).lookupAll(".toggle-button").stream()
                .map(ToggleButton.class::cast)
                .filter(tab -> title.equals(tab.getText()))
                .forEach(ToggleButton::fire));
    }

    private List<Integer> outlined() {
        return IntStream.range(0, RING)
                .filter(i -> window.find(Ids.Cluster.node(Statuses.uid(i)), Node.class)
                        .getPseudoClassStates()
                        .contains(PseudoClass.getPseudoClass("elsewhere")))
                .boxed()
                .toList();
    }

    @Test
    void shouldShowNoPriceThatNobodyHasReported() {
        TestWindow.run(() -> window.window().scene().getRoot().getStyleClass().add("audience"));
        list(LAMP);
        TestWindow.await(
                "the price is in the ring", () -> words(Ids.Cluster.RING).contains("125.00"));
        list(auction("lamp-1", 2, "Desk lamp", 0, 0, 0));
        TestWindow.await(
                "a new manager has no price yet", () -> !words(Ids.Cluster.RING).contains("125.00"));
        assertThat(TestWindow.call(() -> words(Ids.Cluster.RING))).doesNotContain("0.00");
    }
}
