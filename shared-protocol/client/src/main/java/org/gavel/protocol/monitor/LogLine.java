package org.gavel.protocol.monitor;

import java.util.List;

/**
 * A log entry as any monitor may see it, with the epoch in which it was appended.
 *
 * @param changes what a configuration entry changes, such as "grove joins"; null in a status and for other entries
 */
public record LogLine(long index, long epoch, EntrySummary summary, List<String> changes) {}
