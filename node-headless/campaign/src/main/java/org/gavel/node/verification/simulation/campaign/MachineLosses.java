package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.node.verification.simulation.check.SpreadCheck;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.host.simulation.SimulatedHost;

/**
 * Takes a whole machine away without any sign to the others, and brings it back. It is unplugged, sleeps or loses
 * power. Only one machine is away at a time.
 *
 * <p>If a plan has no other faults, nothing else can excuse a pause. The machine then stays away until the ring and
 * every spread auction have committed without it, and the next loss waits until the auctions are spread again.
 */
final class MachineLosses {
    /** The coverage counter of bids that were committed while a machine was away. */
    static final String BIDS_ANSWERED = "bids answered without a machine";
    /** The coverage counter of returns after which a running auction was spread. */
    static final String SPREAD_RESTORED = "spread restored after a machine's return";

    /** This allows for the idle detection of a manager and then of an auctioneer. */
    private static final long CONTINUE_MS = 20_000;

    private static final long AWAY_MS_MAX = 15_000;
    private static final long POLL_MS = 100;
    /** Problems are listed under the ID of their auction, or under this key. */
    private static final String RING = "";

    private enum Way {
        UNPLUGGED,
        ASLEEP,
        POWERED_OFF
    }

    private final World world;
    private final Tolerance tolerance;
    private final Coverage coverage;
    private final SpreadCheck spread;
    private final long quietFromMs;
    /** The client that bids when a machine is lost, or null if the plan has other faults too. */
    private final SimulatedClient bidder;

    private boolean underWay;

    MachineLosses(World world, RunSpec spec, Plan plan, Tolerance tolerance, Coverage coverage) {
        this.world = world;
        this.tolerance = tolerance;
        this.coverage = coverage;
        spread = new SpreadCheck(world);
        quietFromMs = spec.quietFromMs();
        bidder = plan.losesOnlyMachines() && spec.mode() != Mode.LIVENESS
                ? world.newClient("bidder-without-a-machine")
                : null;
    }

    /** Returns false if no machine can be lost at the moment. */
    boolean inject(SplittableRandom random) {
        List<SimulatedNode> living = world.livingNodes();
        if (underWay || living.isEmpty() || bidder != null && !world.isSettled()) {
            return false;
        }
        String machine = FaultDriver.pick(living, random).machine();
        List<SimulatedNode> lost =
                living.stream().filter(node -> node.machine().equals(machine)).toList();
        long backAtMs = Math.min(quietFromMs, world.nowMs() + 1 + random.nextLong(AWAY_MS_MAX));
        underWay = true;
        Supplier<Map<String, String>> stalls = bidder == null ? Map::of : watchProgress(lost);
        Runnable bringBack = takeAway(lost, backAtMs, random);
        await(
                stalls,
                CONTINUE_MS,
                quietFromMs,
                "without " + machine,
                () -> world.at(backAtMs, () -> {
                    bringBack.run();
                    awaitSpread(machine);
                }));
        return true;
    }

    /** Returns the action that brings the machine back. */
    private Runnable takeAway(List<SimulatedNode> lost, long backAtMs, SplittableRandom random) {
        List<SimulatedHost> inside = lost.stream().map(SimulatedNode::host).toList();
        List<SimulatedHost> outside = new ArrayList<>(world.network().hosts());
        outside.removeAll(inside);
        world.partition(inside, outside);
        Way way = FaultDriver.pick(List.of(Way.values()), random);
        List<SimulatedNode> off = new ArrayList<>();
        for (SimulatedNode node : lost) {
            if (way == Way.ASLEEP) {
                node.pause(backAtMs - world.nowMs());
            } else if (way == Way.POWERED_OFF && node.self().process().isLasting()) {
                tolerance.awaits(node);
                node.powerOff();
                off.add(node);
            }
        }
        return () -> {
            inside.forEach(one -> outside.forEach(other -> {
                world.network().mend(one, other);
                world.network().mend(other, one);
            }));
            off.stream()
                    .filter(world.nodes()::contains)
                    .forEach(node -> world.restart(node, random.nextBoolean(), true));
        };
    }

