package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.server.NodeInspection;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceProtocol;

/**
 * A simulated cluster with one auction, in which no node fails but the network is poor and every process stalls. The
 * cluster starts on a quiet network, so the trouble begins while the measured round trips are still short, and the
 * followers have their short patience.
 */
final class UnsteadyCluster {
    private static final Faults POOR_NETWORK = Faults.NONE.withLoss(5).withDelayNs(50_000, 100_000_000);
    private static final long STALL_MS = 300;
    private static final long STALL_GAP_MIN_MS = 1_000;
    private static final long STALL_GAP_MAX_MS = 9_000;
    private static final int NODES = 7;
    private static final long AUCTION_MS = 600_000;
    private static final long SETUP_MS = 30_000;
    private static final long QUIET_MS = 65_000;
    private static final int EVENTS_SHOWN = 25;

    /** How often the bidder bids. */
    enum Bidding {
        NONE(0),
        OCCASIONAL(3_000),
        STEADY(50);

        private final long meanGapMs;

        Bidding(long meanGapMs) {
            this.meanGapMs = meanGapMs;
        }

        long bidsWithin(long ms) {
            return meanGapMs == 0 ? 0 : ms / meanGapMs;
        }
    }

    /** The part of a node's state that only an election, an eviction or a replacement changes. */
    private record Roles(
            boolean manager,
            boolean auctioneer,
            long ringEpoch,
            long auctionEpoch,
            List<Uid> ring,
            List<Uid> acceptors) {
        static Roles of(NodeInspection node) {
            RingView view = node.view();
            boolean inAuction =
                    node.auctionGroup() != null && node.auctionGroup().latestConfiguration() != null;
            return new Roles(
                    node.isManager(),
                    node.isActive(),
                    node.ringGroup() == null ? 0 : node.ringGroup().promisedEpoch(),
                    inAuction ? node.auctionGroup().promisedEpoch() : 0,
                    view == null
                            ? List.of()
                            : view.nodes().stream().map(NodeRef::uid).toList(),
                    inAuction ? acceptorsOf(node) : List.of());
        }

        private static List<Uid> acceptorsOf(NodeInspection node) {
            return node.auctionGroup().latestConfiguration().acceptors().stream()
                    .map(acceptor -> acceptor.node().uid())
                    .toList();
        }
    }

    private final World world;
    private final SplittableRandom random;
    private final SimulatedClient bidder;
    private final String auctionId;
    private final Deque<String> events = new ArrayDeque<>();
    private long nextCents = 100_000;
    private long acceptedBids;
    private String change;

    UnsteadyCluster(long seed, Bidding bidding, boolean withDisks) {
        world = new World(seed, WorldSettings.DEFAULTS.withLasting(withDisks).withRecentEvents(0)).startNodes(NODES);
        random = new SplittableRandom(seed);
        assertThat(world.runUntil(world::isSettled, SETUP_MS)).as("settled").isTrue();
        bidder = world.newClient("mika");
        auctionId = answer(world.newClient("sela").start("lamp", AUCTION_MS)).auctionId();
        answer(bidder.join(auctionId));
        if (bidding != Bidding.NONE) {
            keepBidding(bidding.meanGapMs);
        }
        world.run(QUIET_MS);
        acceptedBids = 0;
    }

    SimulatedNode nodeWithRole(Duty role) {
        return world.nodes().stream()
                .filter(node -> node.status().role() == role)
                .findFirst()
                .orElseThrow();
    }

    long acceptedBids() {
        return acceptedBids;
    }

    /** Starts the trouble, and describes the first change of roles with the events that led to it. */
    Optional<String> firstChangeWithin(long ms) {
        Map<SimulatedNode, Roles> before = new HashMap<>();
        world.nodes().forEach(node -> before.put(node, Roles.of(node.inside())));
        world.traces(this::remember);
        world.afterStepOfNode(node -> compare(node, before.get(node)));
        world.faults(POOR_NETWORK);
        world.nodes().forEach(node -> keepStalling(node.host()));
        keepStalling(bidder.host());
        world.runUntil(() -> change != null, ms);
        return Optional.ofNullable(change);
    }

    private void compare(SimulatedNode node, Roles before) {
        Roles after = Roles.of(node.inside());
        if (change == null && !after.equals(before)) {
            change = node.name() + " changed from\n  " + before + " to\n  " + after + " after\n  "
                    + String.join("\n  ", events);
        }
    }

    private void keepStalling(SimulatedHost host) {
        world.in(STALL_MS + random.nextLong(STALL_GAP_MIN_MS, STALL_GAP_MAX_MS), () -> {
            remember(host.name() + " stalls");
            host.pause(STALL_MS);
            keepStalling(host);
        });
    }

    private void keepBidding(long meanGapMs) {
        world.in(random.nextLong(1, 2 * meanGapMs), () -> {
            bidder.host().execute(this::bid);
            keepBidding(meanGapMs);
        });
    }

    private void bid() {
        nextCents += 10_000;
        bidder.bid(auctionId, nextCents).thenAccept(result -> acceptedBids += result.accepted() ? 1 : 0);
    }

    private void remember(TraceEvent event) {
        if (!event.isFrom(AuctionTraceSource.AUCTION) && !event.isFrom(TraceProtocol.MULTICAST)) {
            remember(world.nameOf(event.node()) + " (" + event.groupName("auction") + ") " + event.sentence());
        }
    }

    private void remember(String event) {
        events.add(world.nowMs() + " ms: " + event);
        if (events.size() > EVENTS_SHOWN) {
            events.remove();
        }
    }

    private <T> T answer(CompletableFuture<T> future) {
        assertThat(world.runUntil(future::isDone, SETUP_MS)).as("answered").isTrue();
        return future.join();
    }
}
