package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TickPaceTest {
    @Test
    void shouldSlowDownOnlyWhileNothingHappens() {
        TickPace pace = new TickPace();
        for (long ms = 0; ms < TickPace.CALM_AFTER_MS; ms += Pump.PERIOD_MS) {
            assertThat(pace.nextMs(true)).isEqualTo(Pump.PERIOD_MS);
        }
        assertThat(pace.nextMs(false)).isEqualTo(TickPace.CALM_MS);
        assertThat(pace.nextMs(true)).isEqualTo(TickPace.HIDDEN_MS);

        pace.onActivity();

        assertThat(pace.nextMs(false)).isEqualTo(Pump.PERIOD_MS);
    }
}
