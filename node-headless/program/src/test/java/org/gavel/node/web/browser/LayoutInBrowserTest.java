package org.gavel.node.web.browser;

import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures every state of the real page on the narrowest phone. */
@Tag("release")
class LayoutInBrowserTest {
    /** A phone widens its viewport to fit what overflows, so the limit is not read from the window. */
    private static final String OVERFLOWING =
            """
            const width = arguments[0];
            const sticksOut = (one) => {
              const box = one.getBoundingClientRect();
              const scrolls = /auto|scroll/.test(getComputedStyle(one).overflowX) && one.scrollWidth > one.clientWidth;
              return one.checkVisibility() && (scrolls || box.left < -0.5 || box.right > width + 0.5);
            };
            const parts = [...document.querySelectorAll("body *:not([aria-live], [aria-live] *)")].filter(sticksOut);
            if (document.documentElement.scrollWidth > width) parts.push(document.documentElement);
            return parts.map((one) => `${one.localName}#${one.id}.${one.className}`).join(" ");
            """;

    private static final String DUE_IS_IN_SIGHT =
            """
            const due = document.querySelector("#bill-due strong");
            const box = due.getBoundingClientRect();
            return scrollY === 0 && document.elementFromPoint(box.x + box.width / 2, box.bottom - 1) === due;
            """;

    @Test
    void shouldFitEveryStateInto320PixelsInLightAndDark(@TempDir Path folder) throws Exception {
        SoftAssertions softly = new SoftAssertions();
        PageTour.take(Device.SMALLEST, folder, (state, venue) -> {
            if (List.of("bill", "long-bill").contains(state)) {
                softly.assertThat(venue.page.script(DUE_IS_IN_SIGHT))
                        .as("the amount to pay is in sight in the state %s", state)
                        .isEqualTo(true);
            }
            for (String theme : List.of("dark", "light")) {
                venue.browser.setTheme(theme);
                softly.assertThat((String) venue.page.script(OVERFLOWING, Device.SMALLEST.width()))
                        .as("what overflows in the state %s, %s", state, theme)
                        .isEmpty();
            }
        });
        softly.assertAll();
    }
}
