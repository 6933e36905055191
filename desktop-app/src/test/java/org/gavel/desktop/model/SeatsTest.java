package org.gavel.desktop.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.model.election.ElectionSource;
import org.gavel.desktop.model.replay.Recorder;
import org.gavel.desktop.model.replay.ReplayFeed;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks every tick of simulated elections, restarts and power cuts, and their replays, for the order of the seats. */
@Tag("release")
class SeatsTest {
    private static final int JUMPS = 12;

    @TempDir
    private Path folder;

    private final Recorder recorder = new Recorder();
    private WatchedWorld watched;
    private World world;
    private List<Uid> seats;
    private boolean reordered;

    static LongStream manySeeds() {
        return LongStream.rangeClosed(2, 25);
    }

    @Test
    void shouldFollowTheRing() throws IOException {
        play(1);
    }

    @ParameterizedTest
    @MethodSource("manySeeds")
    void shouldFollowTheRingWithManySeeds(long seed) throws IOException {
        play(seed);
    }

    private void play(long seed) throws IOException {
        Random random = new Random(seed);
        watched = new WatchedWorld(seed);
        world = watched.world();
        int count = 6 + random.nextInt(4);
        for (int i = 0; i < count; i++) {
            world.startNode(new Uid(random.nextLong()));
        }
        watched.run(8_000, recorder::record);
        long settledMs = watched.view().nowMs();
        seats = order(watched.view());
        assertThat(seats).hasSize(count);
        assertThat(followsTheSuccessors(watched.view())).as("the first seating").isTrue();

        world.newClient("sela").start("lamp", 3_600_000);
        run(3_000);
        crashAndRestart(world.active("lamp-1"), random);
        crashAndRestart(world.manager(), random);
        crashAndRestart(world.nodes().get(random.nextInt(count)), random);
        cutPower(random);
        assertThat(watched.view().alive()).isEqualTo(count);
        assertThat(watched.view().elections().all()).hasSizeGreaterThanOrEqualTo(4);
        assertThat(reordered).as("the restarts changed the seats").isTrue();

        Path file = folder.resolve("recording.jsonl");
        recorder.write(file, "lab");
        replay(ReplayFeed.open(file, AppClock.SYSTEM), settledMs, random);
    }

    private void crashAndRestart(SimulatedNode node, Random random) {
        node.kill();
        run(1_000 + random.nextInt(9_000));
        world.restart(node, random.nextBoolean(), true);
        run(12_000);
        assertThat(followsTheSuccessors(watched.view())).as("after a restart").isTrue();
        WatchedWorld late = new WatchedWorld(world, "late-machine");
        watched.run(3_000, recorder::record);
        assertThat(order(late.tick().view())).as("in an app that opens now").isEqualTo(order(watched.view()));
    }

    private void cutPower(Random random) {
        List<SimulatedNode> nodes = new ArrayList<>(world.nodes());
        nodes.forEach(SimulatedNode::powerOff);
        run(8_000);
        Collections.shuffle(nodes, random);
        for (SimulatedNode node : nodes) {
            world.restart(node, true, true);
            run(random.nextInt(600));
        }
        run(15_000);
        assertThat(followsTheSuccessors(watched.view())).as("after a power cut").isTrue();
    }

    private void run(long ms) {
        watched.run(ms, tick -> {
            recorder.record(tick);
            assertThat(order(tick.view())).containsExactlyInAnyOrderElementsOf(seats);
            reordered |= !order(tick.view()).equals(seats);
        });
    }

    /** Jumps back and forth between the first ring and the last one. */
    private void replay(ReplayFeed replay, long settledMs, Random random) {
        ClusterModel model = new ClusterModel(ElectionSource.recorded(replay.elections()), replay.seats());
        replay.play(false);
        long atMs = replay.endMs();
        for (int jump = 0; jump < JUMPS; jump++) {
            replay.seek(atMs);
            assertThat(followsTheSuccessors(model.absorb(replay.take())))
                    .as("the replay")
                    .isTrue();
            atMs = random.nextBoolean() ? settledMs : replay.endMs();
        }
    }

    private static List<Uid> order(ClusterView view) {
        return view.nodes().stream().map(NodeView::uid).toList();
    }

    private static boolean followsTheSuccessors(ClusterView view) {
        List<String> next =
                new ArrayList<>(order(view).stream().map(Uid::toString).toList());
        Collections.rotate(next, -1);
        return view.nodes().stream()
                .map(node -> node.status().successor())
                .toList()
                .equals(next);
    }
}
