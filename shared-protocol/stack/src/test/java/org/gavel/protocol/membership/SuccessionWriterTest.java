package org.gavel.protocol.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.election.ElectionResult;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.ElectionRecord;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.Succession;
import org.gavel.protocol.wire.Succession.Effort;
import org.gavel.protocol.wire.Succession.Occasion;
import org.gavel.protocol.wire.Succession.Phases;
import org.junit.jupiter.api.Test;

/** Completes the record of a winner of epoch 3 that learns only from the adopted log that epoch 2 had a leader. */
class SuccessionWriterTest {
    private static final Uid WINNER = new Uid(7);

    @Test
    void shouldNotCountThePredecessorsElectionAsItsOwn() {
        Succession record = recordOfTallySince(2);

        assertThat(record.effort()).isEqualTo(new Effort(2, 1, false, false));
        assertThat(record.phases().electionMs()).isEqualTo(Succession.UNKNOWN);
        assertThat(record.sinceAgoMs()).isZero();
    }

    @Test
    void shouldKeepATallyThatBeganAfterThePredecessorAsAfterAPowerCut() {
        Succession record = recordOfTallySince(3);

        assertThat(record.effort()).isEqualTo(new Effort(9, 2, false, false));
        assertThat(record.phases().electionMs()).isEqualTo(660);
    }

    private static Succession recordOfTallySince(long firstEpoch) {
        Host host = new SimulatedNetwork(1).newHost("amber");
        NodeContext context = NodeContext.of(null, null, host, null, null, refusal -> {});
        ElectionRecord election =
                new ElectionRecord(ElectionCause.NONE, Map.of(WINNER, Part.CANDIDATE, new Uid(5), Part.CANDIDATE));
        SuccessionWriter writer = new SuccessionWriter(context);
        writer.onNominated(new ElectionResult(
                election, new Effort(9, 2, true, false), WINNER, firstEpoch, 660, 660, host.nowMs()));
        Succession draft = new Succession(
                3, WINNER, new Uid(8), 2, 25, Succession.NO_ELECTION, Effort.NONE, Phases.NONE, 0, Occasion.NONE, null);
        return writer.complete(draft, new LastLeader(context, new Uid(9), 1));
    }
}
