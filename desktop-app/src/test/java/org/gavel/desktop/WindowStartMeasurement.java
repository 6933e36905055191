package org.gavel.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gavel.desktop.testing.OwnProcess;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the time from {@code java -jar gavel-desktop.jar} to a window with content and, for the demo, to the ring of
 * seven and the address of the bidding page. It is not part of the build. After {@code mvn package}, run {@code mvn -pl
 * desktop-app -am test -Dtest=WindowStartMeasurement -Dsurefire.failIfNoSpecifiedTests=false}. The properties
 * {@code gavel.desktopJar} and {@code gavel.starts} choose another jar and another number of starts.
 */
class WindowStartMeasurement {
    private static final int STARTS = Integer.getInteger("gavel.starts", 5);
    private static final long PATIENCE_S = 120;
    private static final int ARCHIVES = 2;

    /** What is started, and the beginnings of the lines that report its progress. */
    private enum Launch {
        WINDOW(List.of(), Set.of("shown")),
        DEMO(List.of("--demo"), Set.of("shown", "first-node", "all-nodes", "Bidding page"));

        private final List<String> options;
        private final Set<String> sights;

        Launch(List<String> options, Set<String> sights) {
            this.options = options;
            this.sights = sights;
        }
    }

    @TempDir
    Path home;

    private Path jar;

    /** The app uses its cache only when it runs from a single jar, so the observer goes into a copy of that. */
    @BeforeEach
    void addTheObserverToTheJar() throws Exception {
        Path built = Path.of(System.getProperty("gavel.desktopJar", "target/gavel-desktop.jar"));
        jar = Files.copy(built, home.resolve("gavel-desktop.jar"));
        Path classes =
                Path.of(getClass().getResource("StartedWindow.class").toURI()).getParent();
        try (FileSystem zip = FileSystems.newFileSystem(jar);
                DirectoryStream<Path> observer = Files.newDirectoryStream(classes, "StartedWindow*.class")) {
            for (Path file : observer) {
                Files.copy(
                        file,
                        zip.getPath("org/gavel/desktop", file.getFileName().toString()));
            }
        }
    }

    @Test
    void firstStart() throws Exception {
        for (Launch launch : Launch.values()) {
            Map<String, List<Long>> tookMs = new LinkedHashMap<>();
            for (int i = 0; i < STARTS; i++) {
                measure(launch, Files.createTempDirectory(home, "cache"), tookMs);
            }
            report("first start", launch, tookMs);
        }
    }

    @Test
    void laterStart() throws Exception {
        Path cache = Files.createDirectory(home.resolve("cache"));
        Process first = start(Launch.DEMO, cache);
        try {
            Eventually.USUALLY.sees("all archives are written", () -> archives(cache), count -> count == ARCHIVES);
        } finally {
            end(first);
        }
        for (Launch launch : Launch.values()) {
            Map<String, List<Long>> tookMs = new LinkedHashMap<>();
            for (int i = 0; i < STARTS; i++) {
                measure(launch, cache, tookMs);
            }
            report("later start", launch, tookMs);
        }
    }

    private static long archives(Path cache) throws IOException {
        long archives = 0;
        try (Stream<Path> indexes = Files.find(cache, 4, (file, attributes) -> file.endsWith("index"))) {
            for (Path index : indexes.toList()) {
                archives += Files.readAllLines(index).stream()
                        .filter(line -> line.contains(".jsa="))
                        .count();
            }
        } catch (UncheckedIOException e) {
            return 0; // A file was moved while the folder was being listed.
        }
        return archives;
    }

    private Process start(Launch launch, Path cache) throws IOException {
        List<String> command = new ArrayList<>(List.of(OwnProcess.java()));
        command.addAll(OwnProcess.DRAWS_INTO_MEMORY);
        command.add("-Djava.util.logging.config.class=" + StartedWindow.class.getName());
        command.addAll(List.of("-jar", jar.toString(), "--bind", "loopback"));
        command.addAll(List.of("--port", String.valueOf(NodeProcesses.freePort())));
        command.addAll(launch.options);
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        builder.environment().put("XDG_STATE_HOME", home.toString());
        builder.environment().put("XDG_CACHE_HOME", cache.toString());
        builder.environment().put("DISPLAY", ":0");
        return builder.start();
    }

    private void measure(Launch launch, Path cache, Map<String, List<Long>> tookMs) throws Exception {
        long startedNs = System.nanoTime();
        Process process = start(launch, cache);
        try {
            BufferedReader out = process.inputReader();
            List<String> awaited = new ArrayList<>(launch.sights);
            while (!awaited.isEmpty()) {
                String line = out.readLine();
                assertThat(line).as("the app runs until " + awaited).isNotNull();
                String sight = line.split(":")[0];
                if (awaited.remove(sight)) {
                    tookMs.computeIfAbsent(sight, word -> new ArrayList<>())
                            .add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNs));
                }
            }
        } finally {
            end(process);
        }
    }

    /** Waits for the window and its nodes too, so that they do not slow the next start. */
    private static void end(Process process) throws Exception {
        List<ProcessHandle> others = process.descendants().toList();
        process.toHandle().destroy();
        process.waitFor();
        for (ProcessHandle other : others) {
            other.onExit().get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    private static void report(String when, Launch launch, Map<String, List<Long>> tookMs) {
        tookMs.forEach((sight, all) -> {
            Collections.sort(all);
            System.out.println(when + ", " + launch + ", " + sight + ": " + all.get(all.size() / 2) + " ms (median of "
                    + all + ")");
        });
    }
}
