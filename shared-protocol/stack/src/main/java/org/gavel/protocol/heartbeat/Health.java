package org.gavel.protocol.heartbeat;

/** What a node believes about one incarnation of a peer. protocol.md section 5 has the state diagram. */
public enum Health {
    ALIVE,
    /** It is being probed, but is probably just late, so no suspicion is reported yet. */
    OVERDUE,
    SUSPECTED,
    /** This may be a mistake, so its vote still counts. */
    PRESUMED_DEAD,
    /** An operator has declared it dead, and it has not answered since. */
    FORGOTTEN,
    CONFIRMED_DEAD;

    public boolean isDead() {
        return compareTo(PRESUMED_DEAD) >= 0;
    }

    /** Returns true if nobody expects it back. */
    public boolean isGone() {
        return compareTo(FORGOTTEN) >= 0;
    }
}
