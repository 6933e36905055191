package org.gavel.protocol.host.disk;

import java.nio.file.Path;

/**
 * What {@link StoreCheck} has found out about one log.
 *
 * @param changes the number of readable records
 * @param bytes the offset after the last readable record
 */
public record LogReport(Path file, Verdict verdict, long changes, long bytes) {
    /** The state of a log. */
    public enum Verdict {
        /** The log has everything that was written to it. */
        WHOLE,
        /** The last write is incomplete, and was never acknowledged. */
        TORN,
        /** Data that was once fsynced is unreadable or makes no sense. */
        DAMAGED,
        /** The {@code node.log} that the log belongs to is lost. */
        LEFT_BEHIND,
        /** The log ends before the point that a checkpoint has recorded. */
        CUT_SHORT,
        /** The log is long enough, but is an earlier generation of the file. */
        OUTDATED,
        /** The log is known to have existed. */
        MISSING;

        /** Returns whether nothing that was acknowledged is lost. */
        public boolean isIntact() {
            return this == WHOLE || this == TORN;
        }

        /** Returns whether the log is a valid earlier state, which may lack later writes. */
        boolean isEarlierState() {
            return this == CUT_SHORT || this == OUTDATED;
        }
    }

    /** Returns the number of the log's group, or {@link FileStore#FACTS}. */
    public long group() {
        return FileStore.groupOf(file);
    }

    /** Describes the verdict in words that follow the file's name. */
    public String description() {
        return switch (verdict) {
            case WHOLE -> "is intact";
            case TORN -> "is intact except for an unfinished last write";
            case DAMAGED -> "is corrupted (at byte " + bytes + ")";
            case LEFT_BEHIND -> "belongs to a node.log that is lost";
            case CUT_SHORT -> "has lost its end (from byte " + bytes + ") or is an older copy";
            case OUTDATED -> "is an older copy of the file that the node wrote last";
            case MISSING -> "is missing";
        };
    }

    LogReport with(Verdict other) {
        return new LogReport(file, other, changes, bytes);
    }
}
