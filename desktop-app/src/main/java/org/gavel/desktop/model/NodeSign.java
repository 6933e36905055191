package org.gavel.desktop.model;

import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Finding;

/** One piece of evidence about a node, at a time of the feed's clock. */
sealed interface NodeSign {
    long atMs();

    /** The app received a status of the node. */
    record Heard(long atMs, String name, NodeSituation situation) implements NodeSign {}

    /** The app lost the node, or accepted the members' verdict on it. */
    record Down(long atMs, DownCause cause) implements NodeSign {}

    /** The node traced an event, which may be the start of its process. */
    record Ran(long atMs, boolean isStart) implements NodeSign {}

    /** A member suspected the node, probed it, cleared it or declared it dead. The finding may be null. */
    record Doubted(long atMs, TraceKind step, Uid witness, Finding finding) implements NodeSign {}

    /** The node's successor in a group recorded that its process had ended. */
    record Succeeded(long atMs, DownCause cause, long group) implements NodeSign {}
}
