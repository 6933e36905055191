package org.gavel.protocol.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that replicas outside the fastest quorum receive closely spaced entries in one batch (protocol.md section 9).
 */
class AppendBatchingTest {
    private static final GroupSettings SETTINGS = GroupSettings.ofStreams(4 << 10);

    private final TestCluster cluster = TestCluster.of(new TestCluster(1, SETTINGS, true), 4, 1, 2, 3);
    private final TestNode leader = cluster.node(4);
    private long sequence;

    @BeforeEach
    void electLeader() {
        cluster.takeOver(leader, 1);
        cluster.run(100);
    }

    private void commitWithin(long ms) {
        long index = leader.group.lastIndex() + 1;
        leader.host.execute(() -> leader.group.submit(TestCluster.command(100, ++sequence), 0));
        assertThat(cluster.network.runUntil(() -> leader.group.committedIndex() == index, ms))
                .as("committed")
                .isTrue();
    }

    private long upToDateReplicas() {
        return cluster.nodes.stream()
                .filter(node -> node.group.lastIndex() == leader.group.lastIndex())
                .count();
    }

    @Test
    void shouldSendTheFirstEntryAfterAnIdlePeriodToAllReplicas() {
        commitWithin(1);
        cluster.run(1);

        assertThat(upToDateReplicas()).isEqualTo(4);
    }

    @Test
    void shouldDeferCloselySpacedEntriesForOneFollower() {
        commitWithin(1);
        cluster.run(1);
        commitWithin(1);
        commitWithin(1);
        cluster.run(1);
        assertThat(upToDateReplicas()).isEqualTo(3);

        cluster.run(SETTINGS.deferMs());
        assertThat(upToDateReplicas()).isEqualTo(4);
    }

    @Test
    void shouldNotDeferALargeBatch() {
        commitWithin(1);
        leader.host.execute(() -> {
            for (int i = 0; i <= AppendBatching.DEFERRED_ENTRIES_MAX; i++) {
                leader.group.submit(TestCluster.command(100, ++sequence), 0);
            }
        });
        cluster.run(2);

        assertThat(upToDateReplicas()).isEqualTo(4);
    }

    @Test
    void shouldDeferForLongerUnderHeavyLoad() {
        leader.host.execute(() -> {
            for (int i = 0; i < AppendBatching.BUSY_ENTRIES; i++) {
                leader.group.submit(TestCluster.command(100, ++sequence), 0);
            }
        });
        cluster.run(1);
        commitWithin(1);
        cluster.run(2 * SETTINGS.deferMs());
        assertThat(upToDateReplicas()).isEqualTo(3);

        cluster.run(AppendBatching.BUSY_FACTOR * SETTINGS.deferMs());
        assertThat(upToDateReplicas()).isEqualTo(4);
    }

    @Test
    void shouldDelayCommitsOnlyOnceWhenAQuorumMemberStopsResponding() {
        commitWithin(1);
        commitWithin(1);
        commitWithin(1);
        cluster.nodes.subList(0, 3).stream()
                .max(Comparator.comparing(node -> node.group.lastIndex()))
                .orElseThrow()
                .host
                .powerOff();

        commitWithin(SETTINGS.deferMs() + 1);
        for (int i = 0; i < 100; i++) {
            commitWithin(1);
        }
    }
}
