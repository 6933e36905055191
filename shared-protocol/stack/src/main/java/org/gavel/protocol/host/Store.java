package org.gavel.protocol.host;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The logs of one node, one per replicated group, and its facts. Whatever promises or acknowledges waits for {@code onStored}: it is called on the host's thread in
 * a later step than the call, in the order of the calls, and with a disk only once the bytes would survive a power cut. Who starts again gets back a prefix of the
 * writes, and at least all that had completed.
 */
public interface Store {
    /** Records a promise (or the log id drawn at admission) of one group; replaces the one before. */
    void storePromise(long group, long promisedEpoch, long logId, Runnable onStored);

    /**
     * Appends entries from {@code firstIndex} on, in place of whatever stood at that index and behind it.
     *
     * @param entries each entry as its exact wire bytes, checksum included
     */
    void storeEntries(long group, long firstIndex, List<byte[]> entries, Runnable onStored);

    /** Like {@link #storeEntries}, for entries that no commit waits for. The store may delay them briefly to save fsyncs, but never delays a later write. */
    default void storeEntriesLazily(long group, long firstIndex, List<byte[]> entries, Runnable onStored) {
        storeEntries(group, firstIndex, entries, onStored);
    }

    /** Puts a snapshot up to {@code index} in place of all entries up to it. */
    void storeSnapshot(long group, long index, byte[] snapshot, Runnable onStored);

    /** Records a fact of this node outside any log, such as a refusal to open a group; a null value removes it. */
    void storeFact(String key, String value, Runnable onStored);

    Optional<String> fact(String key);

    /**
     * Notes that the log of a group is known committed up to {@code index}. Nothing waits for it: whoever finds an earlier mark hears of the rest as one does that slept.
     */
    void storeCommitted(long group, long index);

    /** Forgets all about a group. */
    void drop(long group, Runnable onStored);

    /**
     * Like {@link #drop}, but a durable store keeps the log where a person can still read it. Logs that were set aside earlier and that this one contains are deleted.
     *
     * @param lineage see {@link SetAsideLog}
     */
    default void setAside(long group, long lineage, Runnable onStored) {
        drop(group, onStored);
    }

    /**
     * Offers the host's thread for short writes, which saves two handovers between threads. The host runs the task that it was last given at the end of
     * the iteration. If the task blocks, the host continues on another thread, so the task must not touch the state of the host's thread.
     */
    default void borrow(Consumer<Runnable> hostThread) { }

    /** Returns a number that identifies the write in progress, or 0 if there is none. If it stays the same for long, the disk hangs. */
    default long writeInProgress() {
        return 0;
    }

    /** Sets a copy of a log aside, and keeps the log in use. The copy is durable before any later write to that log. */
    default void copyAside(long group) { }

    /** Reads what is readable of the logs that were set aside. It blocks, so it is only for a node that takes no commands. */
    default List<KeptLog> readSetAside() {
        return List.of();
    }

    /**
     * Sets every log aside, forgets all facts, and puts this content in their place, as one atomic step. Only the next process finds the new content, so this one
     * must exit when {@code onStored} runs. Writes after this call may be lost.
     *
     * @param content writes the new content into an empty store whose writes complete at once
     */
    void startOver(Consumer<Store> content, Runnable onStored);

    /** Deletes all logs that were set aside. That is durable once a later write is. */
    default void deleteSetAside() { }

    /** Drops every group except these, and removes all bytes that were superseded, such as entries before a snapshot and former facts. */
    void purge(Set<Long> keptGroups, Runnable onStored);

    /** Returns the groups that have a log in use. */
    Set<Long> groups();

    /** What a group's last start left, or empty. The last entry may be torn: its process ended within the write, and has acknowledged nothing of it. */
    Optional<Recovered> recover(long group);

    /**
     * @param committedIndex as far as it is known; may be beyond the last entry
     * @param snapshot       null if none
     */
    record Recovered(long promisedEpoch, long logId, long committedIndex, long snapshotIndex, byte[] snapshot, long firstIndex, List<byte[]> entries) {
        /** Returns true if the log holds at most a promise, as that of a node that was never admitted does. */
        public boolean isEmpty() {
            return snapshot == null && entries.isEmpty();
        }
    }

    /** The readable beginning of one group's log, wherever it is kept. */
    record KeptLog(long group, Recovered log) { }
}
