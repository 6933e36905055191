package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.junit.jupiter.api.Test;

class ResultModelTest {
    @Test
    void shouldNotSayThatADeadAuctioneerWasNotInItsAuction() {
        WatchedWorld watched = new WatchedWorld(1);
        watched.world().startNodes(7);
        watched.run(4_000, tick -> {});
        watched.world().newClient("sela").start("lamp", 600_000);
        watched.run(3_000, tick -> {});
        List<SimulatedNode> killed = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            killed.add(watched.world().active("lamp-1"));
            killed.get(i).kill();
            watched.run(4_000, tick -> {});
        }

        ClusterView view = watched.view();
        List<ElectionScript> scripts = view.elections().scripts();
        ResultModel card = ResultModel.of(scripts.get(scripts.size() - 1), view, Optional.empty(), "");

        assertThat(card.detail())
                .contains(killed.get(1).name(), "had been declared dead")
                .contains("; " + watched.world().manager().name() + " was not in this auction.");
    }

    @Test
    void shouldNotCallAShutdownACrashBeforeTheWinnersRecordIsKnown() {
        WatchedWorld watched = new WatchedWorld(1);
        watched.world().startNodes(7);
        watched.run(4_000, tick -> {});
        SimulatedNode manager = watched.world().manager();
        manager.terminate();
        watched.run(4_000, tick -> {});

        ClusterView view = watched.view();
        List<ElectionScript> scripts = view.elections().scripts();
        ResultModel card = ResultModel.of(scripts.get(scripts.size() - 1), view, Optional.empty(), "");

        assertThat(card.headline()).startsWith(manager.name() + " shut down. ");
    }
}
