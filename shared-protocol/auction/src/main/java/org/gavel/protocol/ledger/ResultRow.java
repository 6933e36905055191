package org.gavel.protocol.ledger;

import org.gavel.protocol.wire.Worded;

/**
 * The result of one lot after all corrections.
 *
 * @param lot the lot number, or the item ID of a single auction
 * @param seller the donor or seller, or an empty string
 * @param reason why the lot is not sold, or an empty string
 * @param buyer who pays for the lot, or null unless it is sold
 * @param hammer the original result, or null if the lot was not knocked down
 * @param hammerBuyer the original buyer, or null
 * @param runnerUp who made the highest bid that has not won, or null
 */
public record ResultRow(
        String saleId,
        String saleTitle,
        String lot,
        String title,
        String seller,
        String currency,
        Status status,
        String reason,
        Guest buyer,
        long priceCents,
        long premiumCents,
        boolean collected,
        Hammer hammer,
        Guest hammerBuyer,
        Guest runnerUp,
        long runnerUpCents) {
    /** What became of a lot. */
    public enum Status implements Worded {
        /** The lot is waiting or open in a running sale. */
        PENDING,
        SOLD,
        VOIDED,
        UNSOLD,
        NEVER_OFFERED
    }

    public boolean isSold() {
        return status == Status.SOLD;
    }

    /** Returns true if the lot is open in a sale that cannot be reached. Its high bidder is then the runner-up. */
    public boolean isInterrupted() {
        return status == Status.PENDING && runnerUp != null;
    }

    /** Returns true if the lot is sold to another buyer, or at another price, than at the hammer. */
    public boolean isCorrected() {
        return isSold() && hammer != null && (!buyer.equals(hammerBuyer) || priceCents != hammer.priceCents());
    }

    /** Returns true if the hammer's buyer or price does not apply, so that it is worth showing beside the result. */
    public boolean differsFromHammer() {
        return isCorrected() || status == Status.VOIDED;
    }

    /** Returns true if the lot was corrected or voided, or was sold after it had closed without a buyer. */
    public boolean isChangedSinceClose() {
        return differsFromHammer() || isSold() && hammer == null;
    }

    public long totalCents() {
        return priceCents + premiumCents;
    }

    /** Returns the lot as users type it, such as {@code evening-1/12}. */
    public String address() {
        return saleId + "/" + lot;
    }
}
