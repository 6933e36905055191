package org.gavel.node.text.language;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.icu.text.PluralRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares every language with the English one, and the page's keys with the catalogue. */
class CatalogueTest {
    private static final Path LANGUAGES = Path.of("../files/src/main/resources/org/gavel/node/text/language");
    private static final Path PAGE = Path.of("src/main/resources/org/gavel/node/web/page");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");

    /** A key is the argument of {@code t}, an attribute's value, or any other pair of words with a point between. */
    private static final Pattern USED_KEY =
            Pattern.compile("(?:\\bt\\(|data-(?:text|label)=|(?=\"[a-z]\\w+\\.\\w+\"))\"([^\"]+)\"");

    @ParameterizedTest
    @MethodSource("org.gavel.node.text.language.Languages#codes")
    void shouldHaveEveryKeyWithItsPlaceholdersAndPluralForms(String code) {
        Set<String> forms = PluralRules.forLocale(Locale.forLanguageTag(code)).getKeywords();
        Map<String, Set<String>> expected = new TreeMap<>();
        Languages.messages("en").forEach((key, message) -> {
            for (String form : forms) {
                expected.put(key.replaceFirst("_.*", "_" + form), find(PLACEHOLDER, message));
            }
        });

        assertThat(Languages.messages(code).keySet()).containsExactlyInAnyOrderElementsOf(expected.keySet());
        Languages.messages(code).forEach((key, message) -> {
            assertThat(find(PLACEHOLDER, message)).as(key).isEqualTo(expected.get(key));
            assertThat(PLACEHOLDER.matcher(message).replaceAll("x"))
                    .as(key)
                    .isNotBlank()
                    .doesNotContain("{", "}");
        });
    }

    @Test
    void shouldShipEveryFile() throws IOException {
        assertThat(files(LANGUAGES))
                .map(file -> file.getFileName().toString().replace(".json", ""))
                .containsExactlyInAnyOrderElementsOf(Languages.codes());
    }

    @Test
    void shouldHaveEveryKeyThatThePageUses() throws IOException {
        List<String> keys = Languages.messages("en").keySet().stream()
                .filter(key -> !key.matches("(print|projector)\\..*"))
                .map(key -> key.replaceFirst("_.*", ""))
                .toList();
        for (Path file : files(PAGE)) {
            if (file.toString().matches(".*\\.(js|html)")) {
                assertThat(find(USED_KEY, Files.readString(file)))
                        .as("%s", file)
                        .isSubsetOf(keys);
            }
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    private static Set<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).collect(Collectors.toSet());
    }
}
