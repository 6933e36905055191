package org.gavel.node.web.view;

import org.gavel.protocol.auction.DescribedLot;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotTexts;

/**
 * One lot as every guest may see it. The components of its status and correction are the API's JSON fields.
 *
 * @param lot the lot number
 * @param correction null unless the ledger has changed the lot's result
 * @param stateSeq the auction's seq at which {@code status} last changed, or a later one if this node cannot tell. It
 *     is later than any seq once the lot has had a correction.
 * @param textSeq the same for {@code text}
 */
public record LotView(String lot, Text text, Status status, Correction correction, long stateSeq, long textSeq) {
    /**
     * The fields that rarely change.
     *
     * @param picture the ID of the lot's picture, or null. It takes the place of the photo's file name.
     */
    public record Text(LotTexts texts, String picture) implements DescribedLot {
        public Text {
            texts = texts.byField().containsKey(LotField.PHOTO) ? texts.with(LotField.PHOTO, null) : texts;
        }
    }

    /**
     * The fields that bidding changes.
     *
     * @param state waiting, open, sold, passed or withdrawn
     * @param reserveMet null if the lot has no reserve
     * @param minimumCents 0 while the lot is not open
     * @param leaderName null without a bid
     * @param paddle the high bidder's paddle, or 0
     * @param endsAtMs by the sale's clock; 0 if no clock ends the lot
     * @param buyNowCents null unless buy now is on offer
     * @param confirmAboveCents a bid above this amount is probably a slip; 0 while the lot is not open
     * @param fixedPrice null unless many can buy the lot
     * @param bidsAtLeast true if the lot may have more bids than it counts, and otherwise null
     */
    public record Status(
            String state,
            long priceCents,
            long minimumCents,
            long bids,
            int paddle,
            int calls,
            long endsAtMs,
            long soldAtMs,
            long confirmAboveCents,
            Boolean reserveMet,
            String leaderName,
            Long buyNowCents,
            FixedPrice fixedPrice,
            Boolean bidsAtLeast) {}

    /**
     * The offer of a lot that many can buy, without its buyers.
     *
     * @param left null if there is no limit
     */
    public record FixedPrice(long priceCents, int sold, Integer left) {}

    /**
     * The result that the ledger gives a lot in place of the sale's own.
     *
     * @param priceCents 0 unless it is sold
     * @param toHighBidder whether it is on the bill of the guest who had the high bid at the close
     * @param paddle the paddle of any other buyer, or null
     */
    public record Correction(boolean sold, long priceCents, boolean toHighBidder, Integer paddle) {}

    LotView withText(Text latest, long seq) {
        return new LotView(lot, latest, status, correction, stateSeq, seq);
    }

    LotView withState(Correction latest, long seq) {
        return new LotView(lot, text, status, latest, seq, textSeq);
    }

    /** Returns the seq of the latest change of any field. */
    public long seq() {
        return Math.max(stateSeq, textSeq);
    }
}
