package org.gavel.protocol.messages;

import java.util.List;
import java.util.OptionalLong;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.OrNull;

/**
 * What a replica has stored after the last entry that it knows to be committed.
 *
 * @param bids the number of commands among those entries that would place a bid or buy something
 * @param latestIndexes the indexes of the last {@value #INDEXES_MAX} of them, in order
 * @param lastBid the last of them, or null
 */
public record LogTail(
        long committedIndex, long lastEpoch, long lastIndex, long bids, List<Long> latestIndexes, @OrNull Bid lastBid) {
    /** This many keep a report within one datagram. */
    public static final int INDEXES_MAX = 16;

    public static final LogTail NONE = upTo(0);

    /**
     * A stored bid.
     *
     * @param lot its lot, which is empty in a single auction
     * @param amountCents the amount that its bidder typed, or 0 if it is a maximum or has been taken back
     */
    public record Bid(Uid bidder, String name, String lot, long amountCents) {}

    /** Returns the tail of a replica that reports only what is committed. */
    public static LogTail upTo(long committedIndex) {
        return new LogTail(committedIndex, 0, committedIndex, 0, List.of(), null);
    }

    /** Returns the number of bids after an index that another replica knows to be committed, if this tail can tell. */
    public OptionalLong bidsAfter(long index) {
        if (index <= committedIndex) {
            return index == committedIndex ? OptionalLong.of(bids) : OptionalLong.empty();
        }
        long later = latestIndexes.stream().filter(bid -> bid > index).count();
        return later < latestIndexes.size() || later == bids ? OptionalLong.of(later) : OptionalLong.empty();
    }
}
