package org.gavel.node.client.event;

import org.gavel.protocol.wire.Worded;

/** What the organiser can do on this computer to end a pause that would otherwise last. */
public enum NextStep implements Worded {
    NONE,
    /** Continues without the computers that do not answer. */
    GIVE_UP,
    /** Does the same, and lists this computer in place of the only one that does not answer. */
    REPLACE,
    /** Continues from the best copies, which are too few for a majority although all computers answer. */
    CONTINUE
}
