package org.gavel.node.runtime.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

class NodeLaunchTest {
    @Test
    void shouldNameUidInHexAndPutItsOwnOptionsLast() {
        NodeLaunch launch = NodeLaunch.onLoopback("demo", 4711, new Uid(0xffL << 56), "alpha", JvmFlags.SMALL_FOOTPRINT, List.of("--no-crash-hints"));

        assertThat(launch.arguments()).startsWith("node", "--exit-with-parent").endsWith("--uid", "0xff00000000000000", "--no-crash-hints");
    }

    @Test
    void shouldSayWhatANodeThatCouldNotStartHadSaid() throws InterruptedException {
        try (NodeProcesses processes = new NodeProcesses(new JvmLauncher(System.getProperty("java.class.path"), "no.such.Main", List.of()))) {
            LocalNode node = processes.start(NodeLaunch.onLoopback("demo", 4711, null, "alpha", List.of(), List.of()));

            assertThatThrownBy(() -> node.awaitReady(60_000)).isInstanceOf(NodeFailedException.class)
                .hasMessageContaining("alpha").hasMessageContaining("no.such.Main");
        }
    }

    @Test
    void shouldSayWhatJavaItselfSaidWhenItDidNotStart() throws InterruptedException {
        try (NodeProcesses processes = new NodeProcesses(JvmLauncher.current())) {
            LocalNode node = processes.start(NodeLaunch.onLoopback("demo", 4711, null, "alpha", List.of("-Xms64m", "-Xmx8m"), List.of()));

            assertThatThrownBy(() -> node.awaitReady(60_000)).isInstanceOf(NodeFailedException.class).hasMessageContaining("larger value than the maximum heap size");
        }
    }
}
