package org.gavel.node.server.state.items;

import org.gavel.protocol.wire.Worded;

/** Whether an item can be auctioned. */
public enum ItemStatus implements Worded {
    /** Nobody has it; an auction may claim it. */
    AVAILABLE,
    /** An auction has it: it is assigned, runs, or was cancelled and waits for an operator's release. */
    CLAIMED,
    /** An auction sold it; that is for ever. */
    SOLD
}
