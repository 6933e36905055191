package org.gavel.protocol.identity;

import java.util.Objects;

/**
 * Which operating-system process a node is, so that a member on the same machine can see that it has ended; and where it keeps its data, so that a later start there
 * proves it.
 *
 * @param host        boot id and pid namespace: equal exactly when two processes see each other's pids; empty if unknown
 * @param pid         process id within that namespace
 * @param startTicks  start time of the process as the kernel counts it, so that a recycled pid is not mistaken
 * @param home        random number of the data directory that it holds locked; 0 without one
 */
public record ProcessIdentity(String host, long pid, long startTicks, long home) {
    public static final ProcessIdentity UNKNOWN = new ProcessIdentity("", 0, 0, 0);

    /** What it remembers is on a disk: its next process goes on with that, under the same incarnation, and nobody may take its end for the end of its copies. */
    public boolean isLasting() {
        return home != 0;
    }

    public ProcessIdentity at(long itsHome) {
        return new ProcessIdentity(host, pid, startTicks, itsHome);
    }

    /** This is written by hand, like {@link NodeRef#equals}. */
    @Override
    public boolean equals(Object other) {
        return other instanceof ProcessIdentity that && Objects.equals(host, that.host) && pid == that.pid && startTicks == that.startTicks && home == that.home;
    }

    @Override
    public int hashCode() {
        return 31 * (31 * (31 * Objects.hashCode(host) + Long.hashCode(pid)) + Long.hashCode(startTicks)) + Long.hashCode(home);
    }
}
