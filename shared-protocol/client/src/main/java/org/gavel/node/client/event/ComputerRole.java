package org.gavel.node.client.event;

import org.gavel.protocol.wire.Worded;

/** A computer's part in an event. */
public enum ComputerRole implements Worded {
    /** It has created the event, and has yet to bootstrap the ring and describe the event to it. */
    CREATING,
    /** It has yet to add itself to the event's computers. */
    JOINING,
    /** It is one of the event's computers. */
    MEMBER,
    /** It runs no nodes, and serves only as a desk or a projector. */
    DESK
}
