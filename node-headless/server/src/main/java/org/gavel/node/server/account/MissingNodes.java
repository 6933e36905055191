package org.gavel.node.server.account;

import java.util.List;
import java.util.stream.IntStream;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.web.Computer;

/**
 * Lists missing nodes for a message. An event names their computers, and a lab adds the addresses of other machines.
 */
public final class MissingNodes {
    private static final int MAX_NAMES = 5;

    private MissingNodes() {}

    /** Lists all nodes, as in "birch and coral". The ring may have others of the same names. */
    public static String all(List<NodeRef> nodes, RingState ring) {
        return join(nodes, ring, " and ");
    }

    /** Asks for {@code count} of the nodes, as in "birch or coral" or "2 of birch, coral and delta". */
    public static String some(int count, List<NodeRef> nodes, RingState ring) {
        return count >= nodes.size()
                ? all(nodes, ring)
                : count == 1 ? join(nodes, ring, " or ") : count + " of " + all(nodes, ring);
    }

    private static String join(List<NodeRef> nodes, RingState ring, String conjunction) {
        List<String> all = names(nodes, ring);
        List<String> names = all.stream().limit(MAX_NAMES).toList();
        int others = all.size() - MAX_NAMES;

        if (others > 0) {
            return String.join(", ", names) + conjunction + others + " more";
        }
        int end = names.size() - 1;
        return end <= 0
                ? String.join("", names)
                : String.join(", ", names.subList(0, end)) + conjunction + names.get(end);
    }

    private static List<String> names(List<NodeRef> nodes, RingState ring) {
        List<Computer> computers =
                ring == null ? List.of() : ring.event().profile().computers();
        List<String> ofComputers = computers.stream()
                .filter(computer -> nodes.stream().map(NodeRef::uid).anyMatch(computer.nodes()::contains))
                .map(Computer::name)
                .toList();
        // The callers count nodes, and a computer of an older event may still have several.
        if (ofComputers.size() == nodes.size()) {
            return ofComputers;
        }
        List<String> distinct =
                NodeNames.distinct(nodes, ring == null ? List.of() : ring.view().nodes());
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> describe(nodes.get(i), distinct.get(i)))
                .toList();
    }

    /** Returns the name of each node, in their order. */
    static List<String> each(List<NodeRef> nodes, RingState ring) {
        List<Computer> computers =
                ring == null ? List.of() : ring.event().profile().computers();
        List<String> distinct = NodeNames.distinct(nodes, List.of());
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> computers.stream()
                        .filter(computer ->
                                computer.nodes().equals(List.of(nodes.get(i).uid())))
                        .map(Computer::name)
                        .findFirst()
                        .orElseGet(() -> describe(nodes.get(i), distinct.get(i))))
                .toList();
    }

    private static String describe(NodeRef node, String name) {
        MachineId machine = MachineId.of(node.address());
        return machine.isLocal() ? name : name + " (" + machine + ")";
    }
}
