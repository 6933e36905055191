package org.gavel.desktop.feed.steps;

import java.util.List;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.trace.TraceEvent;

/** What the last step did. */
public sealed interface StepReport {
    /** The simulation has been paused, and no step has been made yet. */
    record Paused() implements StepReport {}

    /** The run is being replayed up to the previous step. */
    record Rewinding() implements StepReport {}

    /** The user has given a command, or the simulation has something to say about itself. */
    record Remark(String sentence) implements StepReport {}

    /** The user has dropped, held, released or duplicated a datagram. */
    record Handled(DatagramAction action, DatagramView datagram) implements StepReport {}

    /**
     * The simulation has run.
     *
     * @param arrived the visible datagrams that reached the end of their way in the last instant
     * @param sent the visible datagrams that were sent in that instant
     * @param events what the nodes traced in that instant
     * @param before the nodes' statuses before the step
     */
    record Advanced(
            long elapsedNs,
            List<DatagramView> arrived,
            List<DatagramView> sent,
            List<TraceEvent> events,
            List<NodeStatus> before)
            implements StepReport {}
}
