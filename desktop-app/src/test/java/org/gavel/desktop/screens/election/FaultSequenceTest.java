package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.faults.Split;
import org.gavel.desktop.screens.auctions.BidPanelChecks;
import org.gavel.desktop.shell.Pump;
import org.gavel.desktop.shell.bars.Header;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.desktop.ui.RoleMark;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays random sequences of kills, restarts, partitions and power cuts, many of them while an election is played, and
 * compares every frame, every result card and {@code explain} with what the simulated nodes really did. A second kind
 * of sequence has the faults of a lab of three machines, and also checks the bid panel.
 */
@Tag("release")
class FaultSequenceTest {
    private static final String AUCTION = "lamp-1";
    private static final int FAULTS = 5;
    private static final int LAB_FAULTS = 4;
    private static final int LAB_NODES = 12;

    private final List<String> history = new ArrayList<>();
    private long clockMs;
    private final StoryPlayer player = new StoryPlayer(() -> clockMs);
    private WatchedWorld watched;
    private World world;
    private SimulationTruth truth;
    private FrameChecks frames;
    private ElectionChecks elections;
    private StatementChecks statements;
    private Set<Uid> cutOff = Set.of();
    /** This and the panel are null in a sequence without a lab. */
    private LabFaults lab;

    private BidPanelChecks panel;

