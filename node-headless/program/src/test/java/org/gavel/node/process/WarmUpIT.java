package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts a node that has no auction, so that only the warm-up loads an auctioneer's code. */
class WarmUpIT {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "-XX:TieredStopAtLevel=4, true, true",
        "-XX:TieredStopAtLevel=1, true, false",
        "-XX:TieredStopAtLevel=1, false, false"
    })
    void shouldWarmUpAtItsStartUnlessItHasOnlyTheQuickCompiler(String flag, boolean launcherTells, boolean warmsUp)
            throws Exception {
        String port = String.valueOf(NodeProcesses.freePort());
        ProcessBuilder prepared = JvmLauncher.of(System.getProperty("gavel.nodeJar"))
                .detached(
                        List.of(flag, "-Xlog:class+load:file=classes.log"),
                        List.of("node", "--exit-with-parent", "--listen", "0", "--port", port),
                        folder)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        prepared.command().removeIf(option -> !launcherTells && option.startsWith("-Dgavel.optimises="));
        Process node = prepared.start();
        try {
            assertThat(node.inputReader().readLine()).startsWith("ready ");
            Callable<String> classes = () -> Files.readString(folder.resolve("classes.log"));
            String awaited = warmsUp ? ".auction.Auctioneer " : ".membership.ManagerRole ";
            Eventually.USUALLY.holds(awaited + "is loaded", () -> classes.call().contains(awaited));
            assertThat(classes.call().contains(".warmup.WarmUp ")).isEqualTo(warmsUp);
        } finally {
            node.destroyForcibly().waitFor();
        }
    }
}
