package org.gavel.node.server.manager;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.ring.RingView;

/**
 * Which nodes the INM may give to an auction now: idle in the ring's log, not dead, not picked a moment ago by a command that is still on its way through the log,
 * and not one that has just said no. A node's own word on its duty wins (protocol.md section 8). Where nodes are shared, they need not be idle.
 */
final class IdleNodes {
    /** A node that refused an assignment is not asked again before this. */
    private static final long REFUSED_MS = 10_000;

    private final NodeContext context;
    private final RingGroup<RingState> ring;
    /** By what was proposed: a request's claim or an auction's new members. Bounded by the ring's queue, emptied as the entries are applied. */
    private final Map<String, List<NodeRef>> picked = new LinkedHashMap<>();
    /** Until when, in ms of the host's clock. */
    private final Map<PeerId, Long> refusedUntil = BoundedCollections.map(RingView.MEMBERS_MAX);

    IdleNodes(NodeContext context, RingGroup<RingState> ring) {
        this.context = context;
        this.ring = ring;
    }

    void clear() {
        picked.clear();
        refusedUntil.clear();
    }

    /** Returns the nodes for a new auction: those with the fewest auctions first, and otherwise in ring order. */
    List<NodeRef> free() {
        List<NodeRef> free = new ArrayList<>(ring.state().duties().availableNodes());
        free.removeIf(n -> context.isSelf(n) || ring.isDead(n.uid()) || hasRefused(n) || !ring.state().duties().sharesNodes() && load(n) > 0);
        free.sort(Comparator.comparingLong(this::load));
        return free;
    }

    private long load(NodeRef node) {
        return ring.state().duties().auctionsOf(node).size() + picked.values().stream().filter(p -> p.contains(node)).count();
    }

    /** Returns the nodes that may join an auction. A suspected node may be as lost as the one that it would replace. */
    List<NodeRef> candidatesFor(DirectoryEntry auction) {
        return free().stream().filter(n -> ring.state().duties().mayJoin(n, auction) && !context.health().isSuspected(n)).toList();
    }

    private boolean hasRefused(NodeRef node) {
        return refusedUntil.getOrDefault(node.peer(), Long.MIN_VALUE) > context.host().nowMs();
    }

    void refused(NodeRef node) {
        refusedUntil.remove(node.peer());
        refusedUntil.put(node.peer(), context.host().nowMs() + REFUSED_MS);
    }

    /**
     * Proposes a command that makes these nodes busy; until its entry is applied they are nobody else's.
     *
     * @return false, and nothing changes, if the ring takes no more commands now
     */
    boolean propose(String name, List<NodeRef> nodes, RingCommand command) {
        if (ring.group().propose(command.toBytes(), 0) < 0) {
            return false;
        }
        picked.put(name, List.copyOf(nodes));
        return true;
    }

    /** True if a command of that name was proposed and its entry is not applied yet. */
    boolean isUnderWay(String name) {
        return picked.containsKey(name);
    }

    /** The entry of that command was applied: whom it made busy stands in the ring's state. */
    void applied(String name) {
        picked.remove(name);
    }
}
