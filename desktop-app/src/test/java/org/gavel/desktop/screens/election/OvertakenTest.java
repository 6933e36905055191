package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the steps and the result of an election give way to what has happened since. */
@Tag("release")
class OvertakenTest {
    private static final String LAMP = "lamp-1";

    private final WatchedWorld watched = new WatchedWorld(1);
    private final World world = watched.world();
    private final StoryPlayer player = new StoryPlayer(world::nowMs);
    private ClusterView shown;

    @BeforeEach
    void startAnAuction() {
        world.startNodes(7);
        watched.run(6_000, tick -> {});
        world.newClient("sela").start("lamp", 3_600_000);
        run(30_000);
    }

    private void run(long ms) {
        watched.run(ms, tick -> shown = player.presentLive(tick.view()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldEndAReplayWhenACableIsPulled(boolean fromTheApp) {
        world.active(LAMP).kill();
        run(2_500);
        player.play(false);
        assertThat(player.isPresenting()).isTrue();

        SimulatedNode victim = world.followers(LAMP).get(0);
        if (fromTheApp) {
            victim.inject(InjectedFault.of(InjectedFault.Kind.ISOLATE, 60_000));
        } else {
            victim.isolate(60_000);
        }
        run(fromTheApp ? 200 : 4_500);

        assertThat(player.isPresenting()).isFalse();
        assertThat(shown.responding()).isEqualTo(5);
    }

    @Test
    void shouldPlayOnIfAFollowerFellSilentTogetherWithTheLeader() {
        world.followers(LAMP).get(0).powerOff();
        world.active(LAMP).kill();
        run(6_000);

        assertThat(player.isPresenting()).isTrue();
    }

    @Test
    void shouldNotShowAnElectionThatCannotStart() {
        world.followers(LAMP).subList(0, 2).forEach(SimulatedNode::kill);
        world.active(LAMP).kill();
        run(2_000);

        assertThat(shown.accounts().inFocus(LAMP).state()).isEqualTo(GroupState.PAUSED);
        assertThat(player.current()).isEmpty();
    }

    @Test
    void shouldCloseTheResultWhenTheSilentManagerLeadsAgain() {
        SimulatedNode manager = world.manager();
        List<Uid> others = world.nodes().stream()
                .filter(node -> node != manager)
                .map(SimulatedNode::uid)
                .toList();
        manager.inject(
                FaultPlans.oneWay(List.of(manager.uid()), others, 600_000).get(manager.uid()));
        run(40_000);
        assertThat(player.outcome().orElseThrow().script().former()).isEqualTo(manager.uid());

        manager.inject(InjectedFault.HEAL);
        run(15_000);

        assertThat(world.manager()).isSameAs(manager);
        assertThat(player.outcome().map(outcome -> outcome.script().cause()))
                .isNotEqualTo(Optional.of(ElectionAccount.Cause.SILENT));
    }
}
