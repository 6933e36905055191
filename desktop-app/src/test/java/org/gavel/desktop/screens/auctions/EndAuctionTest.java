package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.control.Button;
import javafx.scene.control.Label;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
class EndAuctionTest {
    @Test
    void shouldWarnThatNoNodeIsIdleUntilTheSellerHasEndedTheAuction() {
        SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 1, 5, new Uid(7), "mika");
        feed.speed(10);
        try (TestWindow window = TestWindow.open(feed)) {
            TestWindow.await("five members", () -> {
                var status = window.window().view().get().market().status();
                return status != null && status.nodes().size() == 5;
            });
            VirtualTime.answer(feed.house().start(StartRequest.of("lamp", 7_200_000)));
            TestWindow.run(window.window()::newAuction);
            Label room = window.find(Ids.Auctions.START_ROOM, Label.class);
            TestWindow.await("the warning", room::isVisible);
            assertThat(room.getText())
                    .isEqualTo("An auction needs 3 idle nodes, but none is idle. End a running auction, or add nodes.");

            press(window, Ids.Auctions.START_CANCEL);
            TestWindow.run(() -> {
                window.window().open(ScreenId.AUCTIONS);
                window.window().selectedAuction().set("lamp-1");
            });
            press(window, Ids.Auctions.END);
            press(window, Ids.yes(Ids.Auctions.END_QUESTION));
            TestWindow.run(window.window()::newAuction);
            TestWindow.await("room for another auction", () -> !room.isVisible());
        }
    }

    private static void press(TestWindow window, String id) {
        TestWindow.await(id, () -> Visibility.isVisible(window.find(id, Button.class)));
        TestWindow.run(window.find(id, Button.class)::fire);
    }
}
