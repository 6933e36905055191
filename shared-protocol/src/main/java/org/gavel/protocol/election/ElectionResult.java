package org.gavel.protocol.election;

import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.ElectionRecord;
import org.gavel.protocol.wire.Succession.Effort;

/**
 * What a nominee's token has brought back.
 *
 * @param caller the member that began the winning attempt
 * @param durationMs how long ago any member began the first attempt
 * @param atMs when the token returned, by the nominee's monotonic clock
 */
public record ElectionResult(ElectionRecord record, Effort effort, Uid caller, long durationMs, long atMs) {}
