package org.gavel.node.server.membership;

import java.util.List;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.NodeRef;

/** Lists missing nodes for a message: by name, with the address of each node that runs on another machine. */
public final class MissingNodes {
    private static final int MAX_NAMES = 5;

    private MissingNodes() {}

    /** Lists all nodes, as in "birch and coral". */
    public static String all(List<NodeRef> nodes) {
        return join(nodes, " and ");
    }

    /** Asks for {@code count} of the nodes, as in "birch or coral" or "2 of birch, coral and delta". */
    public static String some(int count, List<NodeRef> nodes) {
        return count >= nodes.size() ? all(nodes) : count == 1 ? join(nodes, " or ") : count + " of " + all(nodes);
    }

    private static String join(List<NodeRef> nodes, String conjunction) {
        int others = nodes.size() - MAX_NAMES;
        List<String> names =
                nodes.stream().limit(MAX_NAMES).map(MissingNodes::describe).toList();
        if (others > 0) {
            return String.join(", ", names) + conjunction + others + " more";
        }
        int end = names.size() - 1;
        return end <= 0
                ? String.join("", names)
                : String.join(", ", names.subList(0, end)) + conjunction + names.get(end);
    }

    private static String describe(NodeRef node) {
        String name = node.name().isEmpty() ? node.uid().shortForm() : node.name();
        MachineId machine = MachineId.of(node.address());
        return machine.isLocal() ? name : name + " (" + machine + ")";
    }
}
