package org.gavel.desktop.screens.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.protocol.explain.HigherIds;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

/** On three machines the auctioneer may have to be an acceptor, which leaves one follower without a vote. */
class SpareFollowerTest {
    private final WatchedWorld watched = new WatchedWorld(1);

    private void startOn(String... machines) {
        for (int i = 0; i < machines.length; i++) {
            watched.world().startNode(new Uid(0x1000L * (i + 1) << 48), machines[i]);
        }
        watched.run(4_000, tick -> {});
    }

    @Test
    void shouldDrawTheSpareAsSuchAndSayWhyItsHigherIdDidNotWin() {
        startOn("pc-1", "pc-2", "pc-3", "pc-1");
        watched.world().newClient("sela").start("lamp", 600_000);
        watched.run(1_000, tick -> {});
        watched.world().startNode(new Uid(0x2800L << 48), "pc-2");
        watched.run(6_000, tick -> {});
        ClusterView view = watched.view();

        assertThat(view.nodes())
                .extracting(node -> node.name() + ": "
                        + NodeNote.of(node, Kind.of(node, view), view, "", "").joined(", "))
                .contains("birch: Follower, stores the bids", "ember: Spare follower, does not vote");

        watched.world().active("lamp-1").kill();
        watched.run(3_000, tick -> {});

        ClusterView after = watched.view();
        List<ElectionScript> scripts = after.elections().scripts();
        HigherIds onTheCard = after.higherIds(scripts.get(scripts.size() - 1));
        assertThat(onTheCard.sentence(after::nameOf))
                .isEqualTo("Of the higher IDs, ember was a spare without a vote; delta was not in this auction.");
        assertThat(after.elections().latest().orElseThrow().sentence())
                .startsWith("cedar crashed. birch (2000) took over lamp-1")
                .endsWith(onTheCard.sentence(after::nameOf));
    }

    @Test
    void shouldCallAMachineByItsHostNameUnlessAnotherHasTheSame() {
        startOn("pc-1.lab.example", "pc-2.east.example", "pc-2.west.example", "engineering-room-4-pc-17");

        List<MachineView> machines = MachineView.several(watched.view());

        assertThat(machines)
                .extracting(MachineView::tag)
                .satisfiesExactly(
                        tag -> assertThat(tag).isEqualTo("pc-1"),
                        tag -> assertThat(machines.get(1).address()).endsWith(tag),
                        tag -> assertThat(machines.get(2).address()).endsWith(tag),
                        tag -> assertThat(tag).isEqualTo("…oom-4-pc-17"));
    }
}
