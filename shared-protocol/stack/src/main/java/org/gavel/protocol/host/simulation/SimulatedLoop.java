package org.gavel.protocol.host.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.gavel.protocol.host.Backlog;
import org.gavel.protocol.host.DeadlineHeap;
import org.gavel.protocol.host.PassTasks;
import org.gavel.protocol.identity.Address;

/**
 * The event loop of a simulated process. While the process is frozen, datagrams wait in the socket and timers are
 * deferred. After the process has exited, nothing runs.
 */
final class SimulatedLoop {
    private final SimulatedNetwork network;
    private final SimulatedHost host;
    private final PassTasks passTasks = new PassTasks();
    private final SocketBuffer socketBuffer = new SocketBuffer(SimulatedHost.SOCKET_BUFFER_BYTES_MAX);
    private final Backlog backlog = new Backlog();
    private final List<Deadline> overdue = new ArrayList<>();
    private boolean passPending;
    private long pausedUntilNs;
    private long latenessMs;

    /** The time that a datagram costs a slow process, and the cost of those that it has not paid for yet. */
    private long datagramNs;

    private long debtNs;

    /** How many datagrams a slow process has yet to read in this iteration, or -1 if it is not reading. */
    private int unread = -1;

    SimulatedLoop(SimulatedNetwork network, SimulatedHost host) {
        this.network = network;
        this.host = host;
    }

    // ---------------------------------------------------------------- iterations

    void atEndOfPass(Runnable task) {
        if (host.isAlive()) {
            passTasks.addEnd(task);
            requestIteration();
        }
    }

    void atFlush(Runnable task) {
        if (host.isAlive()) {
            passTasks.addFlush(task);
            requestIteration();
        }
    }

    /** Queues the callback of a completed store write. */
    void complete(Runnable completion) {
        passTasks.addCompletion(completion);
        requestIteration();
    }

    private void requestIteration() {
        if (!passPending) {
            passPending = true;
            network.passPending(this);
        }
    }

    /** Runs the remaining tasks of this iteration. */
    void endPass() {
        try {
            for (Runnable task = unread < 0 ? passTasks.next() : null; task != null; task = passTasks.next()) {
                network.enter(host, task);
            }
        } finally {
            passPending = false;
        }
    }

    // ---------------------------------------------------------------- freezing

    boolean isPaused() {
        return network.nowNs() < pausedUntilNs;
    }

    void pause(long ms) {
        long untilNs = network.nowNs() + ms * 1_000_000;
        pausedUntilNs = Math.max(pausedUntilNs, untilNs);
        network.note(host.name() + " is frozen for " + ms + " ms");
        network.after(untilNs - network.nowNs(), this::resume);
    }

    /**
     * Resumes in the same order as the real loop: first the buffered datagrams, then the expired timers, oldest first.
     */
    private void resume() {
        if (!host.isAlive() || isPaused()) {
            return;
        }
        if (datagramNs > 0) {
            continueSlowly();
            return;
        }
        for (SocketBuffer.Waiting next = socketBuffer.poll();
                next != null;
                next = isPaused() ? null : socketBuffer.poll()) {
            host.hear(next.from(), next.bytes());
        }
        runOverdue();
    }

    private void runOverdue() {
        List<Deadline> due = new ArrayList<>(overdue);
        overdue.clear();
        due.sort(Comparator.comparingLong(DeadlineHeap.Entry::deadlineNs));
        due.forEach(Deadline::run);
    }

    void arrive(Address from, byte[] bytes) {
        if (isPaused()) {
            socketBuffer.add(from, bytes);
        } else {
            host.hear(from, bytes);
        }
    }

    /** Returns the number of datagrams that were dropped because the buffer was full. */
    long drops() {
        return socketBuffer.drops();
    }

    // ---------------------------------------------------------------- a slow processor

    void chargeEachDatagram(long ns) {
        datagramNs = ns;
    }

    /** Records a datagram that was sent or received. */
    void charge() {
        if (datagramNs > 0 && debtNs == 0) {
            network.after(0, this::pay);
        }
        debtNs += datagramNs;
    }

    private void pay() {
        pausedUntilNs = Math.max(pausedUntilNs, network.nowNs()) + debtNs;
        debtNs = 0;
        network.after(pausedUntilNs - network.nowNs(), this::resume);
    }

    /**
     * Reads the datagrams that were waiting when this iteration began, one after another. As in the real loop, the
     * timers and the iteration's remaining tasks wait for all of them.
     */
    private void continueSlowly() {
        unread = (unread < 0 ? socketBuffer.size() : unread) - 1;
        if (unread >= 0 && backlog.sheds(network.nowNs())) {
            socketBuffer.clear(); // Discarding takes next to no time.
            unread = -1;
        }
        if (unread >= 0) {
            SocketBuffer.Waiting next = socketBuffer.poll();
            host.hear(next.from(), next.bytes());
            return;
        }
        backlog.onCaughtUp();
        requestIteration();
        runOverdue();
        if (socketBuffer.size() > 0) {
            network.after(0, this::resume);
        }
    }

    // ---------------------------------------------------------------- deadlines

    /** Runs the task now, or when the frozen process resumes. */
    void run(Runnable task) {
        new Deadline(network, host, this, task, false).run();
    }

    /**
     * Schedules a task.
     *
     * @param isTimer true for a timer, whose lateness the process measures; false for the completion of a write
     */
    Deadline at(long ns, Runnable task, boolean isTimer) {
        Deadline deadline = new Deadline(network, host, this, task, isTimer);
        if (host.isAlive()) {
            network.enqueue(deadline, ns);
        }
        return deadline;
    }

    void runAfterPause(Deadline missed) {
        overdue.add(missed);
    }

    void recordLateness(long ms) {
        latenessMs = ms;
    }

    long latenessMs() {
        return latenessMs;
    }

    void end() {
        passTasks.clear();
        socketBuffer.clear();
        overdue.clear();
    }
}
