package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.election.Stage;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.junit.jupiter.api.Test;

/** Tests that the replay of an election tells a shutdown from a crash. */
class ReplayedShutdownTest {
    @Test
    void shouldBeginWithACrashIfTheAuctioneerWasKilled() {
        StepModel first = firstStepAfter(SimulatedNode::kill);

        assertThat(first.caption().headline()).endsWith("crashes");
        assertThat(first.stages().values()).startsWith("Crash");
    }

    @Test
    void shouldBeginWithAShutdownIfTheAuctioneerAnnouncedIt() {
        StepModel first = firstStepAfter(SimulatedNode::terminate);

        assertThat(first.caption().headline()).endsWith("shuts down");
        assertThat(first.stages().values()).startsWith("Shutdown", "Notified");
    }

    @Test
    void shouldSuspectNobodyInAHandover() {
        try (SteppedCluster cluster = new SteppedCluster(3, 7)) {
            cluster.run(world -> world.startNode(new Uid(-1)));
            goToFirstStep(cluster);
            StoryPlayer player = cluster.player();
            assertThat(StepModel.of(player.current().orElseThrow(), player.latest(), false)
                            .stages()
                            .values())
                    .startsWith("Handover", "Notified");
        }
    }

    @Test
    void shouldShowANodeAsShutDownAlthoughItWasBackBeforeTheNextFrame() {
        try (SteppedCluster cluster = new SteppedCluster(3, 7)) {
            String id = cluster.startAuction("lamp");
            SimulatedNode former = cluster.call(world -> world.active(id));
            cluster.run(world -> {
                former.terminate();
                world.run(200);
                world.restart(former, true, true);
                world.run(8_000);
            });

            goToFirstStep(cluster);

            NodeView shown = cluster.presented().node(former.uid()).orElseThrow();
            assertThat(shown.health()).isEqualTo(NodeHealth.DEAD);
            assertThat(shown.cause()).isEqualTo(DownCause.SHUT_DOWN);
        }
    }

    private static StepModel firstStepAfter(Consumer<SimulatedNode> fault) {
        try (SteppedCluster cluster = new SteppedCluster(3, 7)) {
            String id = cluster.startAuction("lamp");
            cluster.run(world -> fault.accept(world.active(id)));
            goToFirstStep(cluster);
            StoryPlayer player = cluster.player();
            return StepModel.of(player.current().orElseThrow(), player.latest(), false);
        }
    }

    private static void goToFirstStep(SteppedCluster cluster) {
        cluster.until("the election has finished", () -> cluster.player()
                .current()
                .filter(shown -> shown.script().isFinished())
                .isPresent());
        cluster.player().goTo(Stage.CRASH);
        cluster.frame();
    }
}
