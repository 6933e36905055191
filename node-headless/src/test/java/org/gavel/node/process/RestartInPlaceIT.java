package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts a node as the manual does, with {@code java -jar} and no options for Java. */
@EnabledOnOs(
        value = OS.LINUX,
        architectures = {"amd64", "aarch64"},
        disabledReason = "a node restarts in place only on Linux")
class RestartInPlaceIT {
    @TempDir
    Path folder;

    @Test
    void shouldGetItsOptionsAndStayTheProcessThatWasStarted() throws Exception {
        Process node = start();
        try {
            assertThat(node.inputReader().readLine()).startsWith("ready ");
            assertThat(node.info().arguments().orElseThrow()).containsAll(JvmFlags.NODE);
            assertThat(node.descendants()).isEmpty();
            assertThat(folder).isEmptyDirectory();

            node.getOutputStream().close();

            assertThat(ProcessCluster.exitCode(node)).isZero();
        } finally {
            node.destroyForcibly();
        }
    }

    @Test
    void shouldRunWithJavasDefaultsIfTheNativeLibraryCannotBeLoaded() throws Exception {
        Process node = start("-Djna.noclasspath=true", "-Djna.nosys=true");
        try {
            assertThat(node.inputReader().readLine()).startsWith("ready ");
            assertThat(node.info().arguments().orElseThrow()).doesNotContainAnyElementsOf(JvmFlags.NODE);
        } finally {
            node.destroyForcibly();
        }
    }

    /** This node has no auction, so only the warm-up loads an auctioneer's code. */
    @ParameterizedTest
    @CsvSource({"-XX:-UsePerfData, true", "-XX:TieredStopAtLevel=1, false"})
    void shouldWarmUpBeforeItIsReadyUnlessItHasOnlyTheQuickCompiler(String flag, boolean warmsUp) throws Exception {
        Path classes = folder.resolve("classes.log");
        Process node = start(flag, "-Xlog:class+load:file=" + classes);
        try {
            assertThat(node.inputReader().readLine()).startsWith("ready ");
            assertThat(Files.readString(classes).contains(".auction.Auctioneer "))
                    .isEqualTo(warmsUp);
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    private Process start(String... flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(JvmLauncher.java(), "-Djava.io.tmpdir=" + folder));
        command.addAll(List.of(flags));
        command.addAll(List.of("-jar", System.getProperty("gavel.nodeJar"), "node", "--exit-with-parent"));
        command.addAll(List.of("--listen", "0", "--port", String.valueOf(NodeProcesses.freePort())));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }
}
