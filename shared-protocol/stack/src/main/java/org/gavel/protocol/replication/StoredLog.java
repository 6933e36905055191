package org.gavel.protocol.replication;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.host.Store;

/**
 * Tracks how much of a log is on disk: the last index passed to the store (written), the last one fsynced (stored) and
 * the last one recorded as committed (marked). The invariant is {@code marked <= stored <= written}.
 */
final class StoredLog {
    private final long group;
    private final Store store;
    private final ReplicaLog log;
    private final Runnable onStored;
    /** The last index of each write that is still in flight. Truncating the log lowers it. */
    private final ArrayDeque<long[]> writes = new ArrayDeque<>();

    private long writtenIndex;
    private long storedIndex;
    private long markedIndex;

    /** The callback {@code onStored} runs after each completed write, when {@link #lastIndex} may have grown. */
    StoredLog(long group, Store store, ReplicaLog log, Runnable onStored) {
        this.group = group;
        this.store = store;
        this.log = log;
        this.onStored = onStored;
    }

    /** Returns the highest index that is stored with no gap before it. */
    long lastIndex() {
        return storedIndex;
    }

    /** Records that the whole log was read from the store. */
    void recovered() {
        writtenIndex = log.last();
        storedIndex = log.last();
    }

    /** Records that the entries from {@code index} onwards were removed. */
    void truncateFrom(long index) {
        writtenIndex = Math.min(writtenIndex, index - 1);
        storedIndex = Math.min(storedIndex, index - 1);
        writes.forEach(write -> write[0] = Math.min(write[0], index - 1));
    }

    /** Passes the entries appended since the last call to the store. */
    void flush() {
        if (writtenIndex != log.last()) {
            writeFrom(writtenIndex + 1);
        }
    }

    /** Like {@link #flush}, but the store may delay the write. */
    void flushLazily() {
        if (writtenIndex != log.last()) {
            long first = writtenIndex + 1;
            store.storeEntriesLazily(group, first, beginWrite(first), this::written);
        }
    }

    /**
     * Replaces the stored entries after a newly installed snapshot with the log's remaining entries, if there are any.
     */
    void replaceAfter(long snapshotIndex) {
        truncateFrom(snapshotIndex);
        writeFrom(snapshotIndex + 1);
    }

    private void writeFrom(long first) {
        store.storeEntries(group, first, beginWrite(first), this::written);
    }

    /** Records a write of the entries from {@code first} onwards, and returns their bytes. */
    private List<byte[]> beginWrite(long first) {
        List<byte[]> entries = new ArrayList<>((int) (log.last() + 1 - first));
        for (long i = first; i <= log.last(); i++) {
            entries.add(log.entry(i).bytes());
        }
        writes.add(new long[] {log.last()});
        writtenIndex = log.last();
        return entries;
    }

    private void written() {
        storedIndex = Math.max(storedIndex, writes.remove()[0]);
        onStored.run();
    }

    /**
     * Records the commit index, but never beyond the stored entries. Past that point the disk may still hold a fenced
     * leader's entries.
     */
    void markCommitted(long commitIndex) {
        long durableIndex = Math.min(commitIndex, storedIndex);
        if (durableIndex > markedIndex) {
            markedIndex = durableIndex;
            store.storeCommitted(group, durableIndex);
        }
    }
}
