package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.gavel.node.options.SharedOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Option;

/** Checks that the parsers of command lines pass on the user's text as it was typed. */
class VerbatimArgumentsTest {
    @TempDir
    Path folder;

    private final Program program = new Program();

    private static final class AppOptions {
        @Option(names = "--title")
        String title;
    }

    private String nameOfAFileAfterAnAtSign() throws IOException {
        return "@" + Files.writeString(folder.resolve("home"), "contents");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@@home",
                "${user.home}",
                "pa$$word",
                "100%n %s",
                "@|red wine|@",
                "c:\\users\\sam",
                "\\\\desk\\lots\\"
            })
    void shouldKeepAWordOnTheCommandLineInAScriptAndInASetting(String word) {
        program.run("leave", word);
        program.input = "leave \"" + word + "\"\n";
        program.run("client");
        assertThat(program.house.asked).containsExactly("leave " + word, "leave " + word);

        program.environment = Map.of("GAVEL_AS", word);
        program.run("status");
        assertThat(program.opened.as()).isEqualTo(word);
    }

    @Test
    void shouldKeepTheBackslashesOfAWordWithoutQuotes() {
        program.input = "leave c:\\users\\sam\n";
        program.run("client");

        assertThat(program.house.asked).containsExactly("leave c:\\users\\sam");
    }

    @Test
    void shouldNotReadAFileThatAWordNames() throws IOException {
        // A temporary file's path may be too long for a bidder's name.
        assertThat(Path.of("pom.xml")).isRegularFile();
        program.run("status", "--as", "@pom.xml");
        assertThat(program.opened.as()).isEqualTo("@pom.xml");

        String word = nameOfAFileAfterAnAtSign();
        program.input = "leave '" + word + "'\n";
        program.run("client");
        assertThat(program.house.asked).last().asString().isEqualToIgnoringCase("leave " + word);
    }

    @Test
    void shouldNotReadAFileThatAnOptionOfTheAppNames() throws IOException {
        String word = nameOfAFileAfterAnAtSign();
        AppOptions options = new AppOptions();

        SharedOptions.parse(options, () -> {}, "gavel", new String[] {"--title", word});

        assertThat(options.title).isEqualTo(word);
    }

    @Test
    void shouldQuoteAnUnknownWordWithItsMarkup() {
        program.run("status", "@|red 5%n|@");

        assertThat(program.err).singleElement().asString().contains("'@|red 5%n|@'");
    }
}
