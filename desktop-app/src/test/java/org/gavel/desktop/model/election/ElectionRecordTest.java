package org.gavel.desktop.model.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the app and {@code explain} tell an election of a manager as it happened. */
@Tag("ci")
class ElectionRecordTest {
    private final WatchedWorld watched = new WatchedWorld(1);
    private final World world = watched.world();
    private final List<TraceEvent> events = new ArrayList<>();

    /** The nodes by rising ID. The last one is the manager. */
    private final List<SimulatedNode> nodes = new ArrayList<>();

    @BeforeEach
    void startSixNodes() {
        for (long i = 1; i <= 6; i++) {
            nodes.add(world.startNode(new Uid(i << 60), "pc-" + i));
        }
        run(10_000);
    }

    private void run(long ms) {
        watched.run(ms, tick -> events.addAll(tick.events()));
    }

    /** Returns what the living nodes remember of the election of this leader. */
    private ElectionAccount explained(SimulatedNode leader) {
        ElectionAccounts accounts = new ElectionAccounts();
        world.livingNodes().forEach(node -> events.stream()
                .filter(event -> event.node().equals(node.uid()))
                .forEach(accounts::add));
        return accounts.take(Long.MAX_VALUE - 1).stream()
                .filter(account -> account.leader().equals(leader.uid()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldCountTheSameCandidatesWhenOneCrashesAfterSendingItsId() {
        SimulatedNode victim = nodes.get(3);
        // The victim must send its own ID, and not the winner's token, which would count it as a candidate.
        SimulatedNode winner = nodes.get(4);
        AtomicBoolean isElecting = new AtomicBoolean();
        world.network().cutWhen((from, to) -> from == winner.host() && isElecting.get() && victim.isAlive());
        world.traces(event -> {
            if (event.is(TraceKind.DEAD)) {
                isElecting.set(true);
            }
            if (event.is(TraceKind.TOKEN_SENT) && event.node().equals(victim.uid())) {
                world.in(0, victim::kill);
            }
        });
        nodes.get(5).kill();
        run(15_000);

        List<ElectionScript> scripts = watched.view().elections().scripts();
        assertThat(scripts.get(scripts.size() - 1).candidates())
                .containsExactlyInAnyOrderElementsOf(explained(nodes.get(4)).candidates())
                .hasSize(4);
    }

    @Test
    void shouldNotCountAnUnpluggedNodeAsACandidate() {
        nodes.get(1).isolate(60_000);
        nodes.get(5).kill();
        run(15_000);

        assertThat(explained(nodes.get(4)).candidates())
                .hasSize(4)
                .doesNotContain(nodes.get(1).uid());
    }

    @Test
    void shouldNotJoinAFailoverToTheElectionThatAnUnpluggedNodeWanted() {
        nodes.get(1).isolate(160_000);
        run(160_000);
        nodes.get(5).kill();
        run(15_000);

        ElectionAccount account = explained(nodes.get(4));
        assertThat(account.atMs() - account.sinceMs()).isLessThan(3_000);
    }

    @Test
    void shouldRememberTheReasonsAfterTheWinnerHasDied() {
        nodes.get(4).isolate(60_000);
        nodes.get(5).kill();
        run(15_000);
        ElectionAccount before = explained(nodes.get(3));
        nodes.get(3).kill();
        run(5_000);

        assertThat(before.higher().reasons()).containsOnlyKeys(nodes.get(4).uid());
        assertThat(explained(nodes.get(3)))
                .extracting(ElectionAccount::cause, ElectionAccount::candidates, ElectionAccount::higher)
                .containsExactly(before.cause(), before.candidates(), before.higher());
    }
}
