package org.gavel.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gavel.desktop.testing.OwnProcess;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the processor time of four idle nodes with the page for phones, and of the app on an idle lab of twelve. It
 * is not part of the build, and the app needs a display. The properties {@code gavel.nodeJar} and
 * {@code gavel.desktopJar} choose other jars.
 */
class IdleMeasurement {
    private static final String NODE_JAR =
            System.getProperty("gavel.nodeJar", "../node-headless/target/gavel-node.jar");
    private static final String DESKTOP_JAR = System.getProperty("gavel.desktopJar", "target/gavel-desktop.jar");
    private static final Duration SETTLING = Duration.ofSeconds(60);
    private static final Duration ROUND = Duration.ofSeconds(20);
    private static final int ROUNDS = 5;

    @TempDir
    Path home;

    private final List<Process> started = new ArrayList<>();

    @Test
    void measure() throws Exception {
        String labPort = String.valueOf(NodeProcesses.freePort());
        Process nodes = startNodes(
                4,
                "--port",
                String.valueOf(NodeProcesses.freePort()),
                "--web",
                String.valueOf(NodeProcesses.freePort()),
                "--data",
                home.resolve("data").toString());
        startNodes(12, "--port", labPort);
        Process app = start(List.of(DESKTOP_JAR, "--cluster", "gavel", "--bind", "loopback", "--port", labPort));
        assertThat(app.waitFor(SETTLING.toSeconds(), TimeUnit.SECONDS))
                .as("the app has ended")
                .isFalse();
        for (int round = 0; round < ROUNDS; round++) {
            double nodesBefore = percentOfRound(nodes);
            double appBefore = percentOfRound(app);
            assertThat(nodes.waitFor(ROUND.toSeconds(), TimeUnit.SECONDS))
                    .as("the nodes have ended")
                    .isFalse();
            System.out.printf(
                    "four nodes and their supervisor %.2f %%, app %.1f %% of a core%n",
                    percentOfRound(nodes) - nodesBefore, percentOfRound(app) - appBefore);
        }
    }

    private Process startNodes(int count, String... options) throws IOException {
        Process nodes =
                start(Stream.concat(Stream.of(NODE_JAR, "node", "--nodes", String.valueOf(count)), Stream.of(options))
                        .toList());
        assertThat(nodes.inputReader()
                        .lines()
                        .filter(line -> line.contains("ready "))
                        .limit(count))
                .hasSize(count);
        return nodes;
    }

    private Process start(List<String> jarAndOptions) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(Stream.concat(Stream.of(OwnProcess.java(), "-jar"), jarAndOptions.stream())
                        .toList());
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        Process process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        started.add(process);
        return process;
    }

    private static double percentOfRound(Process process) {
        long usedMs = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .mapToLong(one -> one.info().totalCpuDuration().orElseThrow().toMillis())
                .sum();
        return 100.0 * usedMs / ROUND.toMillis();
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : started) {
            process.destroy();
            process.waitFor();
        }
    }
}
