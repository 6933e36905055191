package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.node.verification.simulation.check.Invariants;
import org.gavel.protocol.context.StoredDoubt;
import org.gavel.protocol.wire.Trust;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Starts the nodes of a lab on data that may be outdated. */
class DoubtfulNodesTest {
    private static final long SETTLE_MS = 30_000;

    private final World world = new World(1, WorldSettings.DEFAULTS.withLasting(true));

    @BeforeEach
    void startAndStop() {
        new Invariants(world).disturbed(true);
        world.clientTimeoutMs(SETTLE_MS);
        world.startNodes(3);
        assertThat(world.runUntil(world::isSettled, SETTLE_MS)).isTrue();
        world.run(3_000);
        world.nodes().forEach(SimulatedNode::powerOff);
    }

    private void start(int number, Trust trust) {
        SimulatedNode ended = world.nodes().get(number);
        if (trust != Trust.TRUSTED) {
            StoredDoubt.raise(ended.host().diskContents(), trust == Trust.CONFIRMED, () -> {});
        }
        world.restart(ended, true, true);
    }

    private boolean electsManager() {
        return world.runUntil(() -> world.manager() != null, SETTLE_MS);
    }

    private void assertAllTrusted() {
        assertThat(world.runUntil(
                        () -> world.livingNodes().stream()
                                .allMatch(node -> new StoredDoubt(node.host().diskContents()).trust() == Trust.TRUSTED),
                        SETTLE_MS))
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"CONFIRMED", "DOUBTFUL"})
    void shouldNotMakeAMajorityWithADoubtfulNode(Trust trust) {
        start(0, trust);
        start(1, Trust.TRUSTED);
        assertThat(electsManager()).isFalse();

        start(2, Trust.TRUSTED);

        assertThat(electsManager()).isTrue();
        assertAllTrusted();
    }

    @Test
    void shouldKeepTheDoubtThroughARestart() {
        start(0, Trust.CONFIRMED);
        world.run(SETTLE_MS);
        world.nodes().get(0).powerOff();

        start(0, Trust.TRUSTED);
        start(1, Trust.TRUSTED);

        assertThat(electsManager()).isFalse();
    }

    @Test
    void shouldResumeADoubtfulMajorityOnlyOnceItIsConfirmed() {
        start(0, Trust.DOUBTFUL);
        start(1, Trust.CONFIRMED);
        start(2, Trust.TRUSTED);
        assertThat(electsManager()).isFalse();

        world.nodes().get(0).kill();
        start(0, Trust.CONFIRMED);

        assertThat(electsManager()).isTrue();
        assertAllTrusted();
    }

    @Test
    void shouldResumeOnceTheAbsentNodeIsForgotten() {
        start(0, Trust.CONFIRMED);
        start(1, Trust.CONFIRMED);
        assertThat(electsManager()).isFalse();

        world.newClient("operator").client().forget(world.nodes().get(2).uid().toString());

        assertThat(electsManager()).isTrue();
        assertAllTrusted();
    }

    @Test
    void shouldRefillADoubtfulNodeThatFindsALeader() {
        start(1, Trust.TRUSTED);
        start(2, Trust.TRUSTED);
        assertThat(electsManager()).isTrue();

        start(0, Trust.DOUBTFUL);

        assertAllTrusted();
        assertThat(world.runUntil(world::isSettled, SETTLE_MS)).isTrue();
    }
}
