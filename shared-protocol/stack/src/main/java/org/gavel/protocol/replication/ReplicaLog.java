package org.gavel.protocol.replication;

import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * The entries behind a base (the index of a snapshot, or 0), each with its outcome once applied, in a ring buffer that grows by doubling. It knows
 * nothing of commits; who calls it keeps what is committed from being cut.
 */
final class ReplicaLog {
    /** A longer command is a rare one, such as a long list. */
    static final int LONG_BYTES = 4 << 10;
    private static final int SLOTS_MIN = 256;

    private LogEntry[] entries = new LogEntry[SLOTS_MIN];
    private LazyOutcome[] outcomes = new LazyOutcome[SLOTS_MIN];
    private long base;
    private long baseEpoch;
    private long baseChecksum;
    private long baseTimeMs;
    /** The configuration at the base; null while there is none, or if its entry was malformed. */
    private Configuration baseConfiguration;
    private long last;
    private long longBytes;

    /** Index that the first entry follows. */
    long base() {
        return base;
    }

    long last() {
        return last;
    }

    long lastEpoch() {
        return epochAt(last);
    }

    long lastChecksum() {
        return checksumAt(last);
    }

    /** Of all long entries together. */
    long longBytes() {
        return longBytes;
    }

    private static int longBytes(LogEntry entry) {
        return entry.bytes().length > LONG_BYTES ? entry.bytes().length : 0;
    }

    /** Group time of the last entry. */
    long lastTimeMs() {
        return timeAt(last);
    }

    /** The entry at base + 1..last. */
    LogEntry entry(long index) {
        if (index <= base || index > last) {
            throw new IndexOutOfBoundsException("entry " + index + " is not within " + (base + 1) + ".." + last);
        }
        return entries[slot(index)];
    }

    /** Epoch of the entry at base..last. */
    long epochAt(long index) {
        return index == base ? baseEpoch : entry(index).epoch();
    }

    /** Checksum of the entry at base..last. */
    long checksumAt(long index) {
        return index == base ? baseChecksum : entry(index).checksum();
    }

    long timeAt(long index) {
        return index == base ? baseTimeMs : entry(index).timeMs();
    }

    /** Returns the last configuration up to an index from the base on, or null if there is none. */
    Configuration configurationAt(long index) {
        for (long i = index; i > base; i--) {
            if (entry(i).kind() == LogEntry.Kind.CONFIG) {
                try {
                    return Configuration.of(entry(i));
                } catch (MalformedException e) {
                    return null;
                }
            }
        }
        return baseConfiguration;
    }

    /** Sets the configuration that precedes the first entry. */
    void beginWith(Configuration configuration) {
        baseConfiguration = configuration;
    }

    /** Adds the entry behind the last. */
    void append(LogEntry entry) {
        if (entry.index() != last + 1) {
            throw new IllegalArgumentException("entry " + entry.index() + " does not follow " + last);
        }
        if (last - base == entries.length) {
            grow();
        }
        last++;
        longBytes += longBytes(entry);
        entries[slot(last)] = entry;
        outcomes[slot(last)] = null;
    }

    /** Takes away the entries from {@code index} on. */
    void truncateFrom(long index) {
        while (last >= index && last > base) {
            longBytes -= longBytes(entry(last));
            entries[slot(last)] = null;
            outcomes[slot(last)] = null;
            last--;
        }
    }

    /** Forgets the entries up to {@code index}, which becomes the base. */
    void compactTo(long index) {
        long epoch = epochAt(index);
        long checksum = checksumAt(index);
        long time = timeAt(index);
        baseConfiguration = configurationAt(index);
        while (base < index) {
            longBytes -= longBytes(entry(base + 1));
            base++;
            entries[slot(base)] = null;
            outcomes[slot(base)] = null;
        }
        baseEpoch = epoch;
        baseChecksum = checksum;
        baseTimeMs = time;
    }

    /** Empties the log: the next entry follows the one described. */
    void reset(long index, long epoch, long checksum, long timeMs) {
        longBytes = 0;
        entries = new LogEntry[SLOTS_MIN];
        outcomes = new LazyOutcome[SLOTS_MIN];
        base = index;
        last = index;
        baseEpoch = epoch;
        baseChecksum = checksum;
        baseTimeMs = timeMs;
    }

    void setOutcome(long index, LazyOutcome outcome) {
        outcomes[slot(index)] = outcome;
    }

    /** The outcome of an applied entry, or null. */
    byte[] outcome(long index) {
        return index <= base || index > last || outcomes[slot(index)] == null ? null : outcomes[slot(index)].json();
    }

    private int slot(long index) {
        return (int) (index & entries.length - 1);
    }

    private void grow() {
        LogEntry[] oldEntries = entries;
        LazyOutcome[] oldOutcomes = outcomes;
        int oldMask = oldEntries.length - 1;
        entries = new LogEntry[oldEntries.length * 2];
        outcomes = new LazyOutcome[oldEntries.length * 2];
        for (long i = base + 1; i <= last; i++) {
            entries[slot(i)] = oldEntries[(int) (i & oldMask)];
            outcomes[slot(i)] = oldOutcomes[(int) (i & oldMask)];
        }
    }
}
