package org.gavel.node.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SavedJsonTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"a\": [1, 2], \"b\": \"x, ]\"}",
                "{\"a\": [1, 2,], \"b\": \"x, ]\",}",
                "{\"a\": [1, 2, /* three, */ ], \"b\": \"x, ]\" // none\n, }",
                "# mine\r\n{\"a\":\u00a0[1, 2],\r\"b\": \"x, ]\"},\n",
                "\ufeff{\"a\": [1, 2]\t, \"b\": \"x, ]\"} /* open"
            })
    void shouldAcceptCommentsAndTrailingCommas(String text) throws MalformedException {
        assertThat(SavedJson.parse(text)).isEqualTo(JsonParser.parseString("{\"a\":[1,2],\"b\":\"x, ]\"}"));
    }

    @Test
    void shouldLeaveStringsUnchanged() throws MalformedException {
        String text = "[\"// no comment, # nor this \\\" /* \", \"\\\\\", \"a\\nb\", \"\u201cso\u201d\"]";
        assertThat(SavedJson.parse(text)).isEqualTo(JsonParser.parseString(text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{\"a\":1N\"b\":2}|line 2 is not valid JSON",
                "{\"a\":1RN\"b\":2}|line 2 is not valid JSON",
                "{\"a\":1R\"b\":2}|line 2 is not valid JSON",
                "[1,N2,,3]|line 2 is not valid JSON",
                "[1,N2|it ends too early: a bracket is not closed",
                "[1]N]|line 2 is not valid JSON",
                "[N\"oneN\"]|line 2 is not valid JSON: a quote is not closed (write a line break inside a string as \\n)",
                "[\"one|line 1 is not valid JSON: a quote is not closed (write a line break inside a string as \\n)",
                "[N\u201cone\u201d]|line 2 is not valid JSON: replace the quote \u201c with a straight quote (\")",
                "{'a':1}|line 1 is not valid JSON: replace the quote ' with a straight quote (\")",
                "[007]|line 1 is not valid JSON",
                "id;title|line 1 is not valid JSON",
                "# listN\"id\",\"a textNof two lines\"|line 2 is not valid JSON",
                "# N|it is empty",
                "{\"a\":1,\"b\":{\"c\":1,\"c\":1}}|the field c appears twice"
            })
    void shouldNameTheLineAndTheMistake(String text, String mistake) {
        String lines = text.replace('N', '\n').replace('R', '\r');
        assertThatThrownBy(() -> SavedJson.parse(lines))
                .isInstanceOf(MalformedException.class)
                .hasMessage(mistake);
    }

    @Test
    void shouldLoseNoDigitOfANumber() throws MalformedException {
        assertThat(SavedJson.parse("[2922928121196205411.0,2922928121196205411,-40.00,4e3]"))
                .hasToString("[2922928121196205411,2922928121196205411,-40.00,4E+3]");
        assertThatThrownBy(() -> SavedJson.parse("[2.9229281211962054e18]"))
                .hasMessage("2.9229281211962054e18 is a number that was rounded when it was saved");
        assertThatThrownBy(() -> SavedJson.parse("[1e99999999999]"))
                .hasMessage("1e99999999999 is too large for a number");
    }

    @Test
    void shouldRecogniseBlankAndCommentLines() {
        assertThat(SavedJson.isBlankOrComment("\ufeff \t# mine")).isTrue();
        assertThat(SavedJson.isBlankOrComment("// mine")).isTrue();
        assertThat(SavedJson.isBlankOrComment("{} # mine")).isFalse();
    }

    @Test
    void shouldOmitTheLineNumberForASingleLine() {
        assertThatThrownBy(() -> SavedJson.parseLine("{\"a\" 1}"))
                .isInstanceOf(MalformedException.class)
                .hasMessage("this is not valid JSON");
    }

    @Test
    void shouldRejectExcessiveNesting() {
        assertThatThrownBy(() -> SavedJson.parse("[".repeat(1_000_000))).isInstanceOf(MalformedException.class);
    }
}
