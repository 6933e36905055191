package org.gavel.desktop.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.ItemInfo;

/** Thirty simulated nodes that run seven auctions. */
public final class BusyLab {
    private static final int NODES = 30;
    private static final int AUCTIONS = 7;
    private static final long WAIT_MS = 60_000;

    private final World world;
    private final List<SimulatedClient> bidders;
    private final List<String> auctions = new ArrayList<>();
    private int bids;

    public BusyLab(World world) {
        this.world = world;
        world.startNodes(NODES).runUntil(world::isSettled, WAIT_MS);
        SimulatedClient seller = world.newClient("sam");
        bidders = List.of(world.newClient("noa"), world.newClient("kim"));
        for (ItemInfo item : await(seller.client().list()).items().stream()
                .filter(each -> each.buyNowCents() == null)
                .limit(AUCTIONS)
                .toList()) {
            String id =
                    await(seller.start(item.id(), TimeUnit.HOURS.toMillis(3))).auctionId();
            auctions.add(id);
            bidders.forEach(bidder -> await(bidder.join(id)));
        }
    }

    private <T> T await(CompletableFuture<T> call) {
        world.runUntil(call::isDone, WAIT_MS);
        return call.getNow(null);
    }

    /** Returns the auctions' IDs in alphabetical order. */
    public List<String> auctions() {
        return auctions.stream().sorted().toList();
    }

    /** Sends a higher bid to every auction. */
    public void bid() {
        bids++;
        auctions.forEach(id -> bidders.get(bids % 2).bid(id, 100_00L * (100 + bids)));
    }
}
