package org.gavel.protocol.host.udp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PollingTest {
    private final Polling polling = new Polling();
    private long nowNs;

    private void waits(int times, long eachNs) {
        for (int i = 0; i < times; i++) {
            polling.waited(nowNs, nowNs + eachNs);
            nowNs += eachNs;
        }
    }

    @Test
    void shouldSleepAt4000DatagramsASecondAndThroughAShortBurst() {
        waits(1_000, 250_000);
        waits(Polling.SHORT_WAITS - 1, 50_000);

        assertThat(polling.shouldPoll(nowNs)).isFalse();
    }

    @Test
    void shouldPollOnlyAsLongAsDatagramsFollowClosely() {
        waits(100, 50_000);
        assertThat(polling.shouldPoll(nowNs)).isTrue();

        waits(1, 1_250_000);
        assertThat(polling.shouldPoll(nowNs)).isFalse();
    }

    @Test
    void shouldBackOffAfterBeingPreempted() {
        polling.yielded(0, 3_000_000);
        waits(100, 50_000);
        assertThat(polling.shouldPoll(nowNs)).isFalse();

        waits(1_000, 50_000);
        assertThat(polling.shouldPoll(nowNs)).isTrue();
    }
}
