package org.gavel.node.runtime.supervisor;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gavel.node.text.Durations;

/**
 * Runs the nodes of one machine, each in a process of its own, so that the crash of one leaves the others running. It
 * relays their output and restarts them by a {@link RestartPolicy}. The nodes are numbered from 1.
 */
public final class NodeSupervisor {
    /** A node exits with these codes if its data folder fails, if it is refused, and on Ctrl-C and SIGTERM. */
    private static final Set<Integer> DELIBERATE_EXITS = Set.of(2, 4, 130, 143);

    /** Scripts expect the exit code of SIGTERM when the nodes were stopped, whatever the nodes themselves return. */
    private static final int STOPPED_EXIT = 143;

    /** Starts the process of a node. */
    public interface Starter {
        /** @param restart whether the node has been ready before */
        Process start(int number, boolean restart) throws IOException;
    }

    /** Learns how the nodes fare. */
    public interface Listener {
        /** Receives a node's line for programs unchanged. */
        void onOutput(int number, String line);

        /** Is called when a node could not start or gave up, but not when it crashed or was stopped. */
        default void onFailure(int number) {}
    }

    /**
     * Describes how one process of a node ended.
     *
     * @param downtime is null unless the node is to be kept down
     */
    private record Outcome(int exitCode, boolean wasReady, Downtime downtime) {
        boolean isDeliberate() {
            return wasReady && DELIBERATE_EXITS.contains(exitCode);
        }
    }

    private final Starter starter;
    private final RestartPolicy policy;
    private final Listener listener;
    private final Consumer<String> err;
    private final Map<Integer, Process> running = new HashMap<>();
    private final Set<Integer> retired = ConcurrentHashMap.newKeySet();

    private final CompletableFuture<Void> stopping = new CompletableFuture<>();
    private Downtime.Listener restarts = (downtime, restart) -> () -> {};
    private volatile int lastExitCode;

    /** @param err receives the lines for people, each marked with its node's number */
    public NodeSupervisor(Starter starter, RestartPolicy policy, Listener listener, Consumer<String> err) {
        this.starter = starter;
        this.policy = policy;
        this.listener = listener;
        this.err = err;
    }

    /** Lets users restart a node that is kept down. Call it before {@link #run}. */
    public void listenForRestarts(Downtime.Listener restarts) {
        this.restarts = restarts;
    }

    /** Starts one node, and returns at once. */
    public void start(int number) {
        start(number, () -> {});
    }

    /** Returns a future that completes when the node is first ready, or else when it stays down. */
    private CompletableFuture<Outcome> start(int number, Runnable onEnd) {
        CompletableFuture<Outcome> start = new CompletableFuture<>();
        Pipes.daemon("node-" + number, () -> supervise(number, start, onEnd));
        return start;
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
            Outcome outcome = start(number, ended::countDown).join();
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

    /** Shuts one node down permanently. It returns when the node has exited. */
    public void retire(int number) {
        Process process;
        synchronized (running) {
            retired.add(number);
            process = running.get(number);
        }
        Pipes.stop(Stream.ofNullable(process).toList());
    }

    /** Shuts all nodes down together, so that none starts a failover for another. It returns when they have exited. */
    public void stop() {
        List<Process> processes;
        synchronized (running) {
            stopping.complete(null);
            processes = List.copyOf(running.values());
        }
        Pipes.stop(processes);
    }

    /** Stops the nodes when this stream ends, which it does when the program that holds its other end exits. */
    public void stopAtEndOf(InputStream parent) {
        Pipes.daemon("nodes-parent", () -> {
            Pipes.readLines(parent, line -> {});
            stop();
        });
    }

    private boolean isStopping() {
        return stopping.isDone();
    }

    private void supervise(int number, CompletableFuture<Outcome> start, Runnable onEnd) {
        Outcome outcome = new Outcome(1, false, null);
        try {
            do {
                outcome = runOnce(number, start.isDone(), () -> start.complete(new Outcome(0, true, null)));
            } while ((start.isDone() || policy.always()) && awaitRestart(number, outcome));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lastExitCode = outcome.exitCode();
            start.complete(outcome);
            onEnd.run();
        }
    }

    /** Returns false if the node stays down. A restart that fails is repeated, because the network may return. */
    private boolean awaitRestart(int number, Outcome outcome) {
        if (isStopping() || retired.contains(number)) {
            return false;
        }
        if (outcome.downtime() != null) {
            return keepDown(number, outcome.downtime());
        }
        if (!outcome.wasReady() || outcome.isDeliberate()) {
            listener.onFailure(number);
        }
        String exited = "node " + number + " exited with code " + outcome.exitCode();
        if (outcome.isDeliberate() && !policy.always()) {
            err.accept(exited + " and stays down until this command is started again");
            return false;
        }
        err.accept(exited + " and restarts in " + TimeUnit.MILLISECONDS.toSeconds(policy.delayMs()) + " s");
        return await(new CompletableFuture<>(), policy.delayMs());
    }

    private boolean keepDown(int number, Downtime downtime) {
        err.accept("node " + number + " stays down for " + Durations.brief(downtime.forMs())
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
            if (isStopping() || retired.contains(number)) {
                return new Outcome(0, false, null);
            }
            try {
                process = starter.start(number, restart);
            } catch (IOException e) {
                notices.accept("its process cannot be started (" + e.getMessage() + ")");
                return new Outcome(1, false, null);
            }
            running.put(number, process);
        }
        Thread errors =
                Pipes.daemon("node-" + number + "-errors", () -> Pipes.readLines(process.getErrorStream(), notices));
        CompletableFuture<Void> ready = new CompletableFuture<>();
        CompletableFuture<Downtime> downtime = new CompletableFuture<>();
        Pipes.readLines(process.getInputStream(), line -> {
            if (line.startsWith("ready ")) {
                listener.onOutput(number, line);
                ready.complete(null);
                onReady.run();
            } else if (line.startsWith("web ") || line.startsWith("problem ")) {
                listener.onOutput(number, line);
            } else {
                // Java reports on standard output why it does not start.
                Downtime.parse(line).ifPresentOrElse(downtime::complete, () -> notices.accept(line));
            }
        });
        int exitCode = process.waitFor();
        errors.join();
        synchronized (running) {
            running.remove(number);
        }
        return new Outcome(exitCode, ready.isDone(), downtime.getNow(null));
    }
}
