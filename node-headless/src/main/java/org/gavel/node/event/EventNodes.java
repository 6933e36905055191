package org.gavel.node.event;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.Enrolment;
import org.gavel.node.runtime.NodeProblem;
import org.gavel.node.text.SystemText;
import org.gavel.node.tools.processes.JvmFlags;
import org.gavel.node.tools.processes.NodeSupervisor;
import org.gavel.node.tools.processes.RepeatedCommand;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Worded;

/**
 * Runs this computer's nodes of an event. Nobody watches a terminal, so a node is started again whatever ended it, and
 * resumes by itself once a full disk has room again.
 */
final class EventNodes implements AutoCloseable {
    static final int COUNT = Enrolment.NODES_PER_COMPUTER;

    private static final Pattern READY = Pattern.compile("ready uid=([0-9a-f]{16}) .*");
    private static final String PROBLEM = "problem code=";

    private final EventFolder folder;
    private final SavedEvent event;
    private final String bind;
    private final Consumer<String> log;
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    private boolean closed;

    /** Starts the nodes, and returns at once. */
    EventNodes(EventFolder folder, SavedEvent event, String bind, boolean moved, Consumer<String> log) {
        this.folder = folder;
        this.event = event;
        this.bind = bind;
        this.log = log;
        for (int number = 1; number <= COUNT; number++) {
            nodes.add(new Node(number, null, moved));
        }
        nodes.forEach(node -> node.thread.start());
    }

    /** Returns the IDs of all nodes, or none until each has been listening. */
    List<Uid> ids() {
        return nodes.stream().allMatch(node -> node.id != null)
                ? nodes.stream().map(node -> node.id).toList()
                : List.of();
    }

    /** Returns true once each node has either started or failed. A member can do without some, but not without all. */
    boolean haveStarted() {
        return event.role() == ComputerRole.MEMBER
                ? nodes.stream().allMatch(node -> node.id != null || node.problem != NodeProblem.NONE)
                        && nodes.stream().anyMatch(node -> node.id != null)
                : !ids().isEmpty();
    }

    /** Returns true if the nodes will not start until the user has removed the {@link #problem}. */
    boolean haveFailed() {
        return !haveStarted() && nodes.stream().allMatch(node -> node.id != null || node.problem != NodeProblem.NONE);
    }

    /** Returns the problem of the first node that has one. */
    NodeProblem problem() {
        return nodes.stream()
                .map(node -> node.problem)
                .filter(problem -> problem != NodeProblem.NONE)
                .findFirst()
                .orElse(NodeProblem.NONE);
    }

    /** Stops one node, or starts it again. */
    synchronized void set(Uid id, boolean on) {
        for (Node node : nodes) {
            if (id.equals(node.id) && !on) {
                node.stop();
            } else if (id.equals(node.id) && node.isStopped() && !closed) {
                Node again = new Node(node.number, id, false);
                nodes.set(node.number - 1, again);
                again.thread.start();
            }
        }
    }

    /** Stops all nodes together, so that none of them starts a failover for another. */
    @Override
    public synchronized void close() {
        closed = true;
        nodes.stream()
                .map(node -> CompletableFuture.runAsync(node::stop, task -> new Thread(task, "stop-node").start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private List<String> options(int number, boolean moved) {
        List<String> options = new ArrayList<>(List.of(
                "--config=none",
                "--cluster=" + event.name(),
                "--event-title=" + event.title(),
                "--passphrase-file=" + SystemText.name(folder.passphraseFile()),
                "--bind=" + bind,
                "--port=" + event.network().port(),
                "--data=" + SystemText.name(folder.nodeData()),
                "--founders=" + COUNT,
                "--no-allow-faults"));
        if (!event.network().peers().isEmpty()) {
            options.add("--peer=" + event.network().peersOption());
        }
        if (event.role() != ComputerRole.CREATING) {
            options.add("--no-bootstrap");
        }
        if (moved) {
            options.add("--moved");
        }
        if (number == 1) {
            options.add(
                    "--web=" + WebPorts.choose(event.name(), folder.siblings().all(message -> {}), bind));
        }
        return options;
    }

    /** One node, with the thread that keeps it running. */
    private final class Node {
        private final int number;
        private final Thread thread = new Thread(this::keepRunning, "event-node");
        private final CountDownLatch stopping = new CountDownLatch(1);
        private NodeSupervisor supervisor;
        private volatile Uid id;
        /** Turns the check for copied folders off, so it holds only until the node has started. */
        private volatile boolean moved;

        private volatile NodeProblem problem = NodeProblem.NONE;

        Node(int number, Uid id, boolean moved) {
            this.number = number;
            this.id = id;
            this.moved = moved;
            thread.setDaemon(true);
        }

        private void keepRunning() {
            try {
                do {
                    newSupervisor().run(1);
                    if (isStopped()) {
                        problem = NodeProblem.NONE;
                    } else if (problem == NodeProblem.NONE || problem == NodeProblem.CANNOT_SEND) {
                        problem = NodeProblem.UNKNOWN;
                    }
                } while (!stopping.await(NodeSupervisor.RESTART_DELAY_MS, TimeUnit.MILLISECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private synchronized NodeSupervisor newSupervisor() {
            supervisor = new NodeSupervisor(
                    (only, restart) ->
                            new RepeatedCommand(options(number, moved), null, JvmFlags.WEB_NODE).start(number, restart),
                    NodeSupervisor.RESTART_DELAY_MS,
                    this::onOutput,
                    this::onNotice);
            if (isStopped()) {
                supervisor.stop();
            }
            return supervisor;
        }

        private void onOutput(String line) {
            log.accept("node " + number + ": " + line);
            Matcher ready = READY.matcher(line);
            if (ready.matches()) {
                id = Uid.parseHex(ready.group(1));
                problem = NodeProblem.NONE;
                moved = false;
            } else if (line.startsWith(PROBLEM)) {
                problem = Worded.findOr(NodeProblem.class, line.substring(PROBLEM.length()), NodeProblem.UNKNOWN);
            }
        }

        /** Each supervisor has one node, which it calls node 1. */
        private void onNotice(String line) {
            log.accept(line.replaceFirst("^node 1", "node " + number));
        }

        boolean isStopped() {
            return stopping.getCount() == 0;
        }

        synchronized void stop() {
            stopping.countDown();
            if (supervisor != null) {
                supervisor.stop();
            }
        }
    }
}
