package org.gavel.protocol.host.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class WriteQueueTest {
    private static final long HOUR_MS = 3_600_000;
    private final WriteQueue<String> queue = new WriteQueue<>();

    private List<String> take(long timeoutMs) throws InterruptedException {
        return queue.awaitDue(timeoutMs) ? queue.takeAll() : List.of();
    }

    @Test
    void shouldKeepAnUnscheduledWriteUntilTheQueueIsScheduled() throws InterruptedException {
        queue.addUnscheduled("write");
        assertThat(take(0)).isEmpty();

        queue.schedule(0);
        assertThat(take(0)).containsExactly("write");
    }

    @Test
    void shouldKeepLazyWritesUntilAnotherIsDue() throws InterruptedException {
        queue.add("lazy", HOUR_MS);
        assertThat(take(0)).isEmpty();
        assertThat(queue.isEmpty()).isFalse();

        queue.add("urgent", 0);
        queue.add("later", HOUR_MS);
        assertThat(take(0)).containsExactly("lazy", "urgent", "later");

        queue.add("next", HOUR_MS);
        assertThat(take(0)).isEmpty();
    }

    @Test
    void shouldWakeAWriterThatWouldSleepPastAWrite() throws Exception {
        for (long delayMs : new long[] {0, 1}) {
            FutureTask<List<String>> batch = new FutureTask<>(() -> take(HOUR_MS));
            Thread writer = new Thread(batch);
            writer.setDaemon(true);
            writer.start();
            while (writer.isAlive() && writer.getState() != Thread.State.TIMED_WAITING) {
                Thread.yield();
            }

            queue.add("write", delayMs);

            assertThat(batch.get()).containsExactly("write");
        }
    }
}
