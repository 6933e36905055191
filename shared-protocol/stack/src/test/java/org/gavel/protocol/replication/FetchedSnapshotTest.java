package org.gavel.protocol.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.Test;

/** A candidate that lacks more than the others' logs go back is sent a snapshot. What of it comes when the take-over is over is no word of a leader. */
class FetchedSnapshotTest {
    private final TestCluster c = TestCluster.of(26, SmallSettings.of(10, 10, 0), 3, 1, 2, 3);
    private final TestNode candidate = c.node(1);
    private final TestNode source = c.node(2);

    @Test
    void shouldGoOnLeadingWhenTheRestComesFromOneThoughtDead() {
        halfOfTheSnapshotHasCome();
        candidate.run(() -> candidate.peerDown(source.ref));
        assertThat(c.network.runUntil(candidate.group::isServing, 1_000)).as("with the log of the other one").isTrue();

        c.run(2_000);
        candidate.run(() -> candidate.peerUp(source.ref));
        c.run(2_000);
        assertThat(candidate.group.isServing()).isTrue();
        assertThat(c.converged()).isTrue();
    }

    @Test
    void shouldNotFollowWhomItAskedForItsLog() {
        halfOfTheSnapshotHasCome();
        c.run(3_000);

        assertThat(candidate.events).anyMatch(e -> e.startsWith("failed 2")).doesNotContain("leader 2 n2");
        assertThat(candidate.group.leader()).isEqualTo(Uid.NOBODY);
    }

    private void halfOfTheSnapshotHasCome() {
        TestNode leader = c.node(3);
        c.takeOver(leader, 1);
        c.run(50);
        c.wires.isolate(candidate, c.nodes);
        for (int i = 1; i <= 60; i++) {
            c.submit(leader, 100, i);
            c.run(10);
        }
        c.wires.dropAll();
        c.wires.mend();
        int[] pieces = {0};
        c.tap = (node, message) -> {
            if (message instanceof Message.SnapshotPiece && ++pieces[0] == 1) {
                c.wires.slow(source, candidate, 1_500);
            }
        };
        candidate.run(() -> candidate.group.takeOver(2));
        assertThat(c.network.runUntil(() -> pieces[0] > 0, 500)).isTrue();
        assertThat(List.of(leader.group.firstIndex(), source.group.firstIndex())).allMatch(first -> first > candidate.group.lastIndex() + 1);
    }
}
