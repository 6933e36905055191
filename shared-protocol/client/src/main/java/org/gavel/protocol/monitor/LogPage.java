package org.gavel.protocol.monitor;

import java.util.List;

/**
 * A stretch of one replica's log, which a monitor has asked for (protocol.md section 11).
 *
 * @param lines the entries of the stretch that the replica has, oldest first
 */
public record LogPage(long commitIndex, List<LogLine> lines) {
    public static final int ENTRIES = 100;

    /** Asks for the {@link #ENTRIES} entries from this index on. */
    public record Query(long group, long fromIndex) {
        public String encode() {
            return "{\"group\":\"" + group + "\",\"fromIndex\":\"" + fromIndex + "\"}";
        }
    }
}
