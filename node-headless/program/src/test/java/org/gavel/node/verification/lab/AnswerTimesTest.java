package org.gavel.node.verification.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Checks which answers count when the lab measures a bidder's wait. */
class AnswerTimesTest {
    private static final long MS = 1_000_000;
    private static final long FAULT_NS = 10 * MS;

    private final AnswerTimes times = new AnswerTimes();

    @Test
    void shouldIgnoreAnAnswerThatWasOnItsWayWhenTheFaultBegan() {
        times.sent(100, 9 * MS);
        times.answered(100, true, 11 * MS);
        times.sent(101, 12 * MS);

        assertThat(times.firstAnswerNs(FAULT_NS, false)).isEmpty();
    }

    @Test
    void shouldTellTheFirstAnswerFromTheFirstAcceptedBid() {
        times.sent(100, 12 * MS);
        times.sent(101, 32 * MS);
        times.answered(100, false, 700 * MS);
        times.answered(101, true, 705 * MS);

        assertThat(times.firstAnswerNs(FAULT_NS, false)).hasValue(700 * MS);
        assertThat(times.firstAnswerNs(FAULT_NS, true)).hasValue(705 * MS);
        assertThat(times.longestWaitMs(FAULT_NS)).isEqualTo(688);
    }
}
