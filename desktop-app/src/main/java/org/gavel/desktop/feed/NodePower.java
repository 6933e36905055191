package org.gavel.desktop.feed;

/** What the app knows about a node's power switch, which explains why a node may not be responding. */
public enum NodePower {
    /** Nothing is known to be switched off. If the node is dead, it crashed or shut down. */
    ON,
    /** The user cut the node's power. */
    OFF,
    /** The user started the node again, and it has not rejoined the ring yet. */
    STARTING,
    /** The node is known only from others, because the app has not seen it fail. */
    ABSENT
}
