package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.auctions.BidPanelChecks;
import org.gavel.desktop.shell.Pump;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Bids and causes faults during replays, on a lossy network. In every frame, the ring either shows the present or is
 * marked as the past. {@code -Dgavel.firstSeed} and {@code -Dgavel.seeds} choose other seeds.
 */
@Tag("release")
class PastAndPresentTest {
    private static final String LAMP = "lamp-1";
    private static final int ROUNDS = 3;

    private long clockMs;
    private final StoryPlayer player = new StoryPlayer(() -> clockMs);
    private WatchedWorld watched;
    private World world;
    private SimulationTruth truth;
    private FrameChecks frames;
    private StatementChecks statements;
    private BidPanelChecks panel;
    private long bids;
    private long faults;
    private int replayedFrames;

    static LongStream seeds() {
        long first = Long.getLong("gavel.firstSeed", 1);
        return LongStream.range(first, first + Long.getLong("gavel.seeds", TestProfile.size(3, 300)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNeverMixThePastWithThePresent(long seed) {
        Random random = new Random(seed * 7_919);
        start(seed, random);

        // Somebody else's fault leaves a bidder's ring in the present.
        stop(world.active(LAMP), random);
        run(5_000);
        assertThat(replayedFrames).as("the frames of a bystander's replay").isZero();
        assertThat(player.outcome()).isPresent();

        for (int round = 0; round < ROUNDS; round++) {
            world.nodes().stream().filter(node -> !node.isAlive()).toList().forEach(watched::restart);
            run(1_000 + random.nextInt(2_000));
            SimulatedNode leader = random.nextBoolean() ? world.active(LAMP) : world.manager();
            if (leader != null) {
                act(() -> faults++);
                stop(leader, random);
            }
            run(1_500 + random.nextInt(3_000));
            if (random.nextBoolean()) {
                act(() -> bids++);
                panel.bid();
            } else {
                panel.outbid();
            }
        }
        run(1_000);
        assertThat(replayedFrames).as("the frames of the user's own replays").isPositive();
    }

    private void start(long seed, Random random) {
        watched = new WatchedWorld(seed);
        world = watched.world();
        truth = new SimulationTruth(world);
        frames = new FrameChecks(truth, player, PastAndPresentTest::fail);
        statements = new StatementChecks(truth, player, PastAndPresentTest::fail);
        world.startNodes(7);
        SimulatedClient user = world.newClient("mika");
        panel = new BidPanelChecks(LAMP, user, world.newClient("noa"), PastAndPresentTest::fail);
        watched.pollMarket(user.client());
        watched.run(4_000, tick -> record(tick.view()));
        world.newClient("sela").start("lamp", 3_600_000);
        watched.run(3_000, tick -> record(tick.view()));
        panel.bid();
        run(500);
        world.network().faults(world.network().faults().withLoss(random.nextInt(3)));
    }

    private static void stop(SimulatedNode node, Random random) {
        if (random.nextInt(4) == 0) {
            node.terminate();
        } else {
            node.kill();
        }
    }

    /** Counts one of the user's actions, after which the ring must be back in the present. */
    private void act(Runnable count) {
        count.run();
        player.follow(new UserActivity(bids, faults, true));
        assertThat(player.shownMs()).as("the replay after the user's action").isEmpty();
    }

    private void record(ClusterView view) {
        truth.record(view.nowMs(), NetworkFault.NONE);
    }

    private void run(long ms) {
        watched.run(ms, tick -> {
            clockMs += Pump.PERIOD_MS;
            ClusterView live = tick.view();
            record(live);
            player.follow(new UserActivity(bids, faults, true));
            ClusterView shown = player.presentLive(live);
            frames.check(shown);
            statements.check(shown, live);
            panel.check(live, truth.at(live.nowMs()).takesBids(), false);
            if (player.shownMs().isPresent()) {
                replayedFrames++;
                assertThat(player.shownMs().getAsLong())
                        .as("the time of the step")
                        .isLessThanOrEqualTo(live.nowMs());
            } else {
                assertThat(shown.nowMs())
                        .as("the time of a ring without the mark")
                        .isEqualTo(live.nowMs());
                assertThat(leaders(shown))
                        .as("the leaders on a ring without the mark")
                        .isEqualTo(leaders(live));
            }
        });
    }

    private static List<Uid> leaders(ClusterView view) {
        return view.accounts().all().map(account -> account.leader()).toList();
    }

    private static void fail(String complaint) {
        throw new AssertionError(complaint);
    }
}
