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
    void shouldSleepAt1500DatagramsASecondAndThroughAShortBurst() {
        waits(1_000, 666_000);
        waits(Polling.SHORT_WAITS - 1, 50_000);

        assertThat(polling.shouldPoll(nowNs)).isFalse();
    }

    @Test
    void shouldNotPollOnAnAuctioneerWith1000BidsASecond() {
        for (int bid = 0; bid < 1_000; bid++) {
            for (long waitNs : new long[] {250_000, 50_000, 700_000}) {
                assertThat(polling.shouldPoll(nowNs)).isFalse();
                waits(1, waitNs);
            }
        }
    }

    @Test
    void shouldSoonPollAgainAfterOneLongWait() {
        waits(100, 300_000);
        waits(1, 2_000_000);
        waits(Polling.LONG_WAIT_COST, 300_000);

        assertThat(polling.shouldPoll(nowNs)).isTrue();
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
