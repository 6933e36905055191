package org.gavel.desktop.screens.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import javafx.scene.text.Text;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.Statuses;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.monitor.NodeStatus.LogStatus;
import org.gavel.protocol.replication.GroupStatus;
import org.junit.jupiter.api.Test;

/** Checks that the text drawn in the middle of the ring follows the auction's clock. */
class RingCountdownTest {
    @Test
    void shouldKeepCountingWhileALayoutRequestIsPending() {
        FakeFeed feed = FakeFeed.ringOf(3);
        feed.say(Statuses.of(
                1,
                3,
                Duty.ACTIVE,
                "lamp-3",
                new LogStatus(GroupStatus.Role.LEADER, 1, 3, 3, List.of(), "", null, null)));
        ClusterView view = new ClusterModel().absorb(feed.take());
        TestWindow window = TestWindow.open(new FakeFeed());
        try {
            assertThat(TestWindow.call(() -> drawnClock(view, window))).isEqualTo("8:19 left");
        } finally {
            window.close();
        }
    }

    private static String drawnClock(ClusterView view, TestWindow window) {
        RingPane ring = new RingPane(uid -> {}, VirtualTime.clock());
        ring.dress(14, true);
        // JavaFX leaves a request that is made during a layout pass pending, and does not tell the ancestors.
        StackPane card = new StackPane(ring) {
            @Override
            protected void layoutChildren() {
                super.layoutChildren();
                requestLayout();
            }
        };
        StackPane root = new StackPane(new StackPane(card));
        Scene scene = new Scene(root, 900, 600);
        root.getStyleClass().add("gavel");
        scene.getStylesheets().setAll(window.window().scene().getStylesheets());
        ring.show(view, "", boardAt(503_000));
        scene.snapshot(null);
        for (long left : List.of(502_000, 501_000, 500_000, 499_000)) {
            ring.show(view, "", boardAt(left));
            root.applyCss();
            root.layout();
        }
        ring.rest();
        return ((Text) ring.lookup(".auction-clock").lookup(".text")).getText();
    }

    private static List<BoardLine> boardAt(long left) {
        return List.of(new BoardLine(
                "lamp-3", "Lamp", "55", 0, "", "", left, false, "", false, false, false, MoneyFormat.PLAIN));
    }
}
