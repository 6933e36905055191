package org.gavel.node.runtime.warmup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.server.ServerNode;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkLayer;

/** Simulates an auction whose auctioneer fails twice during the bidding: by a crash, and then silently. */
public final class WarmUp {
    private static final String CLUSTER = "rehearsal";
    private static final int NODES = 5;
    private static final List<Consumer<SimulatedHost>> FAILURES =
            List.of(SimulatedHost::crash, SimulatedHost::powerOff);
    private static final int BIDS = 3;
    private static final long TIMEOUT_MS = 60_000;
    private static final long AUCTION_MS = 600_000;
    private static final long INCREMENT_CENTS = 10_000;
    private static final long IDLE_CPU_MS_PER_SECOND = 30;
    /** Three further nodes need about this long to start on two cores, if they have no class archive. */
    private static final long OTHER_STARTS_MS = 3_000;

    private final SimulatedNetwork network = new SimulatedNetwork(1);
    private final List<SimulatedHost> hosts = new ArrayList<>();
    private final List<ServerNode> nodes = new ArrayList<>();
    private long amountCents = INCREMENT_CENTS;

    WarmUp() {
        network.keepTraces(0);
    }

    /** Runs the whole simulation on the caller's thread, once the process is idle. */
    public static void playWhenIdle() {
        awaitIdle(WarmUp::processCpuMs, () -> LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1)));
        playNow();
    }

    /** Runs the whole simulation on the caller's thread, once the machine's other nodes have had time to start. */
    public static void playAfterOtherStarts() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(OTHER_STARTS_MS));
        playNow();
    }

    /**
     * Runs the whole simulation on the caller's thread. It does not pause for real work, because on a busy machine it
     * would then still be running when the first auctioneer fails.
     */
    public static void playNow() {
        new WarmUp().playAll();
    }

    /**
     * Returns after a second in which the process did almost nothing, which may be never. The warm-up takes processor
     * time, which would delay the bids and a failover of a busy node.
     */
    static void awaitIdle(LongSupplier cpuMs, Runnable waitASecond) {
        long beforeMs;
        do {
            beforeMs = cpuMs.getAsLong();
            waitASecond.run();
        } while (cpuMs.getAsLong() - beforeMs > IDLE_CPU_MS_PER_SECOND);
    }

    private static long processCpuMs() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(Duration::toMillis)
                .orElse(0L);
    }

    /** Returns the number of simulated steps. */
    long playAll() {
        for (long i = 1; i <= NODES; i++) {
            startNode(new Uid(i << 56));
        }
        AuctionClient seller = client(1);
        network.runUntil(
                () -> nodes.stream().allMatch(node -> node.summary().members().size() == NODES), TIMEOUT_MS);
        String auctionId =
                await(seller.start(StartRequest.of("lamp", AUCTION_MS))).auctionId();
        AuctionClient bidder = client(2);
        for (Consumer<SimulatedHost> failure : FAILURES) {
            bid(bidder, auctionId);
            String auctioneer = await(seller.status()).auctions().get(0).nodes().active();
            for (int n = 0; n < NODES; n++) {
                if (nodes.get(n).self().uid().toString().equals(auctioneer)) {
                    failure.accept(hosts.get(n));
                }
            }
            bid(bidder, auctionId);
        }
        return network.steps();
    }

    private void startNode(Uid uid) {
        SimulatedHost host = network.newHost(CLUSTER, CLUSTER);
        NodeSettings settings = new NodeSettings(
                CLUSTER,
                uid,
                1,
                CLUSTER,
                host.process().at(0),
                NodeSettings.HEARTBEAT_MS,
                NodeSettings.MIN_FOLLOWERS,
                NodeSettings.FOUNDERS,
                0,
                false,
                true,
                true,
                null,
                false);
        ServerNode node = new ServerNode(settings, host, ItemCatalogue.samples().items(), refusal -> {});
        host.start(node.receiver());
        host.execute(node::start);
        hosts.add(host);
        nodes.add(node);
    }

    private AuctionClient client(long uid) {
        SimulatedHost host = network.newHost(CLUSTER, CLUSTER);
        return new AuctionClient(host, ClientSettings.defaults(CLUSTER, new Uid(uid), CLUSTER), (self, listener) -> {
            LinkLayer links = new LinkLayer(host, self, CLUSTER, listener);
            host.start(links);
            return links;
        });
    }

    private void bid(AuctionClient bidder, String auctionId) {
        for (int i = 0; i < BIDS; i++) {
            amountCents += INCREMENT_CENTS;
            await(bidder.bid(auctionId, amountCents, null));
        }
    }

    private <T> T await(CompletableFuture<T> call) {
        network.runUntil(call::isDone, TIMEOUT_MS);
        return call.join();
    }
}
