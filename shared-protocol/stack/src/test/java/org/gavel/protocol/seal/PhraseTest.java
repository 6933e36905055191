package org.gavel.protocol.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PhraseTest {
    @Test
    void shouldGenerateFromEasilyDistinguishedWords() {
        List<String> words = Phrase.list();
        assertThat(words)
                .hasSize(1_024)
                .isSorted()
                .doesNotHaveDuplicates()
                .allMatch(word -> word.matches("[a-z]{3,6}"));
        assertThat(words.stream()
                        .map(word -> word.substring(0, Math.min(4, word.length())))
                        .collect(Collectors.toSet()))
                .hasSize(1_024);
        for (String one : words) {
            for (String other : words) {
                assertThat(one.length() == other.length()
                                && one.chars().filter(c -> other.indexOf(c) < 0).count() == 0
                                && differences(one, other) == 1)
                        .isFalse();
            }
        }
        int[] next = {0};
        assertThat(Phrase.draw(bound -> next[0]++ * 200 % bound))
                .hasToString(
                        String.join(" ", words.get(0), words.get(200), words.get(400), words.get(600), words.get(800)));
    }

    private static int differences(String one, String other) {
        int different = 0;
        for (int i = 0; i < one.length(); i++) {
            different += one.charAt(i) == other.charAt(i) ? 0 : 1;
        }
        return different;
    }

    @Test
    void shouldIgnoreCaseAndSeparators() {
        Phrase phrase = Phrase.parse("amber kite lemon otter wire");
        assertThat(Phrase.parse(" Amber-Kite, lemon\r\nOTTER  wire\n")).isEqualTo(phrase);
        assertThatThrownBy(() -> Phrase.parse("amber kite lemon otter")).hasMessageContaining("five words");
        assertThatThrownBy(() -> Phrase.parse("amber kite lemon otter swordfish"))
                .hasMessageContaining("five words");
    }
}
