package org.gavel.desktop.screens.ring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RingLayoutTest {
    private static RingLayout ring(int nodes, double width, double height, double wantedPx) {
        return new RingLayout(nodes, width, height, RingLayout.letters(wantedPx, nodes, width, height));
    }

    private static double across(RingLayout ring) {
        return 2 * (ring.radius() + ring.labelGap());
    }

    /** The sizes are those of the ring on a projector and in an ordinary window. */
    @ParameterizedTest
    @CsvSource({"5, 1880, 960", "7, 1880, 960", "8, 1880, 960", "7, 1240, 620", "7, 900, 440"})
    void shouldNotShrinkWithALargerFont(int nodes, double width, double height) {
        RingLayout before = ring(nodes, width, height, 12);
        for (int px = 13; px <= 40; px++) {
            RingLayout now = ring(nodes, width, height, px);
            assertThat(now.nodeRadius()).as("figures at " + px + " px").isGreaterThanOrEqualTo(before.nodeRadius() - 1);
            assertThat(across(now))
                    .as("the ring at " + px + " px")
                    .isGreaterThanOrEqualTo(0.93 * across(ring(nodes, width, height, 12)));
            before = now;
        }
    }

    @ParameterizedTest
    @CsvSource({"7, 1240, 620, 40", "9, 1880, 960, 40", "12, 1240, 620, 40", "30, 1880, 960, 40", "100, 1880, 960, 40"})
    void shouldKeepNamesReadableInTheAvailableSpace(int nodes, double width, double height, double px) {
        RingLayout ring = ring(nodes, width, height, px);
        double em = RingLayout.letters(px, nodes, width, height);
        assertThat(em).isGreaterThanOrEqualTo(18);
        for (int place = 0; place < nodes; place++) {
            assertThat(ring.nameWidth(ring.angle(place)))
                    .as("at place " + place)
                    .isGreaterThan(4 * em);
        }
    }
}
