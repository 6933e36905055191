package org.gavel.protocol.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.protocol.heartbeat.Suspicion.Evidence;
import org.gavel.protocol.heartbeat.Suspicion.Source;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.FailureCause;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuspicionTest {
    /** On a lossy network, one witness after another fails to reach a living manager for a moment. */
    @ParameterizedTest
    @CsvSource({"500, 2000", "4000, 8000"})
    void shouldNotAddUpAgreementsOfDifferentTimes(long patienceMs, long lifetimeMs) {
        Poll poll = new Poll(witness -> {}, 1);
        Suspicion suspicion = new Suspicion(
                FailureCause.UNACKNOWLEDGED, Evidence.OVERDUE, Source.THIS_NODE, poll, Waits.unmeasured(0), 0, 0);
        poll.onAnswer(new PeerId(new Uid(2), 1), true);

        long nowMs = 0;
        while (!poll.agreeing().isEmpty() && nowMs < 60_000) {
            nowMs += suspicion.beginRound(false, patienceMs, 0);
            suspicion.endRound(nowMs, 0, patienceMs);
        }

        assertThat(nowMs).isBetween(lifetimeMs, lifetimeMs + patienceMs);
    }
}
