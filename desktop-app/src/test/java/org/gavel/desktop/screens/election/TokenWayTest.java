package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.election.Flight;
import org.gavel.desktop.model.faults.Spares;
import org.gavel.desktop.screens.ring.Arrows;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

/** Tests that the tokens of an auction's election agree with the arrows and the rule beside them. */
class TokenWayTest {
    @Test
    void shouldDrawAnArrowUnderEveryTokenAfterFollowersWereReplaced() {
        try (SteppedCluster cluster = new SteppedCluster(1, 9)) {
            String lamp = cluster.startAuction("lamp");
            for (int replaced = 0; replaced < 2; replaced++) {
                cluster.run(world -> world.followers(lamp).get(0).kill());
                cluster.pass(6_000);
            }
            Set<Arrows.Arrow> offTheRing = new HashSet<>();
            cluster.onEachFrame(view -> {
                List<Uid> seats = view.nodes().stream().map(NodeView::uid).toList();
                view.tokens().stream()
                        .filter(token -> token.kind() == Flight.Kind.TOKEN || token.kind() == Flight.Kind.ANNOUNCEMENT)
                        .forEach(token -> {
                            Arrows.Arrow way = new Arrows.Arrow(seats.indexOf(token.from()), seats.indexOf(token.to()));
                            assertThat(Arrows.drawn(view, seats)).hasSize(3).contains(way);
                            if (!Arrows.of(view).contains(way)) {
                                offTheRing.add(way);
                            }
                        });
            });
            cluster.run(world -> world.active(lamp).kill());
            cluster.until(
                    "the election has been shown",
                    () -> cluster.player().outcome().isPresent());
            assertThat(offTheRing).isNotEmpty();
        }
    }

    @Test
    void shouldSayThatASpareOnlyForwardsALowerId() {
        WatchedWorld watched = new WatchedWorld(1);
        World world = watched.world();
        Random ids = new Random(3); // With these IDs, the auctioneer must vote, which leaves a spare.
        for (int i = 0; i < 6; i++) {
            world.startNode(new Uid(ids.nextLong()), "pc-" + (i % 3 + 1));
        }
        watched.run(4_000, tick -> {});
        world.newClient("sela").start("lamp", 600_000);
        StoryPlayer player = new StoryPlayer(world::nowMs);
        watched.run(6_000, tick -> player.present(tick.view()));
        player.skipAll();
        NodeView spare = watched.view().nodes().stream()
                .filter(node -> Spares.includes(node, watched.view()))
                .findFirst()
                .orElseThrow();
        world.active("lamp-1").kill();
        Set<String> said = new HashSet<>();
        watched.run(20_000, tick -> {
            ClusterView view = player.present(tick.view());
            if (view.tokens().stream()
                    .anyMatch(token -> token.kind() == Flight.Kind.TOKEN
                            && token.to().equals(spare.uid())
                            && token.candidate().compareTo(spare.uid()) < 0)) {
                said.add(view.elections().scene().note(spare.uid()) + ": "
                        + TokensModel.of(player.current().orElseThrow(), view).rule());
            }
        });
        assertThat(said)
                .singleElement()
                .asString()
                .startsWith("only forwards: " + spare.name()
                        + " is not a candidate, so it only forwards tokens, even lower IDs.");
    }
}
