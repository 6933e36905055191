package org.gavel.desktop.screens.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;

/** Decides when the leaders that this app keeps down may return: once their elections have been shown. */
final class KilledLeaders {
    /** If no election is on show for this long, none can finish without the node, or the user is on another screen. */
    static final long PATIENCE_MS = 10_000;

    /** The ID of the last election that was known at each node's kill. */
    private final Map<Uid, Long> waiting = new HashMap<>();

    private final Predicate<NodeView> restart;
    private long busyMs;

    /** @param restart asks for the restart, or returns false if that is not possible yet */
    KilledLeaders(Predicate<NodeView> restart) {
        this.restart = restart;
    }

    void add(Uid node, ClusterView live) {
        waiting.put(
                node,
                live.elections().scripts().stream()
                        .mapToLong(ElectionScript::id)
                        .max()
                        .orElse(0));
        busyMs = live.nowMs();
    }

    void remove(Uid node) {
        waiting.remove(node);
    }

    /** Call this after the election player has taken in the view. */
    void onShown(ClusterView live, boolean isPresenting) {
        if (isPresenting) {
            busyMs = live.nowMs();
        } else {
            release(live, node -> live.elections().scripts().stream()
                    .anyMatch(script -> script.id() > waiting.get(node)
                            && script.isFinished()
                            && script.former().equals(node)));
        }
    }

    /** Call this with every view, also while the ring is out of sight. */
    void onTick(ClusterView live) {
        if (live.nowMs() - busyMs > PATIENCE_MS) {
            release(live, node -> true);
            // A node that is not kept down by now has returned in another way.
            waiting.keySet()
                    .removeIf(uid ->
                            live.node(uid).filter(KilledLeaders::isKeptDown).isEmpty());
        }
    }

    /** An election can finish before the app has learnt that the node is down, so the node stays listed until then. */
    private void release(ClusterView live, Predicate<Uid> isDue) {
        for (NodeView node : live.nodes()) {
            if (waiting.containsKey(node.uid()) && isKeptDown(node) && isDue.test(node.uid()) && restart.test(node)) {
                waiting.remove(node.uid());
            }
        }
    }

    private static boolean isKeptDown(NodeView node) {
        return node.has(InjectedFault.Kind.KEEP_DOWN);
    }
}
