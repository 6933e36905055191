package org.gavel.protocol.monitor;

/** A log entry as any monitor may see it, with the epoch in which it was appended. */
public record LogLine(long index, long epoch, EntrySummary summary) {}
