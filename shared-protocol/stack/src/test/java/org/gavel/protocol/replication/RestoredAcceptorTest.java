package org.gavel.protocol.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.gavel.protocol.wire.Trust;
import org.junit.jupiter.api.Test;

/** Restores an acceptor's folder while a failover in which it took part is still in progress. */
class RestoredAcceptorTest extends ScenarioLab {

    private static final long STEP_MS = 100;

    @Test
    void shouldNotCountAPromiseThatOneOfFiveHasForgotten() {
        five(1);
        loseAPromiseOf(n(5), n(1), n(4));
    }

    /** Every acceptor promises the epoch of the refill here, and none of them knows of the candidate. */
    @Test
    void shouldNotCountAForgottenPromiseForACandidateWithoutAVote() {
        threeOfFive(1);
        loseAPromiseOf(n(5), n(1));
    }

    /** Node 3 promises and is restored. The bid is then stored by it and by the holders, but not by node 2. */
    private void loseAPromiseOf(TestNode candidate, TestNode... holders) {
        serve(1, 1);
        c.run(STEP_MS);
        only(candidate, n(3));
        candidate.run(() -> candidate.group.takeOver(10));
        c.run(STEP_MS);
        assertThat(n(3).group.promisedEpoch()).isEqualTo(10);

        c.restore(n(3));
        only(n(1), n(2), n(3), n(4));
        c.run(2 * STEP_MS);
        assertThat(n(3).trust).isEqualTo(Trust.TRUSTED);
        only(Stream.concat(Stream.of(n(3)), Stream.of(holders)).toArray(TestNode[]::new));
        c.submit(n(1), X, 1);
        c.run(STEP_MS);
        assertThat(c.commandsCommitted()).containsExactly("901.1");

        only(candidate, n(2));
        c.run(STEP_MS);
        assertThat(candidate.group.role()).isEqualTo(GroupStatus.Role.CANDIDATE);

        only(c.nodes.toArray(TestNode[]::new));
        c.run(2 * STEP_MS);
        assertThat(candidate.servedEpoch).isEqualTo(10);
        assertThat(c.converged()).isTrue();
    }

    /** The deposed leader's link still holds an append, a request for a promise, and appends of its next epoch. */
    @Test
    void shouldNotTakeADelayedPrepareForTheAnswerToItsDoubt() {
        threeOfFive(1);
        serve(1, 1);
        c.run(STEP_MS);
        c.wires.cut(n(1), n(3));
        c.submit(n(1), X, 1);
        serve(1, 2);
        c.wires.isolate(n(1), c.nodes);
        serve(2, 3);
        c.submit(n(2), Y, 1);
        c.run(STEP_MS);
        n(2).host.crash();
        n(4).host.crash();
        n(5).host.crash();

        c.restore(n(3));
        c.submit(n(1), X, 2);
        c.wires.mend();
        c.wires.cut(n(1), n(2));
        c.run(5_000);

        assertThat(c.commandsCommitted()).containsExactly("901.1", "902.1");
        assertThat(n(3).trust).isEqualTo(Trust.DOUBTFUL);
    }
}
