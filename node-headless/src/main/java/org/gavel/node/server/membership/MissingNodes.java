package org.gavel.node.server.membership;

import java.util.List;
import java.util.stream.IntStream;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.ring.RingView;

/** Lists missing nodes for a message: by name, with the address of each node that runs on another machine. */
public final class MissingNodes {
    private static final int MAX_NAMES = 5;

    private MissingNodes() {}

    /** Lists all nodes, as in "birch and coral". The ring may have others of the same names. */
    public static String all(List<NodeRef> nodes, RingView ring) {
        return join(nodes, ring, " and ");
    }

    /** Asks for {@code count} of the nodes, as in "birch or coral" or "2 of birch, coral and delta". */
    public static String some(int count, List<NodeRef> nodes, RingView ring) {
        return count >= nodes.size()
                ? all(nodes, ring)
                : count == 1 ? join(nodes, ring, " or ") : count + " of " + all(nodes, ring);
    }

    private static String join(List<NodeRef> nodes, RingView ring, String conjunction) {
        int others = nodes.size() - MAX_NAMES;
        List<String> distinct = NodeNames.distinct(nodes, ring == null ? List.of() : ring.nodes());
        List<String> names = IntStream.range(0, Math.min(MAX_NAMES, nodes.size()))
                .mapToObj(i -> describe(nodes.get(i), distinct.get(i)))
                .toList();
        if (others > 0) {
            return String.join(", ", names) + conjunction + others + " more";
        }
        int end = names.size() - 1;
        return end <= 0
                ? String.join("", names)
                : String.join(", ", names.subList(0, end)) + conjunction + names.get(end);
    }

    private static String describe(NodeRef node, String name) {
        MachineId machine = MachineId.of(node.address());
        return machine.isLocal() ? name : name + " (" + machine + ")";
    }
}
