package org.gavel.desktop.feed;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.wire.LogEntry;

/**
 * The committed log of an auction, as its auctioneer held it when it was read.
 *
 * @param firstIndex the index of the first entry; earlier ones exist only as a snapshot, or were too many to read
 */
public record AuctionLog(long firstIndex, List<Line> lines) {
    /** An entry, and what it led to. */
    public record Line(LogEntry entry, ReportedOutcome outcome) {}

    public AuctionLog {
        lines = List.copyOf(lines);
    }

    public long lastIndex() {
        return firstIndex + lines.size() - 1;
    }

    public Optional<Line> at(long index) {
        return index < firstIndex || index > lastIndex()
                ? Optional.empty()
                : Optional.of(lines.get((int) (index - firstIndex)));
    }
}
