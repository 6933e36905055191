package org.gavel.protocol.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BacklogTest {
    private final Backlog backlog = new Backlog();
    private long nowNs;

    private void read(int datagrams, long eachNs) {
        for (int i = 0; i < datagrams; i++) {
            nowNs += backlog.sheds(nowNs) ? 0 : eachNs;
        }
    }

    @Test
    void shouldShedWhatIsLeftAfterReadingForTooLongUntilItHasCaughtUp() {
        read(100, Backlog.READING_NS_MAX / 10);
        assertThat(backlog.shed()).isEqualTo(89);

        backlog.onCaughtUp();
        assertThat(backlog.sheds(nowNs)).isFalse();
    }

    @Test
    void shouldShedNothingAfterALongFreeze() {
        read(10, 1_000);
        backlog.onCaughtUp();
        nowNs += 100 * Backlog.READING_NS_MAX;

        read(5_000, 100_000);

        assertThat(backlog.shed()).isZero();
    }

    @Test
    void shouldShedNothingOnAFastProcessWhoseSocketIsNeverEmpty() {
        read(1_000_000, 50_000);

        assertThat(nowNs).isGreaterThan(10 * Backlog.READING_NS_MAX);
        assertThat(backlog.shed()).isZero();
    }

    @Test
    void shouldStopSheddingEvenIfTheSocketIsNeverEmpty() {
        read(Backlog.DATAGRAMS_MAX, Backlog.READING_NS_MAX);

        assertThat(backlog.sheds(nowNs)).isFalse();
    }
}
