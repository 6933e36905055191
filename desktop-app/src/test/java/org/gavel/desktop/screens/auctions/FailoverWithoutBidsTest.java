package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.Set;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.junit.jupiter.api.Test;

class FailoverWithoutBidsTest {
    private static final String LAMP = "lamp-1";

    @Test
    void shouldNotSayThatARunningAuctionIsAboutToStart() {
        WatchedWorld watched = new WatchedWorld(1);
        World world = watched.world();
        world.startNodes(5);
        SimulatedClient user = world.newClient("mika");
        BoardModel board = new BoardModel(user.uid().toString(), user.name(), (id, listener) -> {});
        watched.pollMarket(user.client());
        watched.run(4_000, tick -> {});
        world.newClient("sela").start("lamp", 3_600_000);
        watched.run(3_000, tick -> board.tick(tick.view()));
        world.network().faults(world.network().faults().withDelayNs(40_000_000, 60_000_000));
        Set<String> causes = new LinkedHashSet<>();

        world.active(LAMP).kill();
        watched.run(5_000, tick -> {
            board.tick(tick.view());
            if (board.entry(LAMP).row().state().isStalled()) {
                causes.add(AuctionViews.delay(board.entry(LAMP), tick.view()).cause());
            }
        });

        assertThat(causes).containsExactly("Another computer is taking over the auction.");
    }
}
