package org.gavel.protocol.auction;

import java.util.List;

/**
 * What {@link SaleWord#removeBids} or {@link SaleWord#undoOf} would do now. Further bids may change it.
 *
 * @param changes the unsold lots on which the guest has bid
 * @param closedLots the numbers of the other lots on which the guest has bid or bought, which only the desk can correct
 */
public record RemovalPreview(List<Change> changes, List<String> closedLots) {

    /**
     * The effect on one lot.
     *
     * @param bids how many bids of the guest are removed
     * @param after the high bid afterwards, or null if no bid is left
     */
    public record Change(String lot, int bids, PlacedBid before, PlacedBid after) {}
}
