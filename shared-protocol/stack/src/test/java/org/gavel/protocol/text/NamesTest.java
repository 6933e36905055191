package org.gavel.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NamesTest {
    @ParameterizedTest
    @CsvSource(
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "Anna,Anna",
                "  Anna ,Anna",
                "Anna \t  Maria,Anna Maria",
                "Anna\u00a0\u202fMaria,Anna Maria",
                "\u3000Anna\u2028,Anna",
                "Jose\u0301,Jos\u00e9",
                "An\u00adna,Anna",
                "\u0301\u0338Anna,Anna",
                "\ufeffAnna\u200b,Anna",
                "\u202eannA\u202c,annA",
                "\u2067Anna\u2069 \u200e,Anna",
                // An invisible character between a letter and its accent is removed, and the two compose.
                "Jose\u200b\u0301,Jos\u00e9",
                // These names are written with joiners and variation selectors.
                "\u0639\u0644\u06cc\u200c\u0631\u0636\u0627,\u0639\u0644\u06cc\u200c\u0631\u0636\u0627",
                "\u0dc1\u0dca\u200d\u0dbb\u0dd3,\u0dc1\u0dca\u200d\u0dbb\u0dd3",
                "\u845b\udb40\udd00\u57ce,\u845b\udb40\udd00\u57ce",
                "\ud83d\udc68\u200d\ud83d\udc67,\ud83d\udc68\u200d\ud83d\udc67"
            })
    void shouldReadTheNameToShow(String typed, String shown) {
        assertThat(Names.parse(typed)).isEqualTo(shown);
        assertThat(Names.parse(shown)).isEqualTo(shown);
        assertThat(Names.isSame(typed, shown)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "\u200b",
                "\u0301",
                "\u2800",
                "\u3164",
                "\u202e",
                "a\u001b[2J",
                "\u0000",
                "Jos\ufffd",
                "\ud83d"
            })
    void shouldRefuseWhatNobodyCouldSeeOrShow(String typed) {
        assertThatThrownBy(() -> Names.parse(typed))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(";");
    }

    @Test
    void shouldCountTheCharactersThatAreKept() {
        assertThat(Names.parse(" " + "e\u0301".repeat(40) + " ")).hasSize(40);
        assertThatThrownBy(() -> Names.parse("x".repeat(41)))
                .hasMessageContaining("at most 40")
                .hasMessageContaining("41");
        assertThat(Names.parse("x".repeat(64), 64)).hasSize(64);
    }

    @ParameterizedTest
    @CsvSource({
        "Anna,anna",
        "Anna,ANNA",
        "Jos\u00e9,JOSE\u0301",
        "Gro\u00df,GROSS",
        "Gro\u00df,GRO\u1e9e",
        "I\u015f\u0131l,I\u015eIL",
        "\u0130pek,ipek",
        "\u0130pek,IPEK",
        "\u0393\u03b9\u03ce\u03c1\u03b3\u03bf\u03c2,\u0393\u0399\u03a9\u03a1\u0393\u039f\u03a3",
        "\u041e\u043b\u044c\u0433\u0430,\u041e\u041b\u042c\u0413\u0410",
        "\uff21\uff2e\uff2e\uff21,anna",
        "\u0639\u0644\u06cc\u200c\u0631\u0636\u0627,\u0639\u0644\u06cc\u0631\u0636\u0627"
    })
    void shouldKnowOnePersonUnderTwoSpellings(String name, String other) {
        assertThat(Names.isSame(name, other)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "Anna,Anne",
        "Jos\u00e9,Jose",
        "Anna Maria,Annamaria",
        "M\u00fcller,Muller",
        "\u0418\u0432\u0430\u043d,\u0419\u0432\u0430\u043d"
    })
    void shouldTellTwoPeopleApart(String name, String other) {
        assertThat(Names.isSame(name, other)).isFalse();
    }

    @Test
    void shouldBeItsOwnKeyWhenTypedPlainly() {
        assertThat(Names.key("gavel")).isEqualTo("gavel");
        assertThat(Names.key(" LAMP-1")).isEqualTo("lamp-1");
    }

    @Tag("ci")
    @Test
    void shouldGiveEveryLetterOneKeyInBothCases() {
        int[] letters = IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
                .filter(Character::isLetter)
                .toArray();
        assertThat(letters).hasSizeGreaterThan(100_000);
        for (int letter : letters) {
            String name = "a" + Character.toString(letter) + "b";
            assertThat(Names.key(name.toUpperCase(Locale.ROOT)))
                    .as("%x in capitals", letter)
                    .isEqualTo(Names.key(name));
            assertThat(Names.key(name.toLowerCase(Locale.ROOT)))
                    .as("%x in small letters", letter)
                    .isEqualTo(Names.key(name));
            assertThat(Names.key(Names.key(name))).as("%x twice", letter).isEqualTo(Names.key(name));
        }
    }
}
