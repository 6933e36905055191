package org.gavel.node.cli.releases;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Starts {@code gavel-node}. */
interface Launcher {
    /** Is a command that has started. Its lists grow until it exits. */
    record Running(OutputStream input, List<String> out, List<String> err, CompletableFuture<Integer> exitCode) {}

    Running start(List<String> arguments, Map<String, String> environment) throws IOException;

    /** Starts a process for each command. The arguments tell {@code java} which program to run. */
    static Launcher ofProcesses(String... program) {
        return (arguments, environment) -> {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-Dfile.encoding=UTF-8"));
            command.addAll(List.of(program));
            command.addAll(arguments);
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().keySet().removeIf(name -> name.startsWith("GAVEL_"));
            builder.environment().putAll(environment);
            Process process = builder.start();
            List<String> out = new CopyOnWriteArrayList<>();
            List<String> err = new CopyOnWriteArrayList<>();
            CompletableFuture<Process> errors = inBackground(() -> {
                process.errorReader(StandardCharsets.UTF_8).lines().forEach(err::add);
                return process;
            });
            return new Running(process.getOutputStream(), out, err, inBackground(() -> {
                try {
                    process.inputReader(StandardCharsets.UTF_8).lines().forEach(out::add);
                } catch (UncheckedIOException e) {
                    err.add(e.toString());
                }
                return errors.join().onExit().join().exitValue();
            }));
        };
    }

    static <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> new Thread(task, "recorded-command").start());
    }
}
