package org.gavel.protocol.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitsTest {
    private static Waits waits(int members, long roundTripMs, long latenessMs) {
        return new Waits(HeartbeatSettings.DEFAULT, members, roundTripMs, latenessMs, latenessMs);
    }

    private static List<Long> allButTheLap(Waits waits) {
        return List.of(
                waits.repeatMs(waits.roundTripMs()),
                waits.patienceMs(0, false, 0),
                waits.sleepMs(),
                waits.noticeRoundMs(),
                waits.preVoteMs(),
                waits.hopMs(false, 0),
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

    @ParameterizedTest
    @CsvSource({"50, 960, 480, 960", "2000, 5000, 1000, 2000", "4000, 10000, 2000, 4000"})
    void shouldFollowThePeriodDownToAFloor(long periodMs, long joinMs, long noResultMs, long takeOverMs) {
        Waits waits = Waits.unmeasured(4).with(new HeartbeatSettings(periodMs, true));

        assertThat(waits.joinPatienceMs()).isEqualTo(joinMs);
        assertThat(waits.noResultMs()).isEqualTo(noResultMs);
        assertThat(waits.takeOverMs()).isEqualTo(takeOverMs);
    }

    @ParameterizedTest
    @CsvSource({"0, 500", "14, 710", "30, 742", "100, 1000", "900, 1000"})
    void shouldAtMostDoubleThePatienceForThisNodesOwnStalls(long latenessMs, long patienceMs) {
        assertThat(new Waits(HeartbeatSettings.DEFAULT, 4, 0, latenessMs, 0).patienceMs(0, false, 0))
                .isEqualTo(patienceMs);
    }
}
