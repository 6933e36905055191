package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the tour in a pseudo-language, which is English with an invisible mark after each letter. A word without the
 * marks has not come from the catalogue.
 */
@Tag("release")
class PseudoLanguageInBrowserTest {
    private static final String MARK_THE_CATALOGUE =
            """
            const mark = (text) =>
              text.replace(/\\{\\{\\w+|\\p{L}/gu, (part) => (part[1] ? part : part + "\\u2060"));
            Response.prototype.json = async function () {
              return JSON.parse(await this.text(), (key, value) => (key ? mark(value) : value));
            };
            """;
    private static final String UNMARKED_TEXTS =
            """
            const parts = document.querySelectorAll("title, body *:not(#language *, #short-code, #payment-note *)");
            return [...parts].flatMap((part) => [
              ...[...part.childNodes].map((child) => child.data),
              ...["aria-label", "alt", "placeholder", "title"].map((name) => part.getAttribute(name)),
            ]).map((text) => (text ?? "").replace(/\\p{L}\\u2060/gu, "")).filter((text) => /\\p{L}/u.test(text));
            """;

    /** These are the product's name, and the units, dates and times that the browser words. */
    private static final Pattern OF_THE_PLATFORM =
            Pattern.compile("(?U)Gavel|\\d\\s(hr|min|sec|[AP]M(\\s+\\p{L}+ \\d)?)\\b");

    @Test
    void shouldTakeEveryWordFromTheCatalogue(@TempDir Path folder) throws Exception {
        Map<String, String> statesByText = new TreeMap<>();
        PageTour.take(Device.USUAL, folder, MARK_THE_CATALOGUE, (state, venue) -> {
            for (Object text : (List<?>) venue.page.script(UNMARKED_TEXTS)) {
                String rest = PageTour.USERS_TEXTS.matcher((String) text).replaceAll("");
                if (OF_THE_PLATFORM.matcher(rest).replaceAll("").chars().anyMatch(Character::isLetter)) {
                    statesByText.putIfAbsent(rest, state);
                }
            }
        });
        assertThat(statesByText).isEmpty();
    }
}
