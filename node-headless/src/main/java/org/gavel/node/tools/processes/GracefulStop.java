package org.gavel.node.tools.processes;

import java.io.IOException;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Stops node processes by closing their standard input, after which a node notifies its peers and exits. A signal would
 * not do, because on Windows the only one that Java can send kills the process.
 */
final class GracefulStop {
    /** A node shuts down within 1 s unless it is frozen. After this time it is killed. */
    private static final long TIMEOUT_MS = 3_000;

    private GracefulStop() {}

    /** Stops the processes together, and returns when all have exited. */
    static void all(Collection<Process> processes) {
        processes.forEach(GracefulStop::request);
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
