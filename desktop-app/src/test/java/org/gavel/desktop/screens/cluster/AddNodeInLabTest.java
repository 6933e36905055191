package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import javafx.scene.control.MenuButton;
import org.gavel.desktop.feed.ShortIds;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.testing.LiveWindow;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.node.runtime.launcher.JvmFlags;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeLaunch;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The app treats every address as a network, so these labs stay on this computer. */
@Tag("release")
class AddNodeInLabTest {
    private static final String NETWORK = "127.0.0.1";
    private static final Uid FIRST = ShortIds.parse("4000");

    private static void startLab(NodeProcesses machine, LiveWindow live, String faultsOption) {
        machine.start(new NodeLaunch(
                List.of(),
                NETWORK,
                live.settings().cluster(),
                live.settings().port(),
                FIRST,
                "amber",
                JvmFlags.SMALL_FOOTPRINT,
                List.of("--no-data", "--heartbeat", "1s", faultsOption)));
        live.see("the lab", view -> view.alive() == 1 && view.leaders().agreed());
    }

    @Test
    void shouldStartANodeWithTheHighestIdThatBecomesTheManager() throws IOException {
        try (LiveWindow live = LiveWindow.openOn(NETWORK);
                NodeProcesses machine = new NodeProcesses(JvmLauncher.current())) {
            assertThat(live.feed().nodes().whyNoStart()).isPresent();
            startLab(machine, live, "--allow-faults");
            MenuButton add = live.window().find(Ids.START_NODE, MenuButton.class);
            TestWindow.await("Add node is offered", add::isVisible);

            TestWindow.run(add.getItems().get(0)::fire);

            ClusterView view = live.see(
                    "the new node manages",
                    now -> now.alive() == 2 && now.accounts().ring().leader().compareTo(FIRST) > 0);
            Uid added = view.accounts().ring().leader();
            assertThat(live.nodes().pid(added)).isPresent();
            assertThat(view.node(added).orElseThrow().status().details().heartbeatMs())
                    .isEqualTo(1_000);
        }
    }

    @Test
    void shouldAddNoNodeToAClusterThatAllowsNoFaults() throws IOException {
        try (LiveWindow live = LiveWindow.openOn(NETWORK);
                NodeProcesses machine = new NodeProcesses(JvmLauncher.current())) {
            startLab(machine, live, "--no-allow-faults");

            assertThat(live.window().find(Ids.START_NODE, MenuButton.class).isVisible())
                    .isFalse();
            assertThatThrownBy(live.feed().nodes().startNode(Uid.NOBODY)::join).hasMessageContaining("--allow-faults");
        }
    }
}
