package org.gavel.node.event;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.runtime.NodeProblem;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.supervisor.NodeSupervisor;
import org.gavel.node.runtime.supervisor.RepeatedCommand;
import org.gavel.node.runtime.supervisor.RestartPolicy;
import org.gavel.node.text.SystemText;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Worded;

/** Runs this computer's nodes of an event, and knows their IDs and problems. */
final class EventNodes implements AutoCloseable, NodeSupervisor.Listener {
    static final int COUNT = 1;

    private static final Pattern READY = Pattern.compile("ready uid=([0-9a-f]{16}) .*");
    private static final String PROBLEM = "problem code=";

    /** What one node has reported. */
    private static final class Node {
        private volatile Uid id;
        private volatile NodeProblem problem = NodeProblem.NONE;
    }

    private final EventFolder folder;
    private final SavedEvent event;
    private final String bind;
    private final Consumer<String> log;
    private final List<Node> nodes = Stream.generate(Node::new).limit(COUNT).toList();
    private final NodeSupervisor supervisor;

    /** Starts the nodes, and returns at once. */
    EventNodes(EventFolder folder, SavedEvent event, String bind, boolean moved, Consumer<String> log) {
        this.folder = folder;
        this.event = event;
        this.bind = bind;
        this.log = log;
        NodeSupervisor.Starter starter = (number, restart) ->
                new RepeatedCommand(options(number, moved), null, JvmFlags.WEB_NODE).start(number, restart);
        supervisor = new NodeSupervisor(starter, RestartPolicy.ALWAYS, this, log);
        supervisor.start(COUNT);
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
    void set(Uid id, boolean on) {
        for (int number = 1; number <= COUNT; number++) {
            Node node = nodes.get(number - 1);
            if (id.equals(node.id) && on) {
                supervisor.resume(number);
            } else if (id.equals(node.id)) {
                supervisor.suspend(number);
                node.problem = NodeProblem.NONE;
            }
        }
    }

    @Override
    public void onOutput(int number, String line) {
        log.accept("node " + number + ": " + line);
        Node node = nodes.get(number - 1);
        Matcher ready = READY.matcher(line);
        if (ready.matches()) {
            node.id = Uid.parseHex(ready.group(1));
            node.problem = NodeProblem.NONE;
        } else if (line.startsWith(PROBLEM)) {
            node.problem = Worded.findOr(NodeProblem.class, line.substring(PROBLEM.length()), NodeProblem.UNKNOWN);
        }
    }

    @Override
    public void onFailure(int number) {
        Node node = nodes.get(number - 1);
        if (node.problem == NodeProblem.NONE || node.problem == NodeProblem.CANNOT_SEND) {
            node.problem = NodeProblem.UNKNOWN;
        }
    }

    @Override
    public void close() {
        supervisor.stop();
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
}
