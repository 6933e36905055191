package org.gavel.desktop.model;

/** How sure the app is that a node is alive. */
public enum NodeHealth {
    /** The app has heard it within two heartbeats, and nobody suspects it. */
    ALIVE,
    /** The app has missed two of its heartbeats. */
    LATE,
    /** Another member suspects it and is probing it. */
    SUSPECTED,
    /** Its port is closed, it has shut down, or the others have declared it dead. Its last values are stale. */
    DEAD;

    /** Returns true unless the node is dead, because a suspicion is no verdict. */
    public boolean isLiving() {
        return this != DEAD;
    }
}
