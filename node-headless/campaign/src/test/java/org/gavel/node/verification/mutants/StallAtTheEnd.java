package org.gavel.node.verification.mutants;

import java.util.HashSet;
import java.util.Set;
import org.gavel.node.verification.simulation.Operation;
import org.gavel.node.verification.simulation.OperationObserver;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.StartResult;

/**
 * Stalls each auctioneer across its auction's end, and sends it a bid meanwhile. The bid is then ordered after the end
 * but before the close, which random faults achieve in about one of several hundred runs.
 */
final class StallAtTheEnd implements OperationObserver {
    private static final String NAME = "sniper";
    /** This is too short for a failover, and for stopping the auction's clock. */
    private static final long STALL_MS = 300;

    private static final long RAISE_CENTS = 1_000_000_00;

    private final World world;
    private final SimulatedClient bidder;
    private final Set<String> plannedEnds = new HashSet<>();

    private StallAtTheEnd(World world) {
        this.world = world;
        bidder = world.newClient(NAME);
    }

    static void enter(World world) {
        world.observe(new StallAtTheEnd(world));
    }

    @Override
    public void onOk(Operation operation, Object result) {
        if (result instanceof StartResult started) {
            bidder.host().execute(() -> bidder.join(started.auctionId()));
        }
    }

    @Override
    public void onEvent(String process, AuctionEvent event) {
        long endsAtMs = event.outcome().endsAtMs();
        long untilStallMs = endsAtMs - event.timeMs() - STALL_MS / 2;
        if (process.equals(NAME) && untilStallMs > 0 && plannedEnds.add(event.auctionId() + " " + endsAtMs)) {
            world.in(
                    untilStallMs,
                    () -> stallAndBid(event.auctionId(), event.outcome().minimumCents() + RAISE_CENTS));
        }
    }

    private void stallAndBid(String auctionId, long cents) {
        SimulatedNode auctioneer = world.active(auctionId);
        if (auctioneer != null) {
            auctioneer.pause(STALL_MS);
            bidder.host().execute(() -> bidder.bid(auctionId, cents));
        }
    }
}
