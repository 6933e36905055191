package org.gavel.protocol.client;

/**
 * The one answer to a bid, given at the bid's place in the total order. Reads its JSON when first asked.
 *
 * @param seq place in the auction's order; 0 if the auction was over before the bid could be sent, or before its answer came: then its result told
 */
public record BidResult(long seq, ReportedOutcome outcome) {
    public boolean accepted() {
        return outcome.isAccepted();
    }

    /**
     * Returns true if the bid was accepted and its bidder is now the high bidder, or has bought the lot or item. It is
     * false for an accepted bid that somebody else's maximum has outbid at once.
     */
    public boolean winning() {
        return accepted() && !outcome.leader().isEmpty() && outcome.leader().equals(outcome.by());
    }

    /** Price after this bid, in cents. */
    public long priceCents() {
        return outcome.priceCents();
    }

    /** The least that the next bid must offer, in cents; {@link ReportedOutcome#ABSENT} if none would be taken. */
    public long minimumCents() {
        return outcome.minimumCents();
    }

    /** Why it was rejected, as a sentence; null if it was accepted. */
    public String reason() {
        return outcome.reason();
    }

    /** The stable code of the reason, such as {@code bid-too-low}; null where {@link ReportedOutcome#reasonCode} is. */
    public String reasonCode() {
        return outcome.reasonCode();
    }

    @Override
    public String toString() {
        return seq + " " + outcome;
    }
}
