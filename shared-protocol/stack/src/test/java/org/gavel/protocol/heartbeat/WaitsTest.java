package org.gavel.protocol.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WaitsTest {
    private static Waits waits(int members, long roundTripMs, long latenessMs) {
        return new Waits(HeartbeatSettings.DEFAULT, members, roundTripMs, latenessMs, latenessMs);
    }

    private static List<Long> allButTheLap(Waits waits) {
        return List.of(
                waits.repeatMs(waits.roundTripMs()),
                waits.patienceMs(),
                waits.sleepMs(),
                waits.noticeRoundMs(),
                waits.preVoteMs(),
                waits.hopMs(false),
                waits.promiseGraceMs(),
                waits.takeOverMs());
    }

    @Test
    void shouldNotWaitLongerInALargeRingOfPunctualNodes() {
        assertThat(allButTheLap(waits(100, 60, 0))).isEqualTo(allButTheLap(waits(4, 60, 0)));
    }

    @Test
    void shouldGiveALapOneRoundTripForEachMember() {
        assertThat(waits(30, 60, 0).lapMs() - waits(30, 0, 0).lapMs()).isEqualTo(30 * 60);
    }

    @Test
    void shouldRepeatLessOftenWhenThisNodeOrThePeerIsLate() {
        assertThat(waits(30, 0, 0).repeatMs(60)).isZero();
        assertThat(waits(30, 0, 50).repeatMs(60)).isEqualTo(1_500);
        assertThat(waits(30, 0, 0).repeatMs(1_100)).isEqualTo(2_000);
    }

    @Test
    void shouldNotExpectOneLongStallOfEveryMember() {
        assertThat(new Waits(HeartbeatSettings.DEFAULT, 30, 0, 1_000, 0).queueMs())
                .isZero();
    }
}
