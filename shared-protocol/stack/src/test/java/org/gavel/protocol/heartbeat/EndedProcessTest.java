package org.gavel.protocol.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceProtocol;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageType;
import org.junit.jupiter.api.Test;

/**
 * Tests peers whose process was seen to exit or that announced their shutdown. Both are stronger evidence than silence
 * (protocol.md section 5).
 */
class EndedProcessTest {
    @Test
    void shouldConfirmDeathAtOnceWhenAHintFindsTheProcessExited() {
        DetectorPair pair = new DetectorPair(2);
        pair.watch(2);
        pair.member(2).party.crash();
        pair.member(1).party.sawEnd(pair.member(2).ref().process());
        pair.hint(2, FailureCause.PORT_UNREACHABLE);
        assertThat(pair.member(1).told).containsExactly("ended 2");
        assertThat(pair.count(MessageType.PROBE)).isZero();
    }

    @Test
    void shouldCheckTheProcessWhenTheSuspicionExpires() {
        DetectorPair pair = new DetectorPair(2);
        pair.watch(2);
        pair.member(2).party.crash();
        pair.hint(2, FailureCause.PORT_UNREACHABLE);
        pair.member(1).party.sawEnd(pair.member(2).ref().process());
        pair.network.runFor(60);
        assertThat(pair.member(1).told).containsExactly("suspected 2", "ended 2");
    }

    /**
     * The protocols must wait for the state on the node's disk, but the trace still tells users that the process
     * exited.
     */
    @Test
    void shouldTraceTheExitOfANodeWithDurableState() {
        DetectorPair pair = new DetectorPair(2);
        NodeRef plain = pair.member(2).ref();
        NodeRef durable = new NodeRef(
                plain.uid(),
                plain.incarnation(),
                plain.address(),
                plain.name(),
                plain.process().at(7));
        pair.member(1).detector.monitor(List.of(durable), List.of());
        pair.member(2).party.crash();
        pair.member(1).party.sawEnd(durable.process());
        pair.hint(2, FailureCause.PORT_UNREACHABLE);
        pair.network.runFor(100);
        assertThat(pair.member(1).told).containsExactly("suspected 2", "dead 2");
        assertThat(pair.network.traces).noneMatch(event -> event.sentence().contains("confirmed dead"));
        assertThat(pair.network.traces.stream()
                        .filter(event -> event.isFrom(TraceProtocol.HEARTBEAT))
                        .toList()
                        .get(1)
                        .isProofOfEnd())
                .isTrue();
    }

    /** The view still names the process from before a restart, which says nothing about the one that is now cut off. */
    @Test
    void shouldNotTakeTheExitOfAFormerProcessForTheCauseOfSilence() {
        DetectorPair pair = new DetectorPair(2);
        NodeRef plain = pair.member(2).ref();
        NodeRef durable = new NodeRef(
                plain.uid(),
                plain.incarnation(),
                plain.address(),
                plain.name(),
                plain.process().at(7));
        pair.member(1).party.sawEnd(durable.process());
        pair.member(1).detector.monitor(List.of(durable), List.of());
        pair.member(2).party.crash();

        pair.network.runFor(10_000);
        assertThat(pair.member(1).told).containsExactly("suspected 2", "dead 2");
        pair.member(1).detector.declare(durable, Health.FORGOTTEN, FailureCause.FORGOTTEN);

        assertThat(pair.network.traces).noneMatch(TraceEvent::isProofOfEnd);
    }

    @Test
    void shouldConfirmDeathAtOnceAfterAGoodbye() {
        DetectorPair pair = new DetectorPair(2);
        pair.watch(2);
        pair.member(2).party.sendUnreliable(pair.member(1).ref(), 0, new Message.Goodbye(pair.peer(2)));
        pair.network.runFor(5);
        assertThat(pair.member(1).told).containsExactly("ended 2");
    }

    @Test
    void shouldBelieveOnlyAProbesReplyAfterTheGoodbyeOfADurableNode() {
        DetectorPair pair = new DetectorPair(2);
        NodeRef plain = pair.member(2).ref();
        NodeRef durable = new NodeRef(
                plain.uid(),
                plain.incarnation(),
                plain.address(),
                plain.name(),
                plain.process().at(7));
        FailureDetector detector = pair.member(1).detector;
        detector.monitor(List.of(), List.of(durable));

        detector.onMessage(durable.peer(), durable.address(), new Message.Goodbye(durable.peer()));
        detector.answered(durable.peer());
        assertThat(detector.table().of(durable.peer())).isEqualTo(Health.PRESUMED_DEAD);

        pair.network.runFor(1_000);
        assertThat(pair.member(1).told).containsExactly("dead 2", "cleared 2");
    }

    @Test
    void shouldIgnoreAGoodbyeSentOnBehalfOfAnotherPeer() {
        DetectorPair pair = new DetectorPair(3);
        pair.watch(2);
        pair.member(3).party.sendUnreliable(pair.member(1).ref(), 0, new Message.Goodbye(pair.peer(2)));
        pair.network.runFor(3_000);
        assertThat(pair.member(1).told).isEmpty();
    }

    @Test
    void shouldIgnoreDatagramsInFlightFromAnExitedProcess() {
        DetectorPair pair = new DetectorPair(2);
        pair.watch(2);
        pair.member(2).party.crash();
        pair.member(1).party.sawEnd(pair.member(2).ref().process());
        pair.hint(2, FailureCause.PORT_UNREACHABLE);
        pair.member(1).detector.heard(pair.peer(2));
        assertThat(pair.member(1).told).containsExactly("ended 2");
    }
}
