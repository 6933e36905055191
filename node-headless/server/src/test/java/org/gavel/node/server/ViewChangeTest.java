package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.membership.Membership;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Tests that a manager proposes no view whose quorum would need machines that are gone (protocol.md section 8). */
class ViewChangeTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).lasting();

    /**
     * The crash is noticed at once and the silent machines only later. A view without the crashed node would have six
     * members, of which three never return.
     */
    @Test
    void shouldKeepARestartingMemberWhileTheOthersAreTooFew() {
        cluster.start(7).settle();
        cluster.run(5_000);
        List<Running> others =
                cluster.nodes.stream().filter(n -> n != cluster.inm()).toList();
        Running restarting = others.get(3);
        others.subList(0, 3).forEach(n -> n.host.powerOff());
        restarting.host.crash();
        cluster.run(20_000);

        cluster.restartWithDisk(restarting);

        cluster.settle();
        assertThat(cluster.state().view().size()).isEqualTo(4);
    }

    /** A view of two needs both members, so the manager would be left without a quorum. */
    @Test
    void shouldNotAdmitAJoiningNodeThatHasLostPower() {
        cluster.start(1).settle();
        Running manager = cluster.inm();
        Running joining = cluster.startNode(0x11);
        cluster.run(50);
        assertThat(joining.node.membership().phase()).isEqualTo(Membership.Phase.JOINING);
        joining.host.powerOff();

        cluster.run(3_000);

        assertThat(manager.node.membership().phase()).isEqualTo(Membership.Phase.MEMBER);
        assertThat(cluster.state().view().size()).isEqualTo(1);
    }
}
