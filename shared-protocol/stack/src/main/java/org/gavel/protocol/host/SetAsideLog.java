package org.gavel.protocol.host;

/**
 * Identifies a log that a node no longer uses but has not deleted.
 *
 * @param lineage is equal for two logs of one group if their committed entries cannot contradict each other
 */
public record SetAsideLog(long group, long lineage, long lastIndex) {
    public static SetAsideLog of(long group, long lineage, Store.Recovered log) {
        return new SetAsideLog(group, lineage, log.firstIndex() + log.entries().size() - 1);
    }

    /** Returns true if every committed entry of this log is also in the other one, so that this one can be deleted. */
    public boolean isContainedIn(SetAsideLog other, long otherCommittedIndex) {
        return group == other.group
                && lineage == other.lineage
                && lastIndex <= Math.min(other.lastIndex, otherCommittedIndex);
    }
}
