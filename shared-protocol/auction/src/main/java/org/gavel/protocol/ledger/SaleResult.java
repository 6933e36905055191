package org.gavel.protocol.ledger;

import java.util.List;
import org.gavel.protocol.auction.SaleTerms;

/**
 * The state of one sale or single auction, running or finished, as the input of the {@link Ledger}.
 *
 * @param single true for a single auction, whose only lot has the item's ID as its number
 * @param bidders everybody who has a paddle in the sale; buyers and runners-up need not be repeated here
 * @param keepsCents true if a version before 0.10 has billed this sale with a premium in hundredths, although its
 *     currency has no decimals
 */
public record SaleResult(
        String saleId,
        String title,
        String currency,
        int premiumPermille,
        boolean single,
        boolean finished,
        List<Bidder> bidders,
        List<Lot> lots,
        boolean keepsCents) {
    /** What the sale's log says about a lot. */
    public enum State {
        WAITING,
        OPEN,
        SOLD,
        UNSOLD
    }

    /** A bid that won a lot or came second. */
    public record Bid(Bidder bidder, long priceCents) {}

    /**
     * One lot.
     *
     * @param seller the donor or seller, or an empty string
     * @param reason why an unsold lot was not sold, or an empty string
     * @param winner the winning bid, or null unless the lot is sold
     * @param runnerUp the highest bid that has not won, or null; an open lot has one only if its sale cannot be reached
     * @param hammers a number that differs each time that the lot is sold again
     * @param valueCents the value that the list of lots states, or 0
     * @param fixedPrice true for a lot with a fixed price, or one purchase of it, which bears no buyer's premium
     * @param quantity how many of a lot with a fixed price there are in all, or 0 if there is no limit
     * @param category the category, or an empty string
     */
    public record Lot(
            String lot,
            String title,
            String seller,
            State state,
            String reason,
            Bid winner,
            Bid runnerUp,
            long hammers,
            long valueCents,
            boolean fixedPrice,
            int quantity,
            String category) {

        /** Creates a lot that is auctioned and has no stated value. */
        public static Lot of(
                String lot,
                String title,
                String seller,
                State state,
                String reason,
                Bid winner,
                Bid runnerUp,
                long hammers) {
            return new Lot(lot, title, seller, state, reason, winner, runnerUp, hammers, 0, false, 0, "");
        }

        public Lot withDetails(long statedValueCents, boolean hasFixedPrice) {
            return new Lot(
                    lot,
                    title,
                    seller,
                    state,
                    reason,
                    winner,
                    runnerUp,
                    hammers,
                    statedValueCents,
                    hasFixedPrice,
                    quantity,
                    category);
        }

        public Lot withCategory(String other) {
            return new Lot(
                    lot,
                    title,
                    seller,
                    state,
                    reason,
                    winner,
                    runnerUp,
                    hammers,
                    valueCents,
                    fixedPrice,
                    quantity,
                    other);
        }

        public static Lot sold(String lot, String title, String seller, Bid winner, Bid runnerUp, long hammers) {
            return Lot.of(lot, title, seller, State.SOLD, "", winner, runnerUp, hammers);
        }

        public static Lot notSold(String lot, String title, String seller, State state, String reason) {
            return Lot.of(lot, title, seller, state, reason, null, null, 0);
        }
    }

    public SaleResult {
        bidders = List.copyOf(bidders);
        lots = List.copyOf(lots);
    }

    /** Returns the buyer's premium on a price of this sale. */
    long premiumCents(long priceCents) {
        return keepsCents
                ? SaleTerms.premiumCents(priceCents, premiumPermille)
                : Amount.premiumCents(priceCents, premiumPermille, currency);
    }
}
