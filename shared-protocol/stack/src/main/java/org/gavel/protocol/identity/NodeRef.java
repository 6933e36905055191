package org.gavel.protocol.identity;

import java.util.Objects;

/**
 * One start of one party: who it is, which start of it, and where it receives.
 *
 * @param uid         stable identity
 * @param incarnation max(stored + 1, wall-clock ms at the start): every start is newer than all before
 * @param address     unicast address
 * @param name        for people; never compared
 * @param process     the operating-system process, or {@link ProcessIdentity#UNKNOWN}
 */
public record NodeRef(Uid uid, long incarnation, Address address, String name, ProcessIdentity process) {
    /** Returns true for the same incarnation of the same node. An incarnation outlasts restarts that keep the stored data. */
    public boolean sameStart(NodeRef other) {
        return uid.equals(other.uid) && incarnation == other.incarnation;
    }

    /**
     * True if that later start proves that this one has ended: it holds the lock of the same data directory. Any other may run elsewhere, while this one sleeps
     * (protocol.md section 1).
     */
    public boolean isFollowedBy(NodeRef later) {
        return uid.equals(later.uid) && incarnation < later.incarnation && process.home() != 0 && process.home() == later.process.home();
    }

    public PeerId peer() {
        return new PeerId(uid, incarnation);
    }

    /** This is written by hand, because Java takes tens of milliseconds to link a record's own method at its first use. */
    @Override
    public boolean equals(Object other) {
        return other instanceof NodeRef that && Objects.equals(uid, that.uid) && incarnation == that.incarnation
                && Objects.equals(address, that.address) && Objects.equals(name, that.name) && Objects.equals(process, that.process);
    }

    @Override
    public int hashCode() {
        int hash = 31 * Objects.hashCode(uid) + Long.hashCode(incarnation);
        hash = 31 * hash + Objects.hashCode(address);
        hash = 31 * hash + Objects.hashCode(name);
        return 31 * hash + Objects.hashCode(process);
    }

    @Override
    public String toString() {
        return name.isEmpty() ? uid.shortForm() : name + "(" + uid.shortForm() + ")";
    }
}
