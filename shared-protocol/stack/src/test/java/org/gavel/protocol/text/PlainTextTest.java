package org.gavel.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PlainTextTest {
    @Test
    void shouldRemoveCharactersThatAffectSurroundingText() {
        assertThat(PlainText.line("Anna\u001b[2J\u009b1m\r\nBob\u2028")).isEqualTo("Anna?[2J?1m??Bob?");
        assertThat(PlainText.line("\u202e00.5\u202c \u2067x\u2069\u200f\u061c")).isEqualTo("00.5 x");
        assertThat(PlainText.line("\ud83d!")).isEqualTo("?!");
    }

    @Test
    void shouldKeepTheLinesOfASentence() {
        assertThat(PlainText.lines("two mistakes:\na\u001b[2J\r\nb")).isEqualTo("two mistakes:\na?[2J\nb");
    }

    @Test
    void shouldLeaveEverythingElse() {
        String names = "Jose\u0301  \u0639\u0644\u06cc\u200c\u0631\u0636\u0627 \ud83d\udc68\u200d\ud83d\udc67";
        assertThat(PlainText.line(names)).isEqualTo(names);
    }
}
