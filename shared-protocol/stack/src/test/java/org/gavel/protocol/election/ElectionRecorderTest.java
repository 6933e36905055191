package org.gavel.protocol.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceJson;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.ElectionCause.Kind;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Finding;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;
import org.gavel.protocol.wire.Succession;
import org.junit.jupiter.api.Test;

class ElectionRecorderTest {
    private static final Uid FORMER = new Uid(9);
    private static final Finding SILENCE = new Finding(FailureCause.TOKEN_UNACKNOWLEDGED, false, false);
    private static final Finding CRASH = new Finding(FailureCause.PORT_UNREACHABLE, true, false);

    private static ElectionCause failed(Finding finding, long ageMs, long ledAgoMs) {
        return new ElectionCause(Kind.FAILED, FORMER, 1, new Uid(1), finding, ageMs, ledAgoMs);
    }

    @Test
    void shouldGiveEveryMemberOfTheLargestRingTheRecordInOneDatagram() throws MalformedException {
        ElectionCluster cluster =
                ElectionCluster.of(new Random(1).longs(100, 1, Long.MAX_VALUE).toArray());
        ElectionCluster.Member dead = cluster.members.get(10);
        ElectionCluster.Member silent = cluster.members.get(20);
        silent.party.receiver((from, address, group, message) -> {});
        cluster.tellDead(dead.uid());
        ElectionCluster.Member first = cluster.members.get(0);
        List<String> marks = new ArrayList<>();
        first.party.receiver((from, address, group, message) -> {
            if (message instanceof Message.Elected elected) {
                marks.add(elected.trail().marks());
            }
            first.election.onMessage(from, message);
        });
        cluster.start(first, 1);
        cluster.network.runFor(1_990); // A nominee that does not serve is given up after 2 s.

        List<TraceEvent> kept = cluster.network.traces.stream()
                .filter(event -> event.is(TraceKind.ELECTED_SENT))
                .toList();
        assertThat(TraceJson.readEvents(TraceJson.write(kept)))
                .isEqualTo(kept)
                .hasSize(98)
                .allSatisfy(event -> {
                    assertThat(event.facts().election().members(Part.CANDIDATE)).hasSize(98);
                    assertThat(event.facts().election().parts())
                            .containsEntry(dead.uid(), Part.DEAD)
                            .containsEntry(silent.uid(), Part.SILENT);
                });
        long wide = Long.MIN_VALUE;
        Message.Trail trail = Message.Trail.of(
                failed(SILENCE, 86_400_000, 86_400_000),
                marks.get(0),
                new Succession.Effort(99_999, 999, false, false),
                86_400_000);
        Message token =
                new Message.Token(new ViewId(wide, 1L << 40, 1L << 30), 1L << 40, FORMER, FORMER, 200, wide, trail);
        assertThat(new MessageCodec().encode(1, token)).hasSizeLessThan(DatagramCodec.WHOLE_MESSAGE_BYTES_MAX);
    }

    /**
     * The token still says that the leader acted 100 ms ago, because its time on the network is in none of its ages.
     */
    @Test
    void shouldKeepTheTimeOfALapThatTakesLongerThanTheSilenceBeforeIt() {
        SimulatedNetwork network = new SimulatedNetwork(1);
        ElectionTally tally = new ElectionTally(network.newHost("amber"));
        tally.onAttempt(2);
        network.run(3_400);

        tally.onCause(failed(CRASH, 50, 100), 1);

        assertThat(List.of(tally.ageMs(), tally.joinedAgoMs())).containsOnly(3_400L);
    }

    @Test
    void shouldKeepTheStrongerEvidenceAndTheEarlierSuspicion() {
        ElectionCause earlier = failed(SILENCE, 900, 2_000);
        ElectionCause stronger = failed(CRASH, 100, 1_000);

        assertThat(List.of(earlier.merge(stronger), stronger.merge(earlier))).containsOnly(failed(CRASH, 900, 1_000));
    }

    @Test
    void shouldDropASuspicionThatTheLeaderOutlived() {
        ElectionCause stale = failed(SILENCE, 160_000, 166_000);
        ElectionCause fresh = failed(SILENCE, 600, 1_000);

        assertThat(List.of(stale.merge(fresh), fresh.merge(stale))).containsOnly(fresh);
    }
}
