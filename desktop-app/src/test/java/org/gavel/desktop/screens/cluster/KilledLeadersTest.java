package org.gavel.desktop.screens.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when a manager that the app has killed is restarted. */
class KilledLeadersTest {
    private final WatchedWorld watched = new WatchedWorld(1);
    private final List<Uid> restarted = new ArrayList<>();
    private boolean isRestartPossible = true;
    private final KilledLeaders killed = new KilledLeaders(node -> isRestartPossible && restarted.add(node.uid()));
    private Uid manager;

    @BeforeEach
    void killTheManager() {
        watched.world().startNodes(3);
        watched.run(8_000, tick -> {});
        manager = watched.view().accounts().ring().leader();
        killed.add(manager, watched.view());
        killed.onShown(watched.view(), false);
        watched.world().livingNodes().stream()
                .filter(node -> node.uid().equals(manager))
                .forEach(node -> node.inject(InjectedFault.of(InjectedFault.Kind.KEEP_DOWN, Comeback.DOWN_MS_MAX)));
    }

    @Test
    void shouldWaitForAsLongAsTheElectionIsPlayed() {
        watched.run(2 * KilledLeaders.PATIENCE_MS, tick -> {
            killed.onTick(tick.view());
            killed.onShown(tick.view(), true);
        });
        assertThat(restarted).isEmpty();
        watched.run(200, tick -> killed.onShown(tick.view(), false));
        assertThat(restarted).containsExactly(manager);
    }

    @Test
    void shouldTryAgainWhileTheRestartIsNotYetPossible() {
        isRestartPossible = false;
        watched.run(KilledLeaders.PATIENCE_MS / 2, tick -> killed.onShown(tick.view(), false));
        assertThat(restarted).isEmpty();

        isRestartPossible = true;
        watched.run(200, tick -> killed.onShown(tick.view(), false));
        assertThat(restarted).containsExactly(manager);
    }

    @Test
    void shouldNotWaitForAUserWhoHasLeftTheScreen() {
        watched.run(KilledLeaders.PATIENCE_MS, tick -> killed.onTick(tick.view()));
        assertThat(restarted).isEmpty();
        watched.run(200, tick -> killed.onTick(tick.view()));
        assertThat(restarted).containsExactly(manager);
    }
}
