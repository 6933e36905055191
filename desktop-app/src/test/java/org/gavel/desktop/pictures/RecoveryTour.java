package org.gavel.desktop.pictures;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.shell.MainWindow;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.event.ComputerState;
import org.gavel.node.client.event.NextStep;
import org.gavel.node.client.event.Protection;
import org.gavel.node.event.Comparison;
import org.gavel.protocol.web.Computer;

/** Shows the Overview of a fake event that has lost its majority, and of a computer that returns with an old copy. */
final class RecoveryTour {
    private static final int MISSING_BIDS = 12;

    private final FakeEvent event;
    private final TestWindow window;
    private final BiConsumer<String, MainWindow> camera;

    private RecoveryTour(FakeEvent event, TestWindow window, BiConsumer<String, MainWindow> camera) {
        this.event = event;
        this.window = window;
        this.camera = camera;
    }

    /** Runs the tour. The camera receives the name of each state, and the window that shows it. */
    static void run(int width, int height, Sample sample, BiConsumer<String, MainWindow> camera) {
        FakeEvent event = EventTour.prepared(sample);
        try (TestWindow window = TestWindow.open(
                FakeFeed.ringOf(0), FakeEvent.SETTINGS, event, TestWindow.preferences(), false, width, height)) {
            TestWindow.run(() -> window.window().openEvent(event.remember(true, "lan")));
            RecoveryTour tour = new RecoveryTour(event, window, camera);
            tour.giveUp();
            tour.loseTheRing();
            tour.returnWithOldCopy(sample);
        }
    }

    private List<Computer> computers() {
        return event.directory().event().computers();
    }

    private void giveUp() {
        event.pause(
                Protection.of(Protection.Kind.CUT_OFF, computers().subList(1, 3)), ComputerState.OFF, NextStep.GIVE_UP);
        show("cut-off", "They will not come back…");
        press("overview-next-step");
        show("question", "Keep waiting");
        press(Ids.yes("continue-event"));
        show("progress", "Please wait…");
        event.continuation.finish();
        show("outcome", "Save a backup…");
        press(Ids.no("continue-outcome"));
        event.pause(event.withoutDesk2(Protection.Kind.VULNERABLE), ComputerState.OTHER_VERSION, NextStep.NONE);
        show("other-version", "Another version");
    }

    private void loseTheRing() {
        event.answerWith(Market.NONE);
        event.pause(Protection.of(Protection.Kind.STRANDED, computers()), ComputerState.REFILLING, NextStep.CONTINUE);
        show("stranded", "Continue with what is left…");
        event.pause(event.withoutDesk2(Protection.Kind.BIDDING_PAUSED), ComputerState.OFF, NextStep.REPLACE);
        show("replace", "This computer replaces Desk 2…");
        event.answerWith(event.market());
        event.states.clear();
        event.report(FakeEvent.PROTECTED);
    }

    private void returnWithOldCopy(Sample sample) {
        event.keepOldCopy();
        show("old-copy", Comparison.UNKNOWN);
        event.lack(IntStream.rangeClosed(1, MISSING_BIDS)
                .mapToObj(lot -> "'" + sample.title("Silent sale") + "', lot " + lot + ": Ada Lind bid €150.00.")
                .toArray(String[]::new));
        show("missing", Comparison.HEADING);
        press("overview-delete");
        show("delete", "Keep it");
        press(Ids.no("delete-event"));
        press("overview-rejoin");
        show("rejoined", "I have dealt with these");
    }

    private void press(String id) {
        TestWindow.run(window.find(id, ButtonBase.class)::fire);
    }

    private void show(String state, String text) {
        TestWindow.await(text, () -> {
            event.pass();
            window.window().scene().getRoot().applyCss();
            return window.window().scene().getRoot().lookupAll("*").stream()
                    .anyMatch(node -> node instanceof Labeled label
                            && Visibility.isVisible(node)
                            && String.valueOf(label.getText()).contains(text));
        });
        camera.accept(state, window.window());
    }
}
