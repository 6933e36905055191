package org.gavel.desktop.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.Remedy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that keep their logs in memory cannot be brought back. */
@Tag("ci")
class AccountsWithoutDisksTest {
    private final WatchedWorld watched = new WatchedWorld(1, "pc", WorldSettings.DEFAULTS);
    private final World world = watched.world().startNodes(7);

    private Accounts later() {
        watched.run(8_000, tick -> {});
        return watched.view().accounts();
    }

    @Test
    void shouldNotAdviseARestartThatBringsNoLogBack() {
        later();
        world.newClient("sela").start("lamp", 600_000);
        later();
        world.followers("lamp-1").forEach(SimulatedNode::kill);

        assertThat(later().auction("lamp-1").orElseThrow().remedy()).isEqualTo(Remedy.GIVE_UP);
    }

    @Test
    void shouldPreferANewRingToADeadOneWithAHigherEpoch() {
        later();
        world.manager().kill();
        later();
        world.livingNodes().forEach(SimulatedNode::kill);
        world.startNodes(3);

        GroupAccount ring = later().ring();
        assertThat(ring.state()).isEqualTo(GroupState.SERVING);
        assertThat(ring.voters()).hasSize(3);
    }
}
