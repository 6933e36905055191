package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import org.gavel.desktop.feed.AppHistory;
import org.gavel.desktop.feed.LiveFeed;
import org.gavel.desktop.feed.LocalNodes;
import org.gavel.desktop.model.AuctionBidders;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.testing.LiveWindow;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Watches the multicast of real nodes, with a second app that bids and then closes. */
@Tag("release")
class LiveDeliveriesTest {
    private TestWindow window;
    private String auction;

    @Test
    void shouldShowTheDeliveriesOfRealNodes() throws IOException {
        try (LiveWindow live = LiveWindow.open(5)) {
            window = live.window();
            live.see("one ring of all", live::isOneRing);
            auction = live.feed()
                    .house()
                    .start(StartRequest.of("lamp", 600_000))
                    .join()
                    .auctionId();
            live.see("the user's row", view -> rows(view).stream().anyMatch(AuctionBidders.Row::isOwn));

            press(ClusterIds.SHOW_DELIVERIES);
            press(ClusterIds.TWO_BIDS);
            Label outcome = window.find("two-bids-outcome", Label.class);
            TestWindow.await("both bids are answered", outcome::isVisible);
            assertThat(TestWindow.call(outcome::getText))
                    .contains("and was accepted")
                    .endsWith("was rejected.");

            try (LiveFeed ben = LiveFeed.open(
                    live.settings().withBidder(new Uid(8), "Ben"),
                    LocalNodes.ofDemo(JvmLauncher.current(), live.settings()),
                    AppHistory.NONE)) {
                ben.house().join(auction, event -> {}).join();
                live.see("Ben's row", view -> !AuctionBidders.of(view, auction).isAbsent(new Uid(8)));
                live.feed()
                        .nodes()
                        .inject(FaultPlans.lossToBidders(live.uids(), 40, 60_000))
                        .join();
                for (int i = 1; i <= 10; i++) {
                    ben.house().bid(auction, i * 1_000_00L, null).join();
                }
                live.see("a resend", view -> rows(view).stream().anyMatch(row -> row.resends() > 0));
                live.feed().nodes().healAll().join();
            }
            live.see("Ben is gone", view -> AuctionBidders.of(view, auction).isAbsent(new Uid(8)));
        }
    }

    private List<AuctionBidders.Row> rows(ClusterView view) {
        return AuctionBidders.of(view, auction).rows();
    }

    private void press(String id) {
        TestWindow.await("#" + id + " can be pressed", () -> {
            ButtonBase button = window.find(id, ButtonBase.class);
            return Visibility.isVisible(button) && !button.isDisabled();
        });
        TestWindow.run(() -> window.find(id, ButtonBase.class).fire());
    }
}
