package org.gavel.node.recording;

import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.trace.TraceEvent;

/**
 * One thing that a window heard: a status, an event, or that a node is lost. Just one of the three is there.
 *
 * @param atMs   by the feed's clock
 * @param status or null
 * @param event  or null
 * @param lost   uid of the lost node, 16 hex digits, or null
 * @param cause  how that node went down, or null
 */
public record Moment(long atMs, NodeStatus status, TraceEvent event, String lost, DownCause cause) {
    public static Moment of(long atMs, NodeStatus status) {
        return new Moment(atMs, status, null, null, null);
    }

    public static Moment of(long atMs, TraceEvent event) {
        return new Moment(atMs, null, event, null, null);
    }

    public static Moment lost(long atMs, String uid, DownCause cause) {
        return new Moment(atMs, null, null, uid, cause);
    }
}
