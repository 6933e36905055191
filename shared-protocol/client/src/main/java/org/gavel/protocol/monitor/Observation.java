package org.gavel.protocol.monitor;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.identity.Uid;

/**
 * What an observer knows about the nodes, apart from what they report of their groups.
 *
 * @param nodes those that it knows of
 */
public record Observation(Observer observer, Map<Uid, Sighting> nodes) {
    /** Who is looking. */
    public enum Observer {
        /** It gets a report from every replica that it hears. */
        WATCHER,
        /** It is a watcher that hears only a minority of the nodes, or did so a moment ago. */
        CUT_OFF_WATCHER,
        /** It is a node, which gets reports from only some replicas. */
        NODE
    }

    /**
     * One node.
     *
     * @param presence its presence towards the observer
     * @param blocks the nodes against which it enforces an injected partition
     * @param vouchesFor the nodes that it still hears, and has heard later than the observer
     */
    public record Sighting(
            String name, String machine, NodePresence presence, long seenMsAgo, Set<Uid> blocks, Set<Uid> vouchesFor) {}

    boolean areSeparated(Uid one, Uid other) {
        return blocks(one, other) || blocks(other, one);
    }

    private boolean blocks(Uid one, Uid other) {
        return nodes.containsKey(one) && nodes.get(one).blocks().contains(other);
    }

    /** Only a responding node shows that its machine is still connected to the others. */
    boolean mayBeUnplugged(Uid node) {
        if (!nodes.containsKey(node)) {
            return true;
        }
        String machine = nodes.get(node).machine();
        List<Sighting> neighbours = nodes.values().stream()
                .filter(one -> one.machine().equals(machine))
                .toList();
        return neighbours.size() < nodes.size()
                && neighbours.stream().noneMatch(one -> one.presence().isHeard());
    }
}
