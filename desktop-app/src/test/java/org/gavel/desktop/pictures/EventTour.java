package org.gavel.desktop.pictures;

import java.util.function.BiConsumer;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.desktop.shell.MainWindow;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.wire.ClusterListing;

/** Shows the start screen and an event's Overview. A simulation has no events, so these come from a fake one. */
final class EventTour {
    private static final int GUESTS = 86;

    private EventTour() {}

    /** @param camera receives the name of each state, and the window that shows it */
    static void run(int width, int height, Sample sample, BiConsumer<String, MainWindow> camera) {
        FakeEvent event = prepared(sample);
        try (TestWindow window = TestWindow.open(
                FakeFeed.ringOf(0), FakeEvent.SETTINGS, event, TestWindow.preferences(), false, width, height)) {
            MainWindow app = window.window();
            TestWindow.run(app::startWithChoice);
            TestWindow.await(
                    "all rows",
                    () -> app.scene().getRoot().lookupAll(".start-choice").size() == 3);
            camera.accept("start", app);
            TestWindow.run(() -> app.openEvent(event.remember(true, "lan")));
            TestWindow.await("the Overview", () -> {
                event.pass();
                return shows(app.scene(), "#ready-progress", "3 of 5 steps done")
                        && shows(app.scene(), "#overview-guests", Integer.toString(GUESTS))
                        && shows(app.scene(), "#overview-address", "192.168.1.20:8080");
            });
            camera.accept("overview", app);
        }
    }

    private static boolean shows(Scene scene, String selector, String text) {
        return scene.lookup(selector) instanceof Labeled label
                && label.getText().equals(text);
    }

    static FakeEvent prepared(Sample sample) {
        FakeEvent event = new FakeEvent();
        event.announce();
        event.inReach.add(new FoundCluster(new ClusterListing("lab", 6, 3, false, true, null), "lan"));
        event.remembered.add(FakeEvent.known("winter-fair-x3pd", sample.title("Winter fair"), false, "lan"));
        event.change(new EventChange.RenameComputer(new Uid(3), "Stage"));
        event.change(new EventChange.SetField(EventField.WIFI, "Hall Guests"));
        event.change(new EventChange.SetField(EventField.PHONE_URL, FakeEvent.URL));
        event.put(
                "silent-1",
                sample.title("Silent sale"),
                SampleSale.waiting("silent", 24, SampleSale.ME).state("prepared"));
        event.put(
                "live-2",
                sample.title("Live sale"),
                SampleSale.waiting("live", 6, SampleSale.ME).state("prepared"));
        for (int paddle = 1; paddle <= GUESTS; paddle++) {
            event.books.append(event.books.ledger().changes().name(paddle, "Guest " + paddle), "");
        }
        Ledger ledger = event.books.ledger();
        event.books.append(
                ledger.changes().charge(ledger.guest("1"), "Donation", sample.cents(250), sample.currency()), "");
        return event;
    }
}
