package org.gavel.protocol.auction;

/**
 * One line of the public price history of a lot or item.
 *
 * @param bidder the bidder's ID (16 hex digits)
 * @param name the bidder's name, or an empty string if the paddle has none
 * @param paddle the bidder's paddle; 0 in an auction of one item
 * @param automatic true if a maximum placed this bid in reply to somebody else's command
 */
public record PlacedBid(String bidder, String name, int paddle, long amountCents, boolean automatic) {
    /** Returns the bidder's name, or the paddle if it has none. */
    public String shownName() {
        return Participant.shownName(name, paddle);
    }
}
