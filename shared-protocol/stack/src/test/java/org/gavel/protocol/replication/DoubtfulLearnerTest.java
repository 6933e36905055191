package org.gavel.protocol.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.wire.Trust;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A restored learner may have become an acceptor in the time that it has forgotten. */
class DoubtfulLearnerTest {
    private final TestCluster cluster = TestCluster.of(1, GroupSettings.defaults(), 5, 1, 2, 3);
    private final TestNode leader = cluster.node(1);
    private final List<TestNode> learners = List.of(cluster.node(4), cluster.node(5));

    @BeforeEach
    void commitOneCommand() {
        cluster.takeOver(leader, 1);
        cluster.submit(leader, 100, 1);
        cluster.run(100);
        learners.forEach(learner -> learner.trust = Trust.DOUBTFUL);
    }

    /** This leader cannot tell whether the others have replaced it, and have committed more with the learner. */
    @Test
    void shouldNotBeRefilledByALeaderWithoutAQuorum() {
        cluster.node(2).host.crash();
        cluster.node(3).host.crash();
        cluster.submit(leader, 100, 2);
        cluster.run(10_000);

        assertThat(learners).extracting(learner -> learner.trust).containsOnly(Trust.DOUBTFUL);
    }

    /** The second report arrives after the first new epoch has begun, so it takes one more. */
    @Test
    void shouldBeRefilledWithoutTakingTurns() {
        cluster.submit(leader, 100, 2);
        cluster.run(10_000);

        assertThat(learners).extracting(learner -> learner.trust).containsOnly(Trust.TRUSTED);
        assertThat(leader.servedEpoch).isEqualTo(3);
        assertThat(cluster.commandsCommitted()).containsExactly("100.1", "100.2");
        assertThat(cluster.converged()).isTrue();
    }

    /** Its folder became doubtful while it was joining. It cannot promise, but must not end one epoch after another. */
    @Test
    void shouldBeRefilledEvenIfItHasReceivedNothingYet() {
        learners.get(0).trust = Trust.TRUSTED;
        learners.get(1).host.crash();
        TestNode empty = cluster.reset(learners.get(1));
        empty.trust = Trust.DOUBTFUL;
        cluster.submit(leader, 100, 2);

        cluster.run(3_000);

        assertThat(leader.servedEpoch).isEqualTo(2);
        assertThat(empty.trust).isEqualTo(Trust.TRUSTED);
    }
}
