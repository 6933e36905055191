package org.gavel.protocol.election;

import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.ElectionRecord;
import org.gavel.protocol.wire.Succession.Effort;

/**
 * What a nominee's token has brought back.
 *
 * @param caller the member that began the winning attempt
 * @param firstEpoch the epoch of the first attempt that the nominee has counted
 * @param durationMs how long ago any member began the first attempt
 * @param ownDurationMs how long ago the nominee itself sent or received its first token
 * @param atMs when the token returned, by the nominee's monotonic clock
 */
public record ElectionResult(
        ElectionRecord record,
        Effort effort,
        Uid caller,
        long firstEpoch,
        long durationMs,
        long ownDurationMs,
        long atMs) {}
