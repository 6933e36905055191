package org.gavel.node.event;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.runtime.supervisor.NodeProblem;
import org.gavel.node.runtime.supervisor.NodeSupervisor;
import org.gavel.node.runtime.supervisor.RestartPolicy;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Worded;

/** Runs this computer's node of an event, and the extra nodes of an older event until they are retired. */
final class EventNodes implements AutoCloseable, NodeSupervisor.Listener {
    static final int FIRST = 1;

    private static final Pattern READY = Pattern.compile("ready uid=([0-9a-f]{16}) .*");
    private static final String PROBLEM = "problem code=";

    /** What one node has reported. */
    private static final class Node {
        private volatile Uid id;
        private volatile NodeProblem problem = NodeProblem.NONE;
    }

    private final Consumer<String> log;
    private final ExtraNodeFolders extras;
    /** Has the nodes by their numbers. */
    private final Map<Integer, Node> nodes = new TreeMap<>();

    private final NodeSupervisor supervisor;
    private boolean closed;
    private boolean deletionFailed;

    /** Starts the nodes, and returns at once. */
    EventNodes(EventFolder folder, SavedEvent event, String bind, boolean moved, Consumer<String> log) {
        this.log = log;
        supervisor = new NodeSupervisor(new NodeStarter(folder, event, bind, moved), RestartPolicy.ALWAYS, this, log);
        extras = new ExtraNodeFolders(folder.nodeData());
        nodes.put(FIRST, new Node());
        extras.numbers().forEach(number -> nodes.put(number, new Node()));
        nodes.keySet().forEach(supervisor::start);
    }

    /** Returns the IDs of the nodes that could start, beginning with the first, or none until they are known. */
    List<Uid> ids() {
        return haveReported() && nodes.get(FIRST).id != null
                ? nodes.values().stream()
                        .map(node -> node.id)
                        .filter(Objects::nonNull)
                        .toList()
                : List.of();
    }

    /** Returns true once each node has either started or failed, unless all have failed. */
    boolean haveStarted() {
        return haveReported() && nodes.values().stream().anyMatch(node -> node.id != null);
    }

    /** Returns true if no node will start until the user has removed the {@link #problem}. */
    boolean haveFailed() {
        return haveReported() && !haveStarted();
    }

    private boolean haveReported() {
        return nodes.values().stream().allMatch(node -> node.id != null || node.problem != NodeProblem.NONE);
    }

    /** Returns the problem of the first node that has one. */
    NodeProblem problem() {
        return nodes.values().stream()
                .map(node -> node.problem)
                .filter(problem -> problem != NodeProblem.NONE)
                .findFirst()
                .orElse(NodeProblem.NONE);
    }

    /** Stops these nodes permanently, and deletes the folders of the extra ones. The next call repeats what fails. */
    synchronized void retire(List<Uid> retired) {
        if (closed) {
            return; // The folders may be in use again, on another network.
        }
        List<Integer> numbers = nodes.keySet().stream()
                .filter(number -> retired.stream().anyMatch(id -> id.equals(nodes.get(number).id)))
                .toList();
        for (int number : numbers) {
            supervisor.retire(number);
            nodes.get(number).problem = NodeProblem.NONE;
        }
        try {
            for (int number : numbers) {
                extras.retire(number);
            }
            extras.deleteRetired();
        } catch (IOException e) {
            if (!deletionFailed) {
                log.accept("a retired node's folder cannot be deleted yet (" + FileTrouble.reason(e) + ")");
            }
            deletionFailed = true;
        }
    }

    @Override
    public void onOutput(int number, String line) {
        log.accept("node " + number + ": " + line);
        Node node = nodes.get(number);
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
        Node node = nodes.get(number);
        if (node.problem == NodeProblem.NONE || node.problem == NodeProblem.CANNOT_SEND) {
            node.problem = NodeProblem.UNKNOWN;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        supervisor.stop();
    }
}
