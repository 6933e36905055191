package org.gavel.desktop.model.election;

/** The stages of an election, in the order in which they happen. A stage has any number of steps. */
public enum Stage {
    /** The leader crashes, falls silent or steps down. */
    CRASH,
    /** Other nodes notice that the leader does not respond. */
    SUSPECTED,
    /** Tokens travel along the ring, and are forwarded or discarded. */
    TOKENS,
    /** A token has returned to its sender, which announces itself. */
    NOMINATED,
    /** The nominee collects promises. */
    PROMISES,
    /** The new leader serves. */
    LEADER
}
