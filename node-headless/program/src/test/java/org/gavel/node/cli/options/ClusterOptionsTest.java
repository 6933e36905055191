package org.gavel.node.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.gavel.node.cli.Program;
import org.gavel.protocol.identity.Address;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the options that locate a cluster. */
class ClusterOptionsTest {
    private final Program program = new Program();

    /** Port 0 stands for every port on which nodes listen on that machine. */
    @ParameterizedTest
    @CsvSource({"10.0.0.1, 10.0.0.1:0", "10.0.0.1:45454, 10.0.0.1:45454", "10.0.0.1:7, 10.0.0.1:7"})
    void shouldTakeAMachineWithAPortOrWithout(String named, String meant) {
        assertThat(program.run("list", "--peer", named))
                .as(String.join("\n", program.err))
                .isZero();
        assertThat(program.opened.cluster.peers()).containsExactly(Address.parse(meant));
    }

    @Test
    void shouldRefuseAnInvalidPeerAddress() {
        for (String wrong :
                new String[] {"10.0.0.1:", "10.0.0.1:0", "10.0.0.1:70000", "10.0.0.1:x", ":45454", "::1", "a:b:45454"
                }) {
            assertThat(program.run("list", "--peer", wrong)).as(wrong).isEqualTo(2);
            assertThat(program.err.get(program.err.size() - 1))
                    .as(wrong)
                    .contains("'" + wrong + "' is not an address")
                    .contains("192.168.1.7");
        }
    }

    @Test
    void shouldRefuseAListenPortThatIsSharedOrInvalid() {
        assertThat(program.run("node", "--listen", "45454")).isEqualTo(2);
        assertThat(program.run("node", "--listen", "5000", "--port", "5000")).isEqualTo(2);
        assertThat(program.run("node", "--listen", "70000")).isEqualTo(2);
        assertThat(program.err.get(0)).contains("--listen must differ from --port");
        assertThat(program.err.get(2)).contains("--listen must be 1 to 65535").contains("70000");
    }

    @Test
    void shouldReadThePassphraseFromStandardInputAndLeaveTheRestThere() throws IOException {
        ByteArrayInputStream in =
                new ByteArrayInputStream("amber kite lemon otter wire\nlist\n".getBytes(StandardCharsets.UTF_8));
        ClusterOptions options = new ClusterOptions();
        options.passphraseFile = Path.of("-");
        options.cluster("hall");
        assertThat(options.admission(in).isSealed()).isTrue();
        assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8)).isEqualTo("list\n");
    }
}
