package org.gavel.node.verification.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.link.Links;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Deletes the replica of a node that has slept through the auction's end, and so has no result in memory. */
class StoredDataCheckTest {
    private final World world = new World(TestSeed.or(1), WorldSettings.DEFAULTS.withLasting(true));
    private SimulatedNode sleeper;

    @BeforeEach
    void sleepThroughTheEnd() {
        new StoredDataCheck(world, () -> {});
        assertThat(world.startNodes(6).runUntil(world::isSettled, 60_000)).isTrue();
        world.newClient("sela").start("lamp", 20_000);
        world.run(10_000);
        sleeper = world.followers("lamp-1").get(0);
        sleeper.pause(600_000);
        world.run(30_000);
        world.manager().host().execute(world.manager().inside().ringGroup()::compact);
        world.run(1_000);
        sleeper.host().store().drop(sleeper.inside().auctionNumber(), () -> {});
    }

    @Test
    void shouldReportTheDeletionIfTheNodeLacksTheResult() {
        assertThatThrownBy(() -> world.run(2_000)).hasMessageContaining("has deleted entry");
    }

    @Test
    void shouldFindTheResultInAStoredSnapshot() {
        Store.Recovered ring =
                world.manager().host().store().recover(Links.RING_GROUP).orElseThrow();
        sleeper.host().store().storeSnapshot(Links.RING_GROUP, ring.snapshotIndex(), ring.snapshot(), () -> {});

        assertThatCode(() -> world.run(2_000)).doesNotThrowAnyException();
    }
}
