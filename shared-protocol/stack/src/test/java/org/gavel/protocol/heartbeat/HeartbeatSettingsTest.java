package org.gavel.protocol.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the timeouts of joining and of elections against the table in protocol.md section 5. */
class HeartbeatSettingsTest {
    @ParameterizedTest
    @CsvSource({"50, 960, 480, 960", "2000, 5000, 1000, 2000", "4000, 10000, 2000, 4000"})
    void shouldFollowThePeriodDownToAFloor(long periodMs, long joinMs, long noResultMs, long takeOverMs) {
        HeartbeatSettings settings = HeartbeatSettings.DEFAULT.withPeriodMs(periodMs);

        assertThat(settings.joinPatienceMs()).isEqualTo(joinMs);
        assertThat(settings.noResultMs()).isEqualTo(noResultMs);
        assertThat(settings.takeOverMs()).isEqualTo(takeOverMs);
    }
}
