package org.gavel.protocol.replication;

import org.gavel.protocol.wire.LogEntry;

/**
 * Chooses the entries to trace: the first of each {@link #PERIOD_MS} of group time, and the commands that open a
 * client's session (protocol.md section 11). The choice depends only on the log, so all nodes trace the same entries
 * and messages carry nothing for it.
 */
public final class Sampling {
    /** Group time, in ms: a command typed by hand is nearly always seen, and a group under load tells of four a second besides first commands. */
    public static final long PERIOD_MS = 250;

    /** A session opens with a join and a first command, which usually fall into the same period. */
    private static final long OPENING_COMMANDS = 2;

    private Sampling() { }

    /**
     * @param beforeMs group time of the entry before
     * @param atMs     group time of the entry itself
     * @param sequence the entry's {@link LogEntry#sequence()}, which is 0 unless a client sent it
     */
    public static boolean tells(long beforeMs, long atMs, long sequence) {
        return beforeMs / PERIOD_MS != atMs / PERIOD_MS || sequence > 0 && sequence <= OPENING_COMMANDS;
    }

    /** Returns whether this entry of a group's log is traced. One that is no longer kept, or whose predecessor is not, is not. */
    public static boolean tells(ReplicatedGroup log, long index) {
        return index > log.firstIndex() && index <= log.lastIndex()
            && tells(log.entry(index - 1).timeMs(), log.entry(index).timeMs(), log.entry(index).sequence());
    }

    static boolean tells(ReplicaLog log, long index) {
        return index > log.base() && index <= log.last()
            && tells(log.timeAt(index - 1), log.timeAt(index), log.entry(index).sequence());
    }

    /** The first one told of from {@code first} to {@code last}; 0 for none. */
    static long firstWithin(ReplicaLog log, long first, long last) {
        for (long index = Math.max(first, log.base() + 1); index <= Math.min(last, log.last()); index++) {
            if (tells(log, index)) {
                return index;
            }
        }
        return 0;
    }
}
