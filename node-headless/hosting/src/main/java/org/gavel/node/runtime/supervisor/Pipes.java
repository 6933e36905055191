package org.gavel.node.runtime.supervisor;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Reads the output of node processes, and stops them through their input. */
final class Pipes {
    /** A node shuts down within this time unless it is frozen, and is otherwise killed. */
    private static final long TIMEOUT_MS = 3_000;

    private Pipes() {}

    /** Passes on each line of a stream, and returns at its end. A failure is reported as a last line. */
    static void readLines(InputStream stream, Consumer<String> onLine) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                onLine.accept(line);
            }
        } catch (IOException e) {
            onLine.accept("its output cannot be read (" + e.getMessage() + ")");
        }
    }

    static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /**
     * Closes the standard input of all processes together, and returns when they have exited. A signal would not let a
     * node notify its peers, because on Windows the only one that Java can send kills the process.
     */
    static void stop(Collection<Process> processes) {
        processes.forEach(Pipes::request);
        CompletableFuture.allOf(processes.stream().map(Process::onExit).toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .join();
        processes.forEach(process -> process.toHandle().destroyForcibly());
        processes.forEach(process -> process.onExit().join());
    }

    private static void request(Process process) {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            // The pipe fails only if the process has already exited.
        }
    }
}
