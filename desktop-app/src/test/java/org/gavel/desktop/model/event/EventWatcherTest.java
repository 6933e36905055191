package org.gavel.desktop.model.event;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.node.event.Protection;
import org.junit.jupiter.api.Test;

class EventWatcherTest {
    private final FakeEvent event = new FakeEvent();
    private final EventWatcher watcher =
            new EventWatcher(event.remember(true, "lan"), event, Runnable::run, Runnable::run);
    private final ClusterModel model = new ClusterModel();
    private final FakeFeed feed = (FakeFeed) event.live(FakeEvent.SETTINGS);

    private EventStatus check() {
        event.pass();
        return look();
    }

    private EventStatus look() {
        watcher.update(event.house(), model.absorb(feed.take()), event.directory());
        return watcher.status();
    }

    @Test
    void shouldReportAFindingOnlyWhileItLasts() {
        event.report(FakeEvent.PROTECTED, "Phones cannot reach Desk 2.");
        for (int i = 1; i < EventWatcher.LASTING_CHECKS; i++) {
            assertThat(check().problems()).isEmpty();
        }
        assertThat(check().problems()).containsExactly("Phones cannot reach Desk 2.");

        event.report(FakeEvent.PROTECTED);
        assertThat(check().problems()).isEmpty();
        event.report(FakeEvent.PROTECTED, "Phones cannot reach Desk 2.");
        assertThat(check().problems()).isEmpty();
    }

    @Test
    void shouldRaiseTheAlarmOnlyOnceSomethingHasFailed() {
        assertThat(watcher.status().alarm()).isEmpty();
        event.report(new Protection(Protection.Level.UNPROTECTED, "Runs on this computer only", "Add more."));
        assertThat(check().alarm()).isEmpty();
        event.report(new Protection(Protection.Level.DEGRADED, "Desk 2 is off", "Switch it on."));
        assertThat(check().alarm()).contains("Desk 2 is off. Switch it on.");
    }

    @Test
    void shouldNotWaitForATimeoutWhenNoNodeIsHeard() {
        check();
        feed.pass(60_000);
        assertThat(look().protection().sentence()).isEqualTo("This computer is cut off from the others");

        event.remember(false, "lan");
        feed.pass(EventWatcher.CHECK_MS);
        assertThat(look().protection().sentence()).isEqualTo("The event is not running on this computer");
    }

    @Test
    void shouldRewordOnlyWhatThePauseExplains() {
        String technical = "the ring has no quorum";
        assertThat(check().explain(technical)).isEqualTo(technical);
        event.report(new Protection(Protection.Level.PAUSED, "Desk 2 is off", "Switch it on."));
        assertThat(check().explain(technical)).isEqualTo("Desk 2 is off. Switch it on.");
        assertThat(check().explain("Lot 3 is an earring")).isEqualTo("Lot 3 is an earring");
    }

    @Test
    void shouldFollowAChangeOfTheTitle() {
        assertThat(check().title()).isEqualTo(FakeEvent.TITLE);
        event.books.append(event.books.ledger().changes().title("Summer auction"), "");
        assertThat(check().title()).isEqualTo("Summer auction");
    }
}
