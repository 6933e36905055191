package org.gavel.protocol.client;

import java.util.List;

/**
 * The replicated state of a hosted event, from which a backup is made. Neither the ring nor an auction refers to
 * anything that the other lacks.
 *
 * @param ring the snapshot of the ring's state
 * @param auctions every sale and single auction that the ring lists as unfinished
 */
public record EventSnapshot(byte[] ring, List<Auction> auctions) {
    public EventSnapshot {
        auctions = List.copyOf(auctions);
    }

    /**
     * One unfinished auction.
     *
     * @param index the last entry of its log that the state includes
     * @param timeMs the time on its clock, which may be long after that of the last bid
     * @param state the snapshot of its state
     */
    public record Auction(long group, long index, long timeMs, byte[] state) {}
}
