package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.shell.Pump;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.GroupMember;
import org.gavel.protocol.monitor.NodePresence;
import org.gavel.protocol.wire.InjectedFault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Freezes the manager of a healthy network, which returns while its successor's election is still being replayed. */
@Tag("ci")
class PausedManagerTest {
    private long clockMs;
    private int replayedFrames;
    private final StoryPlayer player = new StoryPlayer(() -> clockMs);

    static LongStream seeds() {
        long first = Long.getLong("gavel.firstSeed", 1);
        return LongStream.range(first, first + Long.getLong("gavel.seeds", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldShowAQuorumAndNoPartitionInEveryFrame(long seed) {
        WatchedWorld watched = new WatchedWorld(seed);
        World world = watched.world();
        world.startNodes(8);
        world.network().faults(world.network().faults().withDelayNs(20_000_000, 40_000_000));
        watched.run(8_000 + seed * 137 % 1_000, tick -> player.observe(tick.view()));

        world.manager().inject(InjectedFault.of(InjectedFault.Kind.PAUSE, 8_000));

        watched.run(35_000, tick -> {
            clockMs += Pump.PERIOD_MS;
            check(tick.view(), "the present");
            check(player.presentLive(tick.view()), "the ring");
            replayedFrames += player.shownMs().isPresent() ? 1 : 0;
        });
        assertThat(replayedFrames).isPositive();
    }

    private void check(ClusterView view, String region) {
        GroupAccount ring = view.accounts().ring();
        assertThat(ring.members())
                .as("%s after %d ms", region, clockMs)
                .extracting(GroupMember::presence)
                .doesNotContain(NodePresence.CUT_OFF);
        assertThat(ring.lacksQuorum()).as("%s after %d ms", region, clockMs).isFalse();
    }
}
