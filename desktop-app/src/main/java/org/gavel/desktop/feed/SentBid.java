package org.gavel.desktop.feed;

import org.gavel.protocol.client.BidResult;

/**
 * A bid that this app has sent, and its answer. Times are by the feed's clock.
 *
 * @param sender the number of the client that sent it; only the bids of one client keep their order while in flight
 * @param group the number of the auction's group, which tells auctions of one name apart; 0 if it is unknown
 * @param endMs when the answer arrived or the app gave up, or {@link #WAITING}
 * @param answer null if there is none
 */
public record SentBid(int sender, long group, long sentMs, long endMs, BidResult answer) {
    public static final long WAITING = Long.MAX_VALUE;

    public boolean isAccepted() {
        return answer != null && answer.accepted();
    }

    public long waitMs(long nowMs) {
        return Math.max(0, (endMs == WAITING ? nowMs : endMs) - sentMs);
    }
}
