package org.gavel.node.web.view;

import org.gavel.protocol.auction.SalePhase;

/**
 * A sale or a single auction as every guest may see it. A single auction is a sale with the one lot "1".
 *
 * @param way live, timed, silent or single
 * @param state prepared, running, paused or finished
 * @param seq the latest place in the auction's order that this view includes; it is too low for a finished sale that
 *     this node has read from its stored result
 * @param clock the sale's clock, which {@link WebModel#timeMs} reads
 * @param connected whether this node hears the auctioneer, or the sale is finished
 * @param plannedCloseMs the closing time of a sale that has not begun, in ms since 1970; or null
 * @param listSeq the seq at which lots were last added, removed or reordered, or a later one if this node cannot tell;
 *     a reader with an earlier seq needs all lots
 */
public record SaleView(
        String saleId,
        String title,
        String way,
        String state,
        long seq,
        Clock clock,
        boolean connected,
        int premiumPermille,
        String currency,
        int decimals,
        boolean takesMaximums,
        Long plannedCloseMs,
        long listSeq,
        LotVersions lots) {
    /** The state of a sale that has ended. */
    public static final String FINISHED = SalePhase.FINISHED.word();

    /**
     * A reading of a sale's clock.
     *
     * @param readAtMs when it was read, by this node's own clock
     */
    public record Clock(long timeMs, boolean running, long readAtMs) {
        /** Returns the sale's time at a later moment of this node's clock. */
        public long at(long nowMs) {
            return running ? timeMs + Math.max(0, nowMs - readAtMs) : timeMs;
        }
    }

    public boolean clockRunning() {
        return clock.running();
    }

    public int lotCount() {
        return lots.size();
    }

    public boolean isFinished() {
        return state.equals(FINISHED);
    }
}
