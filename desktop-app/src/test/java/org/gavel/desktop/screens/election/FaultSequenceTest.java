package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.shell.Pump;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays random sequences of kills, restarts, partitions and power cuts, many of them while an election is played, and
 * compares every frame and every result card with what the simulated nodes really did.
 */
@Tag("full")
class FaultSequenceTest {
    private static final String AUCTION = "lamp-1";
    private static final int FAULTS = 5;

    private final List<String> history = new ArrayList<>();
    private long clockMs;
    private final ElectionPlayer player = new ElectionPlayer(() -> clockMs);
    private WatchedWorld watched;
    private World world;
    private SimulationTruth truth;
    private FrameChecks frames;
    private ElectionChecks elections;
    private Set<Uid> cutOff = Set.of();

    /** The quick run plays sequences that each exposed a different false picture. */
    static LongStream seeds() {
        return Boolean.getBoolean("gavel.full")
                ? LongStream.range(0, 200)
                : LongStream.of(5, 16, 17, 22, 37, 69, 96, 99, 126, 179, 186, 188, 213);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldShowOnlyWhatWasTrue(long seed) {
        Random random = new Random(seed * 7_919);
        start(seed, 5 + random.nextInt(3));
        for (int i = 0; i < FAULTS; i++) {
            fault(random);
            truth.record(watched.view().nowMs(), cutOff);
            run(random.nextInt(4) == 0 ? 200 + random.nextInt(1_500) : 3_000 + random.nextInt(9_000));
        }
        heal();
        restart();
        run(12_000);
        while (player.isPresenting()) {
            show(watched.view());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPlayTheElectionWhenAPartitionReplacesTheAuctioneer(boolean withManager) {
        start(1, 7);
        SimulatedNode former = world.active(AUCTION);
        partition(withManager ? List.of(former, world.manager()) : List.of(former));
        List<ElectionScript> crowned = new ArrayList<>();
        for (int second = 0; second < 50; second++) {
            run(1_000);
            player.current()
                    .filter(shown -> shown.step().stage() == Stage.PROMISES
                            || shown.step().stage() == Stage.LEADER)
                    .ifPresent(shown -> crowned.add(shown.script()));
        }
        List<Uid> successors = world.livingNodes().stream()
                .filter(node -> node != former && Role.of(node.status().role()) == Role.ACTIVE)
                .map(SimulatedNode::uid)
                .toList();
        assertThat(crowned.stream()
                        .filter(script -> !script.isOfRing() && script.isFinished())
                        .map(ElectionScript::leader)
                        .distinct())
                .hasSize(1)
                .containsExactlyElementsOf(successors);
    }

    private void start(long seed, int nodes) {
        watched = new WatchedWorld(seed);
        world = watched.world();
        truth = new SimulationTruth(world);
        frames = new FrameChecks(truth, player, this::fail);
        elections = new ElectionChecks(truth, player, this::fail);
        world.startNodes(nodes);
        watched.run(6_000, this::record);
        world.newClient("sela").start("lamp", 3_600_000);
        watched.run(5_000, this::record);
    }

    private void fault(Random random) {
        List<SimulatedNode> living = new ArrayList<>(world.livingNodes());
        Collections.shuffle(living, random);
        boolean split = !cutOff.isEmpty();
        int choice = random.nextInt(10);
        if (split && choice < 5) {
            heal();
        } else if (2 * living.size() <= world.nodes().size() + 1 || choice < 3 && !dead().isEmpty()) {
            restart();
        } else if (choice == 9) {
            note("power cut");
            watched.cutPower();
        } else if (choice >= 7 && !split) {
            partition(living.subList(0, 1 + random.nextInt(living.size() / 2)));
        } else {
            boolean leader = random.nextInt(3) > 0;
            SimulatedNode victim = living.stream()
                    .filter(node -> !leader || Role.of(node.status().role()).leads())
                    .findFirst()
                    .orElse(living.get(0));
            note("kill " + victim.name());
            victim.kill();
        }
    }

    private List<SimulatedNode> dead() {
        return world.nodes().stream().filter(node -> !node.isAlive()).toList();
    }

    private void partition(List<SimulatedNode> side) {
        note("cut off " + SimulatedNode.names(side));
        cutOff = side.stream().map(SimulatedNode::uid).collect(Collectors.toSet());
        separate();
    }

    /** A restarted node stays on its side of a partition. */
    private void restart() {
        note("restart " + SimulatedNode.names(dead()));
        dead().forEach(watched::restart);
        separate();
    }

    private void separate() {
        Map<Boolean, List<SimulatedHost>> sides = world.nodes().stream()
                .collect(Collectors.partitioningBy(
                        node -> cutOff.contains(node.uid()),
                        Collectors.mapping(SimulatedNode::host, Collectors.toList())));
        world.partition(sides.get(true), sides.get(false));
    }

    private void heal() {
        note("heal");
        world.heal();
        cutOff = Set.of();
    }

    private void note(String fault) {
        history.add(clockMs + " ms: " + fault);
    }

    private void record(Tick tick) {
        truth.record(tick.view().nowMs(), cutOff);
        truth.record(tick.events());
    }

    private void run(long ms) {
        watched.run(ms, tick -> {
            record(tick);
            show(tick.view());
        });
    }

    private void show(ClusterView live) {
        clockMs += Pump.PERIOD_MS;
        ClusterView shown = player.present(live);
        frames.check(shown);
        elections.check(shown, live);
    }

    private void fail(String complaint) {
        throw new AssertionError(complaint + " at " + clockMs + " ms, in step "
                + player.current().map(shown -> shown.step().caption().headline()) + ", after " + history);
    }
}
