package org.gavel.node.tools.processes;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gavel.node.text.Durations;

/**
 * Runs the nodes of one machine, each in a process of its own, so that the crash of one leaves the others running. It
 * relays their output and restarts a node that crashes. A node exits when its standard input closes, so none outlives
 * this process.
 */
public final class NodeSupervisor {
    /** Is long enough to watch the failover, and keeps a node that crashes at once from using up a core. */
    public static final long RESTART_DELAY_MS = 5_000;
    /** A node exits with these codes if its data folder fails, if it is refused, and on Ctrl-C and SIGTERM. */
    private static final Set<Integer> DELIBERATE_EXITS = Set.of(2, 4, 130, 143);

    /** Scripts expect the exit code of SIGTERM when the nodes were stopped, whatever the nodes themselves return. */
    private static final int STOPPED_EXIT = 143;

    /** Starts the process of a node. */
    public interface Launcher {
        /**
         * Starts a node.
         *
         * @param number counts the nodes from 1
         * @param restart whether this supervisor has started the node before
         */
        Process start(int number, boolean restart) throws IOException;
    }

    /**
     * Describes how one process of a node ended.
     *
     * @param downtime is null unless the node is to be kept down
     */
    private record Outcome(int exitCode, boolean wasReady, Downtime downtime) {
        Outcome(int exitCode, boolean wasReady) {
            this(exitCode, wasReady, null);
        }
    }

    private final Launcher launcher;
    private final long restartDelayMs;
    private final Consumer<String> out;
    private final Consumer<String> err;
    private final Set<Process> running = new HashSet<>();
    private final CompletableFuture<Void> stopping = new CompletableFuture<>();
    private Downtime.Listener restarts = (downtime, restart) -> () -> {};
    private volatile int lastExitCode;

    /**
     * Creates a supervisor.
     *
     * @param out receives the nodes' lines for programs unchanged
     * @param err receives all other lines, each marked with its node's number
     */
    public NodeSupervisor(Launcher launcher, long restartDelayMs, Consumer<String> out, Consumer<String> err) {
        this.launcher = launcher;
        this.restartDelayMs = restartDelayMs;
        this.out = out;
        this.err = err;
    }

    /** Lets users restart a node that is kept down. Call it before {@link #run}. */
    public void listenForRestarts(Downtime.Listener listener) {
        restarts = listener;
    }

    /**
     * Runs the nodes until none is left. They start one after the other, so that they take their ports and folders in
     * order, and a mistake in the options is reported once. If one cannot start, the others are stopped.
     *
     * @return the exit code of the node that could not start, or 143 after a stop, or else that of the last one to exit
     */
    public int run(int nodes) throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(nodes);
        for (int number = 1; number <= nodes; number++) {
            int own = number;
            CompletableFuture<Outcome> start = new CompletableFuture<>();
            daemon("node-" + own, () -> supervise(own, start, ended));
            Outcome outcome = start.join();
            if (!outcome.wasReady()) {
                if (number > 1 && !isStopping()) {
                    err.accept("node " + number + " could not start, so the other nodes of this machine are stopped");
                }
                stop();
                return outcome.exitCode();
            }
        }
        ended.await();
        return isStopping() ? STOPPED_EXIT : lastExitCode;
    }

    /** Shuts all nodes down gracefully, and returns when they have exited. */
    public void stop() {
        Set<Process> processes;
        synchronized (running) {
            stopping.complete(null);
            processes = Set.copyOf(running);
        }
        GracefulStop.all(processes);
    }

    /** Stops the nodes when this stream ends, which it does when the program that holds its other end exits. */
    public void stopAtEndOf(InputStream parent) {
        daemon("nodes-parent", () -> {
            relay(parent, line -> {});
            stop();
        });
    }

    private boolean isStopping() {
        return stopping.isDone();
    }

    private void supervise(int number, CompletableFuture<Outcome> start, CountDownLatch ended) {
        Outcome outcome = new Outcome(1, false);
        try {
            outcome = runOnce(number, false, () -> start.complete(new Outcome(0, true)));
            while (start.isDone() && awaitRestart(number, outcome)) {
                outcome = runOnce(number, true, () -> {});
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lastExitCode = outcome.exitCode();
            start.complete(outcome);
            ended.countDown();
        }
    }

    /** Returns false if the node stays down. A restart that fails is repeated, because the network may return. */
    private boolean awaitRestart(int number, Outcome outcome) {
        if (isStopping()) {
            return false;
        }
        if (outcome.downtime() != null) {
            return keepDown(number, outcome.downtime());
        }
        String exited = "node " + number + " exited with code " + outcome.exitCode();
        if (outcome.wasReady() && DELIBERATE_EXITS.contains(outcome.exitCode())) {
            err.accept(exited + " and stays down until this command is started again");
            return false;
        }
        err.accept(exited + " and restarts in " + TimeUnit.MILLISECONDS.toSeconds(restartDelayMs) + " s");
        return await(new CompletableFuture<>(), restartDelayMs);
    }

    private boolean keepDown(int number, Downtime downtime) {
        err.accept("node " + number + " was killed and stays down for " + Durations.brief(downtime.forMs())
                + ", or until 'restart' or 'heal'");
        CompletableFuture<Void> requested = new CompletableFuture<>();
        try {
            Closeable listening = restarts.listen(downtime, () -> requested.complete(null));
            await(requested, downtime.forMs());
            listening.close();
        } catch (IOException e) {
            err.accept("node " + number + " cannot be restarted before its time (" + e.getMessage() + ")");
        }
        return await(requested, downtime.forMs());
    }

    /** Waits for the request, but no longer than the given time. Returns false if the supervisor is stopping. */
    private boolean await(CompletableFuture<Void> requested, long ms) {
        CompletableFuture.anyOf(stopping, requested.completeOnTimeout(null, ms, TimeUnit.MILLISECONDS))
                .join();
        return !isStopping();
    }

    private Outcome runOnce(int number, boolean restart, Runnable onReady) throws InterruptedException {
        Consumer<String> notices = line -> err.accept("node " + number + ": " + line);
        Process process;
        synchronized (running) {
            if (isStopping()) {
                return new Outcome(0, false);
            }
            try {
                process = launcher.start(number, restart);
            } catch (IOException e) {
                notices.accept("its process cannot be started (" + e.getMessage() + ")");
                return new Outcome(1, false);
            }
            running.add(process);
        }
        Thread errors = daemon("node-" + number + "-errors", () -> relay(process.getErrorStream(), notices));
        CompletableFuture<Void> ready = new CompletableFuture<>();
        CompletableFuture<Downtime> downtime = new CompletableFuture<>();
        relay(process.getInputStream(), line -> {
            if (line.startsWith("ready ")) {
                out.accept(line);
                ready.complete(null);
                onReady.run();
            } else if (line.startsWith("web ") || line.startsWith("problem ")) {
                out.accept(line);
            } else {
                // Java reports on standard output why it does not start.
                Downtime.parse(line).ifPresentOrElse(downtime::complete, () -> notices.accept(line));
            }
        });
        int exitCode = process.waitFor();
        errors.join();
        synchronized (running) {
            running.remove(process);
        }
        return new Outcome(exitCode, ready.isDone(), downtime.getNow(null));
    }

    private void relay(InputStream stream, Consumer<String> onLine) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                onLine.accept(line);
            }
        } catch (IOException e) {
            err.accept("a pipe to another process cannot be read (" + e.getMessage() + ")");
        }
    }

    private static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
