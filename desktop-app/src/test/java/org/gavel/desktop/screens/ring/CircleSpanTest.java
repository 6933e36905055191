package org.gavel.desktop.screens.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CircleSpanTest {
    @Test
    void shouldSpanTheShortestArcThatMeetsAllMembers() {
        CircleSpan overTheTop = new CircleSpan(List.of(0, 1, 7), 8);
        assertThat(overTheTop.start()).isEqualTo(7);
        assertThat(overTheTop.length()).isEqualTo(2);
        assertThat(new CircleSpan(List.of(3), 8).length()).isZero();
    }
}
