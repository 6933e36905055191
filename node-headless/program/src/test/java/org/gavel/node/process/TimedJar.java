package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeProcesses;

/** Runs one jar as a user does, with a home folder and a cluster of its own, and keeps the times. */
final class TimedJar implements AutoCloseable {
    private final String jar;
    private final Path home;
    private final String port = String.valueOf(NodeProcesses.freePort());
    private final Map<String, List<Double>> seconds = new LinkedHashMap<>();
    private Process nodes;

    TimedJar(String jar, Path home) {
        this.jar = Path.of(jar).toAbsolutePath().toString();
        this.home = home;
    }

    /** Times the work, and returns its result. */
    <T> T time(String what, Callable<T> work) throws Exception {
        long startedNs = System.nanoTime();
        T result = work.call();
        seconds.computeIfAbsent(what, row -> new ArrayList<>()).add((System.nanoTime() - startedNs) / 1e9);
        return result;
    }

    /** Starts nodes, and returns once they have printed this many lines for programs. */
    String startNodes(int lines, String options) throws IOException {
        nodes = java("-jar", jar, onCluster("node --listen 0 " + options))
                .redirectError(Redirect.DISCARD)
                .start();
        BufferedReader output = nodes.inputReader();
        List<String> said = output.lines().limit(lines).toList();
        assertThat(said).hasSize(lines);
        return String.join("\n", said);
    }

    /** Runs a command on this jar's cluster, and returns its output. */
    String ask(String line) throws Exception {
        return run(onCluster(line));
    }

    String run(String line) throws Exception {
        return output(java("-jar", jar, line), "");
    }

    /** Opens the shell, and types one command. */
    String askInShell(String line) throws Exception {
        return output(java("-jar", jar, onCluster("client --as mika")), line + "\n");
    }

    /** Runs a program that uses the Java client. Its first argument is the cluster's port. */
    String runClient(Class<?> main, String arguments) throws Exception {
        Path classes =
                Path.of(main.getProtectionDomain().getCodeSource().getLocation().toURI());
        return output(
                java("-cp", jar + File.pathSeparator + classes, main.getName() + " " + port + " " + arguments), "");
    }

    private String onCluster(String line) {
        return line + " --port " + port;
    }

    private ProcessBuilder java(String option, String path, String line) {
        List<String> command = new ArrayList<>(List.of(JvmLauncher.java(), option, path));
        command.addAll(List.of(line.split(" ")));
        ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
        for (String kind : List.of("CONFIG", "STATE", "CACHE")) {
            builder.environment()
                    .put("XDG_" + kind + "_HOME", home.resolve(kind).toString());
        }
        return builder;
    }

    private static String output(ProcessBuilder command, String input) throws Exception {
        Process process = command.redirectErrorStream(true).start();
        process.getOutputStream().write(input.getBytes());
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    void write(String file, String text) throws IOException {
        Files.writeString(home.resolve(file), text);
    }

    /** Returns false while a class archive that was begun is unfinished. A jar that makes none has no cache. */
    boolean hasArchives() throws IOException {
        try (var copies = Files.find(home, 5, (file, attributes) -> file.endsWith("index"))) {
            for (Path index : copies.toList()) {
                if (!Files.readString(index).contains(".jsa=")) {
                    return false;
                }
            }
            return true;
        } catch (UncheckedIOException e) {
            return false; // A file was moved while the folder was being listed.
        }
    }

    /** Prints the median and the range of each row. */
    void report() {
        seconds.forEach((what, all) -> {
            List<Double> sorted = all.stream().sorted().toList();
            System.out.printf(
                    Locale.ROOT,
                    "%s | %s | %.2f s (%.2f to %.2f, %d runs)%n",
                    Path.of(jar).getFileName(),
                    what,
                    sorted.get(sorted.size() / 2),
                    sorted.get(0),
                    sorted.get(sorted.size() - 1),
                    sorted.size());
        });
    }

    /** Stops the nodes. */
    @Override
    public void close() {
        if (nodes != null) {
            nodes.destroy();
            nodes.onExit().orTimeout(1, TimeUnit.MINUTES).join();
        }
    }
}
