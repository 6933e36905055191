package org.gavel.node.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandardStreamTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "Java 17 on Windows with a pipe,      Cp1252,,                false, UTF-8",
        "Java 17 on Windows with a console,   Cp1252, sun.stdout.encoding=cp850, false, IBM850",
        "Java 21 on Windows with a pipe,      Cp1252, stdout.encoding=Cp1252, false, UTF-8",
        "Java 21 with piped input,            Cp1252, stdout.encoding=cp850, false, IBM850",
        "only the errors go to the console,   Cp1252, sun.stderr.encoding=cp850, false, UTF-8",
        "a Latin-1 terminal,                  ISO-8859-1, stdout.encoding=ISO-8859-1, true, ISO-8859-1",
        "a Latin-1 locale with a pipe,        ISO-8859-1, stdout.encoding=ISO-8859-1, false, UTF-8",
        "a terminal without a locale,         US-ASCII, sun.stdout.encoding=US-ASCII, true, UTF-8"
    })
    void shouldUseUtf8ExceptForATerminal(
            String situation, String system, String property, boolean terminal, Charset expected) {
        Properties java = new Properties();
        java.setProperty("native.encoding", system);
        if (property != null) {
            java.setProperty(property.split("=")[0], property.split("=")[1]);
        }
        assertThat(StandardStream.OUT.charset(java, terminal)).isEqualTo(expected);
    }
}
