package org.gavel.node.server.api;

import java.util.List;
import java.util.Map;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ring.RingView;

/**
 * Remembers where this process has seen members run, so that advice can name a machine whose nodes have left the view.
 * Nothing is stored or replicated, and no protocol depends on it.
 */
public final class LostMachines {
    private static final int NODES_MAX = 256;

    private final NodeContext context;
    private final CurrentRing current;
    /** The last machine of each node. A machine that only changes its address is therefore not taken for lost. */
    private final Map<Uid, MachineId> lastSeen = BoundedCollections.map(NODES_MAX);

    LostMachines(NodeContext context, CurrentRing current) {
        this.context = context;
        this.current = current;
    }

    /** Notes the machines of the current members. */
    public void beat() {
        RingView view = current.view();
        if (view != null) {
            view.nodes().forEach(node -> lastSeen.put(node.uid(), context.machineOf(node)));
        }
    }

    /** Returns the remembered machines that run none of the reachable members. */
    List<MachineId> find(List<NodeRef> reachable) {
        List<MachineId> running = reachable.stream().map(context::machineOf).toList();
        return lastSeen.values().stream()
                .distinct()
                .filter(machine -> !running.contains(machine))
                .toList();
    }
}
