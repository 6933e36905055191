package org.gavel.node.web.view;

/**
 * The answer to a guest's bid, as the guest receives it. A repeat gets the first answer; only {@code winning} and
 * {@code maximumCents} describe the present.
 *
 * @param result accepted or rejected
 * @param seq the bid's place in the auction's order
 * @param minimumCents the minimum next bid, or 0 if the lot takes none
 * @param reason why the bid was rejected, or null
 * @param reasonCode the stable code of the reason, or null
 * @param winning whether the guest is the high bidder
 * @param maximumCents the guest's own standing maximum for the lot, or null
 * @param repeated whether the auction had answered this key before
 */
public record BidAnswer(
        String result,
        long seq,
        long priceCents,
        long minimumCents,
        String reason,
        String reasonCode,
        boolean winning,
        Long maximumCents,
        boolean repeated) {}
