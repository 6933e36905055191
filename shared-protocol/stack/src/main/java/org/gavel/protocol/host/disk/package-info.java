/**
 * Stores a node's state on a real disk. A node writes promises and log entries to disk before it acknowledges them
 * (protocol.md section 7).
 *
 * <p>A store's directory has one {@code group-N.log} for each replicated group, and {@code node.log} for data that
 * belongs to no group. A file consists of a {@code JournalHeader} and a sequence of {@code Change} records, which small
 * writes put over preallocated zeroes. Each record is prefixed with its length and a checksum that is chained to the
 * previous one.
 *
 * <p>One thread at a time writes and fsyncs. Writes that queue up in the meantime share the next fsync (group commit),
 * so many concurrent commands need few fsyncs. While the disk is fast, the host's thread appends small entries itself
 * ({@code Store.borrow}). Everything else is left to the store's writer thread.
 *
 * <p>Every write starts with a marker that holds its own offset and proves that everything before it was fsynced. If no
 * marker follows an unreadable record, the write was torn: the process died during it and acknowledged none of it, so
 * the log ends there. If a marker follows, the disk has lost data, and the file is set aside and reported.
 *
 * <p>Every file carries the ID of its store, which {@code node.log} defines. If {@code node.log} is lost and recreated,
 * the older replicas are therefore rejected and cannot vote as if they had forgotten nothing.
 *
 * <p>The writer thread verifies at least once a second that its files are still in place, and fails like a broken disk
 * if they are not. A {@code Checkpoint} outside the directory detects logs that were restored from a backup. Each
 * checkpoint also records the {@code LogLengths}, by which a file that is cut short or outdated is detected.
 * {@code StoreCheck} gives each file its verdict, and {@code StoreSwap} replaces all files in one atomic step.
 *
 * <p>A snapshot rewrites a file once {@code FileStore.REWRITE_BYTES} have been appended to it. Such rewrites alternate
 * between two files ({@code SpareFile}), so old content may follow the end of a log. It never counts, because its
 * markers have another salt.
 *
 * <p>{@code FileStoreTest} tests this package, and {@code StoreCampaignTest} tests it under power cuts.
 * {@code FileReuseTest} interrupts the reuse of files at random steps.
 */
package org.gavel.protocol.host.disk;
