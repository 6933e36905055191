package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gavel.node.client.HouseCall;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestedAuctionTest {
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    /** Switches all nodes off, and on again once their clocks have moved on by this time. */
    private static void rest(World world, long ms) {
        List<SimulatedNode> nodes = List.copyOf(world.nodes());
        nodes.forEach(SimulatedNode::powerOff);
        nodes.forEach(node -> world.restart(node, true, true).host().jumpWallClock(ms));
    }

    private static <T> T answer(World world, CompletableFuture<T> call) {
        assertThat(world.runUntil(call::isDone, 60_000)).isTrue();
        return call.join();
    }

    private static HistoryPage history(World world, String auctionId) {
        return answer(
                world,
                new HouseCall.ReadHistory(HistoryQuery.of(auctionId, ""))
                        .sendWith(world.newClient("Ben").client()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 7 * 24})
    void shouldLearnFromTheAuctioneerSinceWhenItsAuctionHasRested(long hours) {
        World world = new World(1, WorldSettings.DEFAULTS.withLasting(true)).startNodes(5);
        assertThat(world.runUntil(world::isSettled, 60_000)).isTrue();
        SimulatedClient seller = world.newClient("Sam");
        String id = answer(world, seller.start("lamp", HOUR_MS)).auctionId();
        world.run(5_000);
        long startedMs = world.active(id).host().wallClockMs();
        assertThat(history(world, id).restedSinceMs()).isEmpty();

        rest(world, hours * HOUR_MS);
        assertThat(world.runUntil(() -> world.isSettled() && world.active(id) != null, 60_000))
                .isTrue();
        world.run(10_000);

        HistoryPage untouched = history(world, id);
        assertThat(answer(world, world.newClient("Ada").bid(id, 50_00)).accepted())
                .isTrue();
        assertThat(history(world, id).restedSinceMs()).isEqualTo(untouched.restedSinceMs());
        assertThat(untouched.status()).isEqualTo(HistoryPage.Status.RUNNING);
        if (hours == 1) {
            assertThat(untouched.restedSinceMs()).isEmpty();
        } else {
            assertThat(untouched.restedSinceMs().orElseThrow()).isBetween(startedMs - 10_000, startedMs);
        }
    }
}