    /** Bids in every spread auction, and returns a view of what has not yet committed without the lost nodes. */
    private Supplier<Map<String, String>> watchProgress(List<SimulatedNode> lost) {
        Map<String, String> unanswered = new LinkedHashMap<>();
        for (AuctionGroup auctioneer : spread.spreadAuctioneers()) {
            String auctionId = auctioneer.auctionId();
            boolean sale = auctioneer.machine().state().isSale();
            unanswered.put(auctionId, auctionId + " has not answered a bid");
            bidder.host().execute(() -> command(auctionId, sale).whenComplete((result, failure) -> {
                unanswered.remove(auctionId); // A call has no timeout here, so it fails only if the auction is over.
                coverage.count(BIDS_ANSWERED, failure == null ? 1 : 0);
            }));
        }
        boolean ringHasQuorum = 2 * lost.size() < world.livingNodes().size();
        return () -> {
            Map<String, String> stalls = new LinkedHashMap<>(ringHasQuorum ? unanswered : Map.of());
            if (ringHasQuorum && !hasRingEvicted(lost)) {
                stalls.put(RING, "the ring has not committed a view");
            }
            return stalls;
        };
    }

    /** A bid that will be rejected is answered only after its commit too, and leaves the price alone. */
    private CompletableFuture<?> command(String auctionId, boolean sale) {
        return sale ? bidder.say(auctionId, SaleWord.bid("1", 1, 0)) : bidder.bid(auctionId, 1);
    }

    /** The first eviction proves that the ring has a quorum. The other nodes may be detected later. */
    private boolean hasRingEvicted(List<SimulatedNode> lost) {
        return world.livingNodes().stream()
                .filter(node -> node.inside().isManager() && !lost.contains(node))
                .anyMatch(manager ->
                        lost.stream().anyMatch(node -> !manager.inside().view().contains(node.uid())));
    }

    private void awaitSpread(String machine) {
        if (bidder == null) {
            underWay = false;
            return;
        }
        Supplier<Map<String, String>> problems = () -> {
            Map<String, String> found = spread.problemsByAuction();
            if (!world.isSettled()) {
                found.put(RING, "the nodes do not agree on one view");
            }
            return found;
        };
        await(problems, RunSpec.HEALING_MS, Long.MAX_VALUE, "after the return of " + machine, () -> {
            coverage.count(SPREAD_RESTORED, spread.spreadAuctioneers().isEmpty() ? 0 : 1);
            underWay = false;
        });
    }

    /**
     * Runs {@code then} once there are no problems, or at {@code giveUpAtMs}. Problems that last are a violation. An
     * auction's time counts from its first problem, because another may have to free a node first. The whole wait takes
     * at most twice the limit.
     */
    private void await(
            Supplier<Map<String, String>> problems, long limitMs, long giveUpAtMs, String when, Runnable then) {
        long firstDeadlineMs = world.nowMs() + limitMs;
        Map<String, Long> deadlinesMs = new HashMap<>(Map.of(RING, firstDeadlineMs));
        world.in(POLL_MS, new Runnable() {
            @Override
            public void run() {
                Map<String, String> found = problems.get();
                found.keySet()
                        .forEach(group -> deadlinesMs.putIfAbsent(
                                group, Math.min(world.nowMs() - POLL_MS, firstDeadlineMs) + limitMs));
                if (found.isEmpty() || world.nowMs() + POLL_MS > giveUpAtMs) {
                    then.run();
                } else if (found.keySet().stream().anyMatch(group -> world.nowMs() >= deadlinesMs.get(group))) {
                    throw new Violation(
                            InvariantNames.SURVIVES_A_MACHINE,
                            (world.nowMs() - firstDeadlineMs + limitMs) / 1_000 + " s " + when + ": "
                                    + String.join("; ", found.values()));
                } else {
                    world.in(POLL_MS, this);
                }
            }
        });
    }
}
