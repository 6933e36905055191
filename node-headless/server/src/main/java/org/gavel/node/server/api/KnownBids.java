package org.gavel.node.server.api;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.gavel.protocol.client.UnconfirmedBids;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.LogTail;

/**
 * What the reachable replicas of a paused auction know about its bids.
 *
 * @param committed the report with the longest committed prefix
 * @param stored the report of the most up-to-date log
 */
record KnownBids(AuctionMessage.CopyReport committed, AuctionMessage.CopyReport stored) {
    private static final Comparator<LogTail> UP_TO_DATE = Comparator.comparingLong(LogTail::lastEpoch)
            .thenComparingLong(LogTail::lastIndex)
            .thenComparingLong(LogTail::committedIndex);

    /** Combines at least one report. It passes over a prefix after which the stored bids cannot be counted. */
    static KnownBids of(List<AuctionMessage.CopyReport> reports) {
        AuctionMessage.CopyReport stored =
                Collections.max(reports, Comparator.comparing(AuctionMessage.CopyReport::tail, UP_TO_DATE));
        AuctionMessage.CopyReport committed = reports.stream()
                .filter(report ->
                        stored.tail().bidsAfter(report.tail().committedIndex()).isPresent())
                .max(Comparator.comparingLong(report -> report.tail().committedIndex()))
                .orElseThrow();
        return new KnownBids(committed, stored);
    }

    /** Returns the bids after the committed prefix, or null if there are none. */
    UnconfirmedBids unconfirmed(String currency) {
        long bids = stored.tail().bidsAfter(committed.tail().committedIndex()).orElseThrow();
        LogTail.Bid last = stored.tail().lastBid();
        return bids == 0 || last == null
                ? null
                : new UnconfirmedBids(
                        bids,
                        last.amountCents() == 0 ? null : last.amountCents(),
                        last.name(),
                        last.bidder().toString(),
                        last.lot().isEmpty() ? null : last.lot(),
                        currency);
    }
}
