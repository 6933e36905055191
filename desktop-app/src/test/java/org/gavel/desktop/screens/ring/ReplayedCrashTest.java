package org.gavel.desktop.screens.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.desktop.ui.RoleMark;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.wire.InjectedFault;
import org.junit.jupiter.api.Test;

/** The replay of an election shows a crash of the past, although the node may be running again. */
class ReplayedCrashTest {
    @Test
    void shouldNotAddALaterFaultToAnEarlierCrash() {
        WatchedWorld watched = new WatchedWorld(1);
        watched.world().startNodes(3);
        watched.run(4_000, tick -> {});
        SimulatedNode victim = watched.world().manager();
        victim.inject(InjectedFault.of(InjectedFault.Kind.ISOLATE, 60_000));
        List<ClusterView> views = new ArrayList<>();
        watched.run(200, tick -> views.add(tick.view()));
        ClusterView view = views.get(views.size() - 1);
        NodeView now = view.node(victim.uid()).orElseThrow();
        NodeView replayed = now.with(now.role(), "", NodeHealth.DEAD, false);

        assertThat(note(now, view)).contains("isolated");
        assertThat(note(replayed, view)).startsWith("Crashed").doesNotContain("isolated");
        assertThat(note(replayed.downBy(DownCause.SHUT_DOWN), view))
                .startsWith("Shut down")
                .doesNotContain("isolated");
    }

    private static String note(NodeView node, ClusterView view) {
        return NodeNote.of(node, RoleMark.Kind.of(node, view), view, "", "").joined(" · ");
    }
}
