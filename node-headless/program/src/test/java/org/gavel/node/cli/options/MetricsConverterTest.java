package org.gavel.node.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import org.gavel.node.cli.Program;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

/** Checks the values of {@code --metrics}. */
class MetricsConverterTest {
    private final MetricsConverter converter = new MetricsConverter();

    @ParameterizedTest
    @CsvSource({
        "9480, 127.0.0.1, 9480",
        "192.168.1.7:9480, 192.168.1.7, 9480",
        "0.0.0.0:1, 0.0.0.0, 1",
        "[::1]:9480, 0:0:0:0:0:0:0:1, 9480"
    })
    void shouldListenOnThisMachineAloneUnlessAnAddressIsGiven(String text, String host, int port) {
        InetSocketAddress at = converter.convert(text);
        assertThat(at.getAddress().getHostAddress()).isEqualTo(host);
        assertThat(at.getPort()).isEqualTo(port);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "65536", "99999999999", "-1", "http", ":9480", "127.0.0.1:", "127.0.0.1"})
    void shouldSayHowAPortIsWritten(String text) {
        assertThatThrownBy(() -> converter.convert(text))
                .isInstanceOf(TypeConversionException.class)
                .hasMessageContaining("write it like 9480");
    }

    @Test
    void shouldRefuseTheOptionBeforeANodeStarts() {
        Program program = new Program();
        assertThat(program.run("node", "--metrics", "http")).isEqualTo(2);
        assertThat(program.err).singleElement().asString().startsWith("--metrics: 'http' is not a port;");
    }
}
