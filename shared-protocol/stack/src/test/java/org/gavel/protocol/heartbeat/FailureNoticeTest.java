package org.gavel.protocol.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks who announces a verdict (protocol.md section 5, rule 6). */
class FailureNoticeTest {
    private final DetectorPair pair = new DetectorPair(3);
    private final DetectorPair.Member monitor = pair.member(1);
    private final NodeRef crashed = pair.member(2).ref();

    private void suspectACrashedPeer() {
        pair.watch(2);
        pair.network.runFor(100);
        pair.member(2).party.crash();
        pair.hint(2, FailureCause.PORT_UNREACHABLE);
    }

    private void awaitVerdict() {
        pair.network.runFor(10_000);
        assertThat(monitor.told).containsExactly("suspected 2", "dead 2");
    }

    @Test
    void shouldAnnounceItsOwnVerdictOnce() {
        suspectACrashedPeer();

        awaitVerdict();

        assertThat(monitor.announced).extracting(Message.Verdict::dead).containsExactly(crashed);
    }

    @Test
    void shouldAnnounceNothingAfterAnotherMembersNotice() {
        suspectACrashedPeer();

        hearOfTheCrash();

        awaitVerdict();
        assertThat(monitor.announced).isEmpty();
    }

    private void hearOfTheCrash() {
        monitor.party.pass(() -> monitor.detector.onNotice(
                new Message.Verdict(crashed, FailureCause.PORT_UNREACHABLE, true, List.of(pair.peer(3)))));
    }

    @Test
    void shouldNotFinishALongRoundOnceANoticeConfirmsItsOwnHint() {
        monitor.party.resendTimerMs(1_000);
        suspectACrashedPeer();

        hearOfTheCrash();

        assertThat(monitor.told).containsExactly("suspected 2", "dead 2");
    }

    @Test
    void shouldNeedAHintOfItsOwnHoweverManyNoticesArrive() {
        monitor.party.resendTimerMs(1_000);
        pair.watch(2);
        pair.member(2).party.crash();
        hearOfTheCrash();
        hearOfTheCrash();
        assertThat(monitor.told).containsExactly("suspected 2");

        pair.hint(2, FailureCause.PORT_UNREACHABLE);

        assertThat(monitor.told).containsExactly("suspected 2", "dead 2");
        assertThat(monitor.announced).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldEndALongRoundSoonAfterBothRelaysFindThePortClosed(boolean hasCrashed) {
        DetectorPair four = new DetectorPair(4);
        four.member(1).party.resendTimerMs(1_000);
        four.watch(2);
        // A living peer's replies are slower than the forged hints.
        four.network.fate((from, to, message) -> List.of(from.uid().value() == 2 ? 30L : 1L));
        if (hasCrashed) {
            four.member(2).party.crash();
        }
        four.hint(2, FailureCause.PORT_UNREACHABLE);
        four.network.runFor(2);

        for (DetectorPair.Member relay : List.of(four.member(3), four.member(4))) {
            relay.party.pass(() -> relay.detector.hint(four.peer(2), FailureCause.PORT_UNREACHABLE));
        }
        four.network.runFor(Waits.ROUND_MS_MIN);

        assertThat(four.member(1).told).containsExactly("suspected 2", hasCrashed ? "dead 2" : "cleared 2");
    }

    @Test
    void shouldReachAVerdictSilentlyOnAPeerThatItNoLongerMonitors() {
        suspectACrashedPeer();

        monitor.party.pass(() -> monitor.detector.monitor(
                List.of(), List.of(crashed, pair.member(3).ref())));

        awaitVerdict();
        assertThat(monitor.announced).isEmpty();
    }
}
