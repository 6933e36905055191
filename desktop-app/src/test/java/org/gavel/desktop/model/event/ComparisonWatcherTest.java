package org.gavel.desktop.model.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.event.Comparison;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ComparisonWatcherTest {
    private static final String BID = "'Silent sale', lot 3: Ada bid €150.00.";

    private final FakeEvent event = new FakeEvent();
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final ComparisonWatcher watcher = new ComparisonWatcher(event, work::add, Runnable::run);
    private long nowMs;

    @BeforeEach
    void keepAnOldCopy() {
        event.remember(true, "lan");
        event.keepOldCopy();
    }

    private void updateAfter(long ms) {
        nowMs += ms;
        watcher.update(event.find(FakeEvent.NAME), nowMs);
    }

    private ComparisonState finishAfter(long ms) {
        updateAfter(ms);
        while (!work.isEmpty()) {
            work.remove().run();
        }
        return watcher.state();
    }

    @Test
    void shouldCompareNothingWithoutUnusedLogs() {
        event.keep(ComputerRole.MEMBER, UnusedLogs.NONE);

        finishAfter(0);

        assertThat(event.comparisons).hasValue(0);
    }

    @Test
    void shouldCompareOnceOnTheWorkerHoweverLongItTakes() {
        event.lack(BID);
        updateAfter(0);
        updateAfter(ComparisonWatcher.RETRY_AFTER_FAILURE_MS);
        assertThat(event.comparisons).hasValue(0);

        assertThat(finishAfter(0).missing()).containsExactly(BID);
        finishAfter(ComparisonWatcher.RETRY_AFTER_FAILURE_MS);
        assertThat(event.comparisons).hasValue(1);
    }

    @Test
    void shouldRetryWhileTheEventIsPaused() {
        assertThat(finishAfter(0).lines()).containsExactly(Comparison.UNKNOWN);
        event.lack();

        assertThat(finishAfter(ComparisonWatcher.RETRY_MS - 1).lines()).containsExactly(Comparison.UNKNOWN);
        assertThat(finishAfter(1).lines()).containsExactly(Comparison.NOTHING_MISSING);
    }

    @Test
    void shouldShowAFailureAndRetryItRarely() {
        event.startWith(CompletableFuture.failedFuture(new IllegalStateException("Check the disk.")));
        assertThat(finishAfter(0).lines()).containsExactly("Check the disk.");
        event.startWith(CompletableFuture.completedFuture(null));
        event.lack(BID);

        assertThat(finishAfter(ComparisonWatcher.RETRY_MS).missing()).isEmpty();
        assertThat(finishAfter(ComparisonWatcher.RETRY_AFTER_FAILURE_MS).missing())
                .containsExactly(BID);
    }

    @Test
    void shouldDiscardAComparisonThatBeganBeforeAChange() {
        event.lack();
        updateAfter(0);
        watcher.invalidate();

        assertThat(finishAfter(0).lines()).containsExactly(Comparison.UNKNOWN);
        assertThat(finishAfter(0).lines()).containsExactly(Comparison.NOTHING_MISSING);
    }

    @Test
    void shouldKeepTheListWhileTheComputerRejoins() {
        event.lack(BID);
        finishAfter(0);

        event.keep(ComputerRole.JOINING, UnusedLogs.NONE);
        assertThat(finishAfter(0).missing()).containsExactly(BID);
        event.keep(ComputerRole.MEMBER, new UnusedLogs(Optional.empty(), true, 0));
        updateAfter(0);
        assertThat(watcher.state().missing()).containsExactly(BID);
    }

    @Test
    void shouldListOnlyWhatIsNewAfterADismissal() {
        event.keep(ComputerRole.MEMBER, new UnusedLogs(Optional.empty(), true, 0));
        event.lack(BID);
        finishAfter(0);

        event.lack("A payment.");
        event.keep(ComputerRole.MEMBER, new UnusedLogs(Optional.empty(), true, 1));

        assertThat(finishAfter(0).missing()).containsExactly("A payment.");
    }
}
