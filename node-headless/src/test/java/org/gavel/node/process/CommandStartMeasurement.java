package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how long a person at a terminal waits for {@code status}, for {@code bid}, and for the ring of {@code demo}.
 * It is not part of the build. After {@code mvn package}, run {@code mvn -pl node-headless -am test
 * -Dtest=CommandStartMeasurement -Dsurefire.failIfNoSpecifiedTests=false}. The property {@code gavel.nodeJar} chooses
 * another jar.
 */
class CommandStartMeasurement {
    private static final String JAR = System.getProperty("gavel.nodeJar", "target/gavel-node.jar");
    private static final int RUNS = 9;
    private static final int DEMOS = 3;
    private static final int NODES = 4;

    @TempDir
    Path home;

    @Test
    void statusAndBid() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(JvmLauncher.of(JAR))) {
            cluster.start(NODES);
            run(cluster, "start", "lamp", "--duration", "1h", "--as", "sam");
            List<Long> statusMs = new ArrayList<>();
            List<Long> bidMs = new ArrayList<>();
            for (int i = 1; i <= RUNS; i++) {
                statusMs.add(run(cluster, "status"));
                bidMs.add(run(cluster, "bid", "lamp-1", String.valueOf(100 * i), "--as", "mika"));
            }
            report("status", statusMs);
            report("bid", bidMs);
        }
    }

    @Test
    void ringOfTheDemo() throws Exception {
        List<Long> tookMs = new ArrayList<>();
        for (int i = 0; i < DEMOS; i++) {
            long startedNs = System.nanoTime();
            Process demo = start(List.of("demo", "--json"));
            try {
                assertThat(demo.inputReader().lines().anyMatch(line -> line.contains("\"event\":\"ring\"")))
                        .as("the demo reports its ring")
                        .isTrue();
                tookMs.add(sinceMs(startedNs));
            } finally {
                demo.toHandle().destroy();
                demo.waitFor();
            }
        }
        report("demo, until its ring", tookMs);
    }

    /** Returns the time from the start of the process to its end. */
    private long run(ProcessCluster cluster, String... words) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.addAll(List.of("--cluster", cluster.name(), "--port", String.valueOf(cluster.port())));
        long startedNs = System.nanoTime();
        Process process = start(arguments);
        String output = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor()).as(output).isZero();
        return sinceMs(startedNs);
    }

    private Process start(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(JvmLauncher.java(), "-jar", JAR));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        return builder.start();
    }

    private static long sinceMs(long startedNs) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNs);
    }

    private static void report(String what, List<Long> tookMs) {
        Collections.sort(tookMs);
        System.out.println(what + ": " + tookMs.get(tookMs.size() / 2) + " ms (median of " + tookMs + ")");
    }
}
