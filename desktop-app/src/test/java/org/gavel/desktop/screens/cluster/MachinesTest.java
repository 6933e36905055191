package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.model.MachineView;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills nodes on three simulated machines, and leaves a picture of the window in target/pictures. */
@Tag("ci")
class MachinesTest {
    @Test
    void shouldShowNoMachineIfThereIsOnlyOne() {
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(6))) {
            TestWindow.await("the ring", () -> count(window, ".node-figure") == 6);
            assertThat(TestWindow.call(() -> count(window, ".machine-row"))).isZero();
            assertThat(window.find(ClusterIds.MACHINES, Node.class).isVisible()).isFalse();
        }
    }

    @Test
    void shouldListNoMachinesIfEachHasOneNode() {
        SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 7, 4, new Uid(7), "mika");
        try (TestWindow window = TestWindow.open(feed, TestWindow.preferences(), 1_366, 768)) {
            TestWindow.await(
                    "four machines",
                    () -> MachineView.several(window.window().view().get()).size() == 4);
            TestWindow.pass(1_000);
            assertThat(window.find(ClusterIds.MACHINES, Node.class).isVisible()).isFalse();
        }
    }

    @Test
    void shouldMarkAMachineWhoseNodesHaveAllFailed() throws IOException {
        SimulatedFeed feed = SimulatedFeed.open(VirtualTime.clock(), 7, 0, new Uid(7), "mika");
        feed.stage(world -> {
            Random random = new Random(7);
            for (int i = 0; i < 7; i++) {
                world.startNode(new Uid(random.nextLong()), "pc-" + i % 3);
            }
            world.run(8_000);
            world.newClient("sela").start("lamp", 3_600_000);
            world.run(3_000);
            SimulatedNode restarted = world.nodes().get(1);
            restarted.kill();
            world.run(8_000);
            world.restart(restarted, false, true);
            world.run(8_000);
        });
        try (TestWindow window = TestWindow.open(feed, TestWindow.preferences().withGuideHidden(true), 1_366, 768)) {
            TestWindow.await("three machines", () -> count(window, ".machine-row") == 3);
            feed.stage(world -> {
                world.livingNodes().stream()
                        .filter(node -> node.machine().equals("pc-2"))
                        .forEach(SimulatedNode::kill);
                world.run(20_000);
            });
            TestWindow.await(
                    "the failed machine",
                    () -> count(window, ".machine-row:silent") == 1
                            && count(window, ".node-figure.crashed") == 2
                            && count(window, ".ring .arrow") == 5);
            assertThat(TestWindow.call(() -> count(window, ".machine-row .role-mark")))
                    .isEqualTo(7);
            assertThat(TestWindow.call(() -> count(window, ".machine-row .mark-crashed")))
                    .isEqualTo(2);
            Path picture =
                    Files.createDirectories(Path.of("target", "pictures")).resolve("machines.png");
            PngFile.write(TestWindow.call(() -> window.window().scene().snapshot(null)), picture);
        }
    }

    private static long count(TestWindow window, String selector) {
        String[] parts = selector.split(":");
        return window.window().scene().getRoot().lookupAll(parts[0]).stream()
                .filter(node ->
                        parts.length == 1 || node.getPseudoClassStates().contains(PseudoClass.getPseudoClass(parts[1])))
                .count();
    }
}
