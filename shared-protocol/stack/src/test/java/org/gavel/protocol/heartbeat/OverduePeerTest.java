package org.gavel.protocol.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how long a detector without witnesses probes an overdue peer. */
class OverduePeerTest {
    @ParameterizedTest
    @CsvSource({"100, 160", "2000, 500", "8000, 2000"})
    void shouldWaitAQuarterOfAHeartbeat(long periodMs, long patienceMs) {
        DetectorPair pair = new DetectorPair(2, new HeartbeatSettings(periodMs, true));
        pair.watch(2);

        assertThat(timeToVerdictMs(pair)).isBetween(patienceMs, patienceMs * 5 / 4);
    }

    @Test
    void shouldTakeAPeerForDeafOnlyIfItRepeatsTheProbesOfOneSuspicion() {
        DetectorPair pair = new DetectorPair(2);
        pair.watch(2);
        pair.member(2).party.pause();

        LongStream.of(1, 2, 3, 4).forEach(nonce -> receiveProbe(pair, nonce));
        assertThat(pair.member(1).detector.table().of(pair.peer(2))).isEqualTo(Health.ALIVE);

        LongStream.of(~5, 5, 5).forEach(nonce -> receiveProbe(pair, nonce));
        assertThat(pair.member(1).detector.table().of(pair.peer(2))).isEqualTo(Health.OVERDUE);
    }

    private static void receiveProbe(DetectorPair pair, long nonce) {
        Message probe = new Message.Probe(nonce, pair.peer(1));
        pair.member(1).party.pass(() -> pair.member(1)
                .detector
                .onMessage(pair.peer(2), pair.member(2).ref().address(), probe));
    }

    @Test
    void shouldWaitLongerAfterItsOwnStall() {
        DetectorPair pair = new DetectorPair(2);
        pair.watch(2);
        pair.member(1).party.pause();
        pair.network.runFor(600);
        pair.member(1).party.resume();
        pair.network.runFor(10);

        assertThat(timeToVerdictMs(pair)).isBetween(1_000L, 2_000L);
    }

    @Test
    void shouldNotAddUpBriefDelaysOfBothSides() {
        DetectorPair pair = new DetectorPair(2);
        pair.watch(2);
        pair.member(2).party.pause();
        pair.hint(2, FailureCause.UNACKNOWLEDGED);
        pair.network.runFor(140);
        pair.member(2).party.resume();
        pair.member(1).party.pause();
        pair.network.runFor(140);
        pair.member(1).party.resume();
        pair.network.runFor(100);

        assertThat(pair.member(1).told).contains("suspected 2", "cleared 2");
        assertThat(timeToVerdictMs(pair)).isBetween(500L, 750L);
    }

    @Test
    void shouldNotReportAPeerThatAnswersTheFirstProbe() {
        DetectorPair pair = new DetectorPair(2);
        pair.watch(2);

        pair.hint(2, FailureCause.CLIENT_WAITING);
        pair.network.runFor(5_000);

        assertThat(pair.member(1).told).isEmpty();
        assertThat(pair.network.traces).isEmpty();
    }

    private static long timeToVerdictMs(DetectorPair pair) {
        pair.member(2).party.pause();
        pair.hint(2, FailureCause.UNACKNOWLEDGED);
        long waitedMs = 0;
        while (!pair.member(1).told.contains("dead 2") && waitedMs < 10_000) {
            pair.network.runFor(1);
            waitedMs++;
        }
        return waitedMs;
    }
}
