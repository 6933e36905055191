package org.gavel.node.runtime.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SmallHeapTest {
    /** A heap that counts as too large but cannot shrink would be marked ten times a second for ever. */
    @ParameterizedTest
    @CsvSource({"96, 10, 2, false", "320, 10, 2, true", "320, 80, 2, false", "320, 10, 32, false", "352, 10, 32, true"})
    void shouldShrinkOnlyAMostlyEmptyHeapThatHasRegionsToSpare(
            long sizeMb, long usedMb, long regionMb, boolean shrinks) {
        assertThat(SmallHeap.isTooLarge(sizeMb << 20, usedMb << 20, regionMb << 20))
                .isEqualTo(shrinks);
    }
}
