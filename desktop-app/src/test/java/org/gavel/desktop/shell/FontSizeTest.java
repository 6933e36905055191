package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.desktop.model.preferences.Preferences;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FontSizeTest {
    @ParameterizedTest
    @CsvSource({
        "40, 1920, 1080, true, 33",
        "40, 1280, 720, true, 22",
        "40, 1920, 1080, false, 18",
        "40, 1000, 700, false, 18",
        "14, 1920, 1080, true, 21",
        "18, 800, 560, false, 18"
    })
    void shouldLimitTheFontSizeExceptWhenPresenting(int wanted, double width, double height, boolean audience, int px) {
        assertThat(FontSize.fitting(wanted, width, height, audience)).isEqualTo(px);
    }

    @Test
    void shouldReachTheLargestAndTheSmallestByKeysAndStayThere() {
        int px = Preferences.FONT_PX;
        for (int i = 0; i < 20; i++) {
            int next = FontSize.next(px, true);
            assertThat(next).isGreaterThanOrEqualTo(px);
            assertThat(FontSize.next(next, false)).as("back from " + next).isLessThan(next);
            px = next;
        }
        assertThat(px).isEqualTo(Preferences.FONT_PX_MAX);
        for (int i = 0; i < 20; i++) {
            px = FontSize.next(px, false);
        }
        assertThat(px).isEqualTo(Preferences.FONT_PX_MIN);
    }
}