    /** Each sequence of the sample, and 213, has exposed a different false picture. */
    static LongStream seeds() {
        return TestProfile.isFull()
                ? LongStream.concat(LongStream.range(0, 200), LongStream.of(213))
                : LongStream.of(5, 13, 16, 17, 22, 24, 37, 119, 178);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldShowOnlyWhatWasTrue(long seed) {
        Random random = new Random(seed * 7_919);
        start(seed, 5 + random.nextInt(3));
        for (int i = 0; i < FAULTS; i++) {
            fault(random);
            record(watched.view());
            run(random.nextInt(4) == 0 ? 200 + random.nextInt(1_500) : 3_000 + random.nextInt(9_000));
        }
        heal();
        restart();
        finish(12_000);
    }

    /** Seed 104 hides an election from the app, and in 123 the auctioneer also becomes the manager. */
    static LongStream labSeeds() {
        return TestProfile.isFull() ? LongStream.range(100, 140) : LongStream.of(104, 123);
    }

    @ParameterizedTest
    @MethodSource("labSeeds")
    void shouldShowOnlyWhatWasTrueInALab(long seed) {
        Random random = new Random(seed * 7_919);
        startLab(seed, random);
        for (int i = 0; i < LAB_FAULTS; i++) {
            lab.next(random);
            record(watched.view());
            run(200 + random.nextInt(1_000));
            if (random.nextInt(3) == 0) {
                panel.bid();
            } else {
                panel.outbid();
            }
            run(random.nextInt(3) == 0 ? random.nextInt(3_000) : 6_000 + random.nextInt(12_000));
        }
        lab.heal();
        lab.restart();
        finish(14_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSayWhatIsUnknownWhileTheAppIsCutOff(boolean withItsNodes) {
        startLab(1, new Random(1));
        assertThat(panel.panel().status()).isEqualTo("You are winning.");

        lab.unplugTheApp(withItsNodes);
        panel.outbid();
        run(20_000);

        assertThat(panel.isOutbid()).isTrue();
        assertThat(panel.panel().status()).isEqualTo("Unknown: you may be outbid.");
        assertThat(watched.view().banners())
                .noneMatch(banner -> banner.sentence().contains("Your bid is safe"));

        assertThat(Header.manager(watched.view()).text()).isNotEqualTo("No manager");

        lab.heal();
        for (long ms = 0; ms < 8_000; ms += Pump.PERIOD_MS) {
            assertThat(watched.view().nodes())
                    .as("the nodes %d ms after the app's return", ms)
                    .noneMatch(node -> RoleMark.Kind.of(node, watched.view()) == RoleMark.Kind.CRASHED);
            run(Pump.PERIOD_MS);
        }
        assertThat(watched.view().isCutOff()).isFalse();

        assertThat(panel.panel().status()).startsWith("Outbid. noa bid");
    }

    /** The manager answers the other nodes, so that nobody replaces it, but nothing of it reaches the app. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldTakeTheClockFromTheAuctioneerWhileTheManagerIsStalled(long seed) {
        startLab(seed, new Random(seed), LAB_NODES);
        SimulatedNode manager = world.manager();
        lab.hideFromTheApp(manager);
        long leftMs = panel.panel().clock().leftMs();

        world.active(AUCTION).powerOff();
        record(watched.view());
        run(40_000);

        assertThat(world.manager()).isSameAs(manager);
        assertThat(panel.panel().clock().stopped()).isFalse();
        assertThat(leftMs - panel.panel().clock().leftMs()).isBetween(25_000L, 40_000L);
        assertThat(Header.manager(watched.view()).note()).isEqualTo("(not responding)");
    }

    @Test
    void shouldNotStopTheClockOfAnAuctioneerThatOnlyTheAppDoesNotHear() {
        startLab(1, new Random(1), LAB_NODES);

        lab.hideFromTheApp(world.active(AUCTION));
        run(30_000);

        assertThat(panel.panel().clock().stopped()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCountTheSidesOfAPartitionAndGiveItsDirection(boolean oneWay) {
        startLab(1, new Random(1), LAB_NODES);
        lab.cutOff(world.manager().machine(), oneWay);
        record(watched.view());

        for (int second = 0; second < 30; second++) {
            run(1_000);
            assertThat(split().sides()).extracting(side -> side.nodes().size()).containsExactly(8, 4);
        }

        assertThat(split().unheard())
                .isEqualTo(Optional.of(split().sides().get(1)).filter(side -> oneWay));
        assertThat(split().headline())
                .contains(oneWay ? " cannot send to " : " is cut off from ")
                .endsWith("The auction continues on the larger side.");
        assertThat(split().sides())
                .extracting(side -> side.ability(watched.view().accounts().ring()))
                .containsExactly(
                        "8 of the ring's 8 votes: starts auctions", "0 of the ring's 8 votes: starts no auctions");
    }

    private Split split() {
        return Split.of(watched.view(), Partition.NONE).orElseThrow();
    }

    private void finish(long ms) {
        record(watched.view());
        run(ms);
        while (player.isPresenting()) {
            show(watched.view());
        }
        new ExplainChecks(truth, world, this::fail).check();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPlayTheElectionWhenAPartitionReplacesTheAuctioneer(boolean withManager) {
        start(1, 7);
        SimulatedNode former = world.active(AUCTION);
        partition(withManager ? List.of(former, world.manager()) : List.of(former));
        List<ElectionScript> crowned = new ArrayList<>();
        for (int second = 0; second < 50 && !isAuctionsResultShown(); second++) {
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

    private boolean isAuctionsResultShown() {
        return !player.isPresenting()
                && player.outcome().filter(shown -> !shown.script().isOfRing()).isPresent();
    }

    private void watch(WatchedWorld next) {
        watched = next;
        world = watched.world();
        truth = new SimulationTruth(world);
        frames = new FrameChecks(truth, player, this::fail);
        elections = new ElectionChecks(truth, player, this::fail);
        statements = new StatementChecks(truth, player, this::fail);
    }

    private void start(long seed, int nodes) {
        watch(new WatchedWorld(seed));
        world.startNodes(nodes);
        startAuction();
    }

    private void startLab(long seed, Random random) {
        startLab(seed, random, 6 + random.nextInt(2));
    }

    private void startLab(long seed, Random random, int nodes) {
        watch(new WatchedWorld(seed, LabFaults.OF_THE_APP));
        for (int i = 0; i < nodes; i++) {
            world.startNode(new Uid(random.nextLong() | 1), LabFaults.MACHINES.get(i % LabFaults.MACHINES.size()));
        }
        SimulatedClient rival = world.newClient("noa");
        world.clientTimeoutMs(15_000);
        SimulatedClient user = world.newClientOn("mika", LabFaults.OF_THE_APP);
        lab = new LabFaults(watched, user.host(), rival.host(), this::note);
        panel = new BidPanelChecks(AUCTION, user, rival, this::fail);
        watched.pollMarket(user.client());
        startAuction();
        panel.bid();
        run(1_000);
    }

    private void startAuction() {
        watched.run(6_000, tick -> record(tick.view()));
        world.newClient("sela").start("lamp", 3_600_000);
        watched.run(5_000, tick -> record(tick.view()));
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

    private void record(ClusterView view) {
        truth.record(view.nowMs(), lab == null ? NetworkFault.partition(cutOff) : lab.fault());
    }

    private void run(long ms) {
        watched.run(ms, tick -> {
            record(tick.view());
            show(tick.view());
            if (lab != null) {
                SimulationTruth.Instant now = truth.at(tick.view().nowMs());
                panel.check(tick.view(), now.takesBids(), now.fault().equals(NetworkFault.NONE) && dead().isEmpty());
            }
        });
    }

    private void show(ClusterView live) {
        clockMs += Pump.PERIOD_MS;
        ClusterView shown = player.present(live);
        frames.check(shown);
        elections.check(shown, live);
        statements.check(shown, live);
    }

    private void fail(String complaint) {
        throw new AssertionError(complaint + " at " + clockMs + " ms, in step "
                + player.current().map(shown -> shown.step().caption().headline()) + ", after " + history);
    }
}
