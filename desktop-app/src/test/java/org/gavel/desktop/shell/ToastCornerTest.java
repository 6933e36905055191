package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.ScreenId;
import org.junit.jupiter.api.Test;

/** A click on a notice that has just gone must not land on a button that takes a payment or places a bid. */
class ToastCornerTest {
    private static final int WIDTH_PX = 1_366;

    @Test
    void shouldMoveNoticesAwayFromTheButtonsOfTheScreenInFront() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3), TestWindow.preferences(), WIDTH_PX, 768)) {
            TestWindow.run(() -> {
                window.window().notify(Notice.of("Saved", "The spreadsheet is saved."));

                assertThat(toastOn(window, ScreenId.CHECKOUT).getMinX()).isGreaterThan(WIDTH_PX / 2.0);
                assertThat(toastOn(window, ScreenId.CHECKOUT).getMaxX()).isLessThan(WIDTH_PX);
                assertThat(toastOn(window, ScreenId.AUCTIONS).getMaxX()).isLessThan(WIDTH_PX / 2.0);
            });
        }
    }

    @Test
    void shouldStayWithinTheCheckoutsListOfUnpaidBills() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3), TestWindow.preferences(), WIDTH_PX, 768)) {
            TestWindow.run(() -> {
                window.window().open(ScreenId.CHECKOUT);
                window.window()
                        .notify(Notice.of("Printing", "The bills are ready.").withAction("Save…", () -> {}));

                double listPx = 22 * window.window().letters().get();
                assertThat(toastOn(window, ScreenId.CHECKOUT).getMinX()).isGreaterThan(WIDTH_PX - listPx);
            });
        }
    }

    @Test
    void shouldCoverNeitherTheRingNorTheBidPanel() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3), TestWindow.preferences(), WIDTH_PX, 768)) {
            Node ring = window.find(Ids.Cluster.RING, Node.class);
            TestWindow.run(() -> {
                for (int i = 0; i < Toasts.SHOWN_MAX; i++) {
                    window.window().notify(Notice.of("Outbid", "Somebody has bid more. ".repeat(4)));
                }
                Bounds highest = toastOn(window, ScreenId.CLUSTER);
                assertThat(highest.getMinX())
                        .isGreaterThan(ring.localToScene(ring.getLayoutBounds()).getMaxX());
                assertThat(highest.getMinY()).isGreaterThanOrEqualTo(768 / 2.0);
            });
        }
    }

    private static Bounds toastOn(TestWindow window, ScreenId screen) {
        window.window().open(screen);
        Parent root = window.window().scene().getRoot();
        root.applyCss();
        root.layout();
        Node toast = root.lookup(".toast");
        return toast.localToScene(toast.getLayoutBounds());
    }
}
