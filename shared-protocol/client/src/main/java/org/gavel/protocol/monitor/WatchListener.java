package org.gavel.protocol.monitor;

import java.util.List;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.trace.TraceEvent;

/** Receives what a {@link ClusterWatcher} learns, on its host's thread. Events are dated by that host's wall clock. */
public interface WatchListener {
    /** Receives a node's newest status. */
    void onStatus(NodeRef node, NodeStatus status);

    /**
     * Receives a node's events in their order.
     *
     * @param dropped how many events the node has left out since its last batch
     */
    void onTraces(NodeRef node, List<TraceEvent> events, long dropped);

    /** Receives a node's events from before it was watched, once, if {@link ClusterWatcher#recall} was called. */
    default void onMemory(NodeRef node, List<TraceEvent> events) {}

    /** Receives the reason why some node refuses this watcher, and an empty string once none does. */
    default void onRefusal(String sentence) {}

    /** Reports that a node has exited or is cut off. If it returns, its statuses resume. */
    void onLost(NodeRef node, DownCause cause);
}
