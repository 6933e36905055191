package org.gavel.desktop.screens.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that an auction's tokens travel clockwise around the ring that the app draws. Three machines run several nodes
 * each, datagrams are lost, and nodes return. {@code -Dgavel.firstSeed} and {@code -Dgavel.seeds} choose the runs.
 */
class OneRingTest {
    private static final int FAILOVERS = 3;
    private static final long TIMEOUT_MS = 90_000;

    private final List<TraceEvent> hops = new ArrayList<>();
    private WatchedWorld watched;
    private World world;
    private Random random;
    private String auction;

    static LongStream seeds() {
        long first = Long.getLong("gavel.firstSeed", 1);
        return LongStream.range(first, first + Long.getLong("gavel.seeds", TestProfile.size(2, 8)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldSendTokensAlongTheDrawnRing(long seed) {
        random = new Random(seed);
        watched = new WatchedWorld(seed);
        world = watched.world();
        for (int i = 6 + random.nextInt(4); i > 0; i--) {
            world.startNode(new Uid(random.nextLong() | 1), "host-" + i % 3);
            run(random.nextInt(500));
        }
        await("a ring", world::isSettled);
        run(3_000);
        world.faults(Faults.NONE.withLoss(random.nextInt(3) * 5));

        checkElection(seed, () -> {
            CompletableFuture<StartResult> started = world.newClient("Seller").start("lamp", 3_600_000);
            await("the auction", started::isDone);
            auction = started.join().auctionId();
        });
        for (int i = 0; i < FAILOVERS; i++) {
            awaitWholeGroup();
            SimulatedNode follower = world.followers(auction).get(random.nextInt(3));
            follower.kill();
            bringBack(follower);

            SimulatedNode auctioneer = world.active(auction);
            checkElection(seed, () -> {
                auctioneer.kill();
                await("a successor", () -> world.active(auction) != null);
            });
            bringBack(auctioneer);
        }
    }

    private void bringBack(SimulatedNode node) {
        run(random.nextInt(8_000));
        world.restart(node, random.nextBoolean(), random.nextInt(4) > 0);
        run(1_000);
        awaitWholeGroup();
    }

    private void awaitWholeGroup() {
        BooleanSupplier isWhole = () -> world.isSettled()
                && world.active(auction) != null
                && world.followers(auction).size() == 3;
        await("a whole group", isWhole);
        run(3_000); // The app's statuses are up to one heartbeat old.
        await("a whole group", isWhole);
    }

    /** A node may pass over another that takes part only after it has sent to that one in vain. */
    private void checkElection(long seed, Runnable election) {
        List<Uid> drawn = watched.view().nodes().stream().map(NodeView::uid).toList();
        hops.clear();
        election.run();
        assertThat(hops).isNotEmpty();

        Set<List<Uid>> tried = new HashSet<>();
        for (TraceEvent hop : hops) {
            int from = drawn.indexOf(hop.node());
            for (int step = 1; step < Math.floorMod(drawn.indexOf(hop.peer()) - from, drawn.size()); step++) {
                Uid passed = drawn.get((from + step) % drawn.size());
                // A replacement may join in time to pass the announcement on, so only tokens show who takes part.
                boolean takesPart = hops.stream()
                        .anyMatch(other -> other.is(TraceKind.TOKEN_SENT)
                                && other.node().equals(passed)
                                && other.epoch() == hop.epoch());
                assertThat(takesPart && !tried.contains(List.of(hop.node(), passed)))
                        .as("seed %d: %s %s, past %s in %s", seed, hop.node(), hop.sentence(), passed, drawn)
                        .isFalse();
            }
            tried.add(List.of(hop.node(), hop.peer()));
        }
    }

    private void await(String what, BooleanSupplier condition) {
        long deadlineMs = world.nowMs() + TIMEOUT_MS;
        while (!condition.getAsBoolean()) {
            assertThat(world.nowMs()).as("the wait for " + what).isLessThan(deadlineMs);
            run(250);
        }
    }

    private void run(long ms) {
        world.run(ms);
        watched.tick().events().stream()
                .filter(event -> event.is(TraceKind.TOKEN_SENT) || event.is(TraceKind.ELECTED_SENT))
                .filter(event -> event.group() != Links.RING_GROUP && event.group() != Links.NODE_GROUP)
                .forEach(hops::add);
    }
}
