package org.gavel.desktop.feed.steps;

import java.util.List;
import java.util.Map;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * A paused simulation between two steps.
 *
 * @param datagrams all datagrams in flight, including the routine
 * @param statuses what each running node reports about itself at this instant
 * @param names the names of the nodes and bidders
 */
public record PausedInstant(
        StepReport report,
        List<DatagramView> datagrams,
        List<NodeStatus> statuses,
        Map<Uid, String> names,
        boolean canGoBack) {}
