package org.gavel.node.client.event;

import org.gavel.protocol.wire.Worded;

/** The one state of a computer in its event. */
public enum ComputerState implements Worded {
    /** It votes, and stores what it is sent. */
    CONNECTED,
    /** It runs the event, but has no vote until the others have given it their copy. */
    REFILLING,
    /** It answers, but has not stored what it was sent. */
    NOT_STORING,
    /** It runs another version of Gavel, and is ignored. */
    OTHER_VERSION,
    /** It is off, or cannot be reached. */
    OFF;

    /** Returns true if nothing but a person's action on that computer brings it back. */
    public boolean needsHelp() {
        return this != CONNECTED && this != REFILLING;
    }
}
