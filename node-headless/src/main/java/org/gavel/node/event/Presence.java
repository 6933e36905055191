package org.gavel.node.event;

import java.util.List;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;

/** Reads from a cluster's status which nodes and computers are up. */
final class Presence {
    private Presence() {}

    static boolean hasQuorum(ClusterStatus status) {
        long up = status.nodes().stream().filter(node -> !node.isMissing()).count();
        return status.inm() != null && 2 * up > status.nodes().size();
    }

    static boolean isUp(ClusterStatus status, Uid id) {
        return status.nodes().stream().anyMatch(node -> node.uid().equals(id.toString()) && !node.isMissing());
    }

    static boolean isUp(ClusterStatus status, Computer computer) {
        return computer.nodes().stream().anyMatch(id -> isUp(status, id));
    }

    /** Returns the computer's nodes that the ring still counts, whether they are up or not. */
    static List<NodeInfo> members(ClusterStatus status, Computer computer) {
        return status.nodes().stream()
                .filter(node -> computer.nodes().contains(Uid.parseHex(node.uid())))
                .toList();
    }
}
