package org.gavel.protocol.replication;

import org.gavel.protocol.wire.DatagramCodec;

/**
 * The named numbers of a replicated group (protocol.md section 7).
 *
 * @param takeOverTimeoutMs    a take-over without enough promises by then failed; each fetched piece sets it anew
 * @param commitDelayMs        a commit index that rides on no append goes by itself after this long
 * @param deferMs              replicas that no commit waits for get their entries in batches, this often (see AppendBatching); 0 sends each entry to all at once
 * @param stallMs              a follower that is behind and silent this long is probed again
 * @param queueTimeoutMs       longest wait of new commands for a newcomer that is nearly there
 * @param nearlyThereEntries   a learner at most this far behind counts as caught up and may be made an acceptor
 * @param appendBytesMax       entries of one append together (a single larger one goes alone)
 * @param fetchBytesMax        entries of one fetched piece together
 * @param snapshotPieceBytes   of one snapshot piece
 * @param snapshotBytesMax     a larger snapshot is refused by its receiver
 * @param snapshotEveryEntries a snapshot is taken this often; two are kept, so the log keeps up to twice as many committed entries behind one
 * @param learnerLogBytesMax   a learner that lacks more bytes of committed entries than this, and than a snapshot has, gets the snapshot. A streaming group never
 *                             does that, because a later leader needs the entries to continue its participants' streams
 * @param uncommittedMax       entries that may wait for their commit; above, new commands are refused as busy
 * @param queuedMax            commands that may wait for a pending configuration
 * @param bodyBytesMax         of a command
 * @param sessionsMax          sessions remembered; the idlest is retired
 * @param repliesMax           replies remembered, and commands under way, per session
 */
public record GroupSettings(long takeOverTimeoutMs, long commitDelayMs, long deferMs, long stallMs, long queueTimeoutMs, int nearlyThereEntries,
                            int appendBytesMax, int fetchBytesMax, int snapshotPieceBytes, int snapshotBytesMax, int snapshotEveryEntries,
                            int learnerLogBytesMax, int uncommittedMax, int queuedMax, int bodyBytesMax, int sessionsMax, int repliesMax) {

    /** More than a log can have: 20,000 entries of 4 KiB are below 80 MiB. */
    private static final int NEVER = Integer.MAX_VALUE;

    /** Returns true if work that no commit waits for is deferred ({@link AppendBatching}). */
    boolean isPaced() {
        return deferMs > 0;
    }

    /** What protocol.md names. */
    public static GroupSettings defaults() {
        return new GroupSettings(1_000, 20, 0, 1_000, 500, 256, 1_150, 192 << 10, 64 << 10, 64 << 20, 10_000, 16 << 10, 16_384, 16_384, 256 << 10,
                10_000, 1_024);
    }

    /** Returns the settings of a group with many commands, which it streams to its clients. */
    public static GroupSettings ofStreams(int bodyBytesMax) {
        return new GroupSettings(1_000, 20, 5, 1_000, 500, 256, DatagramCodec.BATCH_BYTES, 192 << 10, 64 << 10, 64 << 20, 10_000, NEVER, 16_384, 16_384, bodyBytesMax,
            10_000, 1_024);
    }
}
