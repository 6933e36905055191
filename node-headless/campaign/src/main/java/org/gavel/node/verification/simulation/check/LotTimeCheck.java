package org.gavel.node.verification.simulation.check;

import java.util.HashMap;
import java.util.Map;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.wire.LogEntry;

/**
 * Checks that after an outage an open lot does not time out until bidders have had time to reconnect. It measures
 * simulated real time, not auction time.
 */
final class LotTimeCheck {
    private static final long LEFT_MS_MIN = 30_000;
    /** Allows for the time between two checks. */
    private static final long SLACK_MS = 100;

    /**
     * A period in which an auctioneer accepts bids.
     *
     * @param sinceMs the simulated time at which the period began
     * @param lastIndex the last log index at that time; entries up to it ended lots that were already over
     */
    private record BiddingPeriod(SimulatedNode active, long epoch, boolean now, long sinceMs, long lastIndex) {}

    private final World world;
    private final Map<String, BiddingPeriod> periods = new HashMap<>();
    /** For each open lot, the period in which it was first seen open. */
    private final Map<LotModel, BiddingPeriod> openedIn = new HashMap<>();

    LotTimeCheck(World world) {
        this.world = world;
        world.afterStepOfNode(this::afterStep);
    }

    private void afterStep(SimulatedNode node) {
        for (AuctionGroup replica : node.inside().auctions()) {
            if (replica.machine().state().isSale()) {
                look(node, replica);
            }
        }
    }

    private void look(SimulatedNode node, AuctionGroup replica) {
        String saleId = replica.auctionId();
        BiddingPeriod before = periods.get(saleId);
        boolean serves = node.isAlive() && replica.isAuctioneer() && !replica.isPaused();
        long epoch = replica.group().epoch();
        if (serves && (before == null || epoch > before.epoch || node == before.active && !before.now)) {
            periods.put(
                    saleId,
                    new BiddingPeriod(
                            node, epoch, true, world.nowMs(), replica.group().lastIndex()));
        } else if (!serves && before != null && before.now && node == before.active) {
            periods.put(saleId, new BiddingPeriod(node, before.epoch, false, before.sinceMs, before.lastIndex));
        }
    }

    /** Checks an entry that the sale's model has just applied. */
    void onEntry(String saleId, ReferenceSale sale, LogEntry entry) {
        BiddingPeriod now = periods.get(saleId);
        LotModel ended = sale.endedByClock();
        BiddingPeriod opened = ended == null ? null : openedIn.get(ended);
        if (now != null
                && opened != null
                && opened.sinceMs < now.sinceMs
                && entry.index() > now.lastIndex
                && world.nowMs() - now.sinceMs < Math.min(LEFT_MS_MIN, sale.eachMs()) - SLACK_MS) {
            throw new Violation(
                    InvariantNames.LOT_HAS_TIME,
                    saleId + ": lot " + ended.number() + " ends at " + entry + ", " + (world.nowMs() - now.sinceMs)
                            + " ms after bidding became possible again");
        }
        if (now != null) {
            sale.lots().stream().filter(lot -> lot.is(LotPhase.OPEN)).forEach(lot -> openedIn.putIfAbsent(lot, now));
            openedIn.keySet().removeIf(lot -> !lot.is(LotPhase.OPEN));
        }
    }
}
