package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.junit.jupiter.api.Test;

/** Checks that a banner neither moves nor covers what the user is about to click. */
class BannerLayoutTest extends AuctionsWindow {
    private Bounds boundsOf(String id) {
        return TestWindow.call(() -> {
            window.window().scene().getRoot().applyCss();
            window.window().scene().getRoot().layout();
            Node node = window.window().scene().lookup("#" + id);
            return node.localToScene(node.getLayoutBounds());
        });
    }

    private List<Bounds> ringAndBidButton() {
        TestWindow.run(() -> window.window().open(ScreenId.CLUSTER));
        Bounds ring = boundsOf(Ids.Cluster.RING);
        TestWindow.run(() -> window.window().open(ScreenId.AUCTIONS));
        return List.of(ring, boundsOf(Ids.Auctions.BID));
    }

    @Test
    void shouldKeepTheRingAndTheBidButtonInPlaceWhenABannerAppears() {
        openOnLamp();
        List<Bounds> before = ringAndBidButton();
        assertThat(isThere(Ids.BANNERS)).isFalse();

        feed.pass(60_000);
        TestWindow.await("the banner", () -> isThereNow(Ids.BANNERS));

        assertThat(ringAndBidButton()).isEqualTo(before);
        assertThat(boundsOf(Ids.BANNERS).intersects(boundsOf(Ids.Auctions.BID))).isFalse();
    }
}
