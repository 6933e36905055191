package org.gavel.node.runtime.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarmUpTest {
    /** A broken warm-up would stop a node from starting, with an obscure error. */
    @Test
    void shouldCompleteItsFailovers() {
        assertThat(new WarmUp().playAll()).isBetween(500L, 100_000L);
    }

    @Test
    void shouldWaitForASecondInWhichTheProcessIsIdle() {
        Deque<Long> cpuMsPerSecond = new ArrayDeque<>(List.of(900L, 200L, 50L, 10L, 700L));
        long[] cpuMs = {0};

        WarmUp.awaitIdle(() -> cpuMs[0], () -> cpuMs[0] += cpuMsPerSecond.remove());

        assertThat(cpuMsPerSecond).containsExactly(700L);
    }

    @Test
    void shouldKeepWaitingForAsLongAsTheProcessIsBusy() {
        long[] seconds = {0};
        WarmUp.awaitIdle(() -> 1_000 * Math.min(seconds[0], 3_600), () -> seconds[0]++);

        assertThat(seconds[0]).isEqualTo(3_601);
    }
}
