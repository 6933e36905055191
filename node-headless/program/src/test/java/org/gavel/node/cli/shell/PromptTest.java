package org.gavel.node.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.jline.reader.LineReader;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the line editor changes neither what is typed nor what is asked. */
class PromptTest {
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();

    private Terminal typing(String keys) throws IOException {
        return new DumbTerminal("test", "dumb", new ByteArrayInputStream(keys.getBytes(UTF_8)), screen, UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"item add \"Wine for two!!\"", "lots C:\\Users\\sam\\lots.csv", "say !st", "^status^list"})
    void shouldReadALineAsItWasTyped(String line) throws IOException {
        try (Terminal terminal = typing("status\n" + line + "\n")) {
            LineReader reader = Prompt.readerAt(terminal).build();
            reader.readLine();

            assertThat(reader.readLine()).isEqualTo(line);
        }
    }

    @Test
    void shouldAskAQuestionWithItsPercentSigns() throws IOException {
        String question = "Bid on 100%Natural wool, with 10% premium?";
        try (Terminal terminal = typing("yes\n")) {
            assertThat(Prompt.answer(Prompt.readerAt(terminal).build(), question))
                    .isEqualTo("yes");
        }

        assertThat(screen.toString(UTF_8)).contains(question);
    }
}
