package org.gavel.desktop.screens.bidform;

/**
 * An accepted bid of the user.
 *
 * @param seq its number in the auction's order
 * @param timeMs the auction time
 * @param receivedMs when the app received it, by the feed's clock
 * @param lot the lot's number in a sale, or empty
 */
public record OwnBid(long seq, long timeMs, long receivedMs, long amountCents, String lot) {}
