package org.gavel.node.recording;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.RecordingLines;
import org.gavel.protocol.monitor.TracedCommit;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceEvent.Entry;
import org.gavel.protocol.wire.ElectionCause;
import org.gavel.protocol.wire.ElectionRecord;
import org.gavel.protocol.wire.ElectionRecord.Part;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Finding;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlierEventsTest {
    private static Entry replayed(String kind, String sentence) throws MalformedException {
        TraceEvent event = TraceEvent.of(1, new Uid(1), "replication", kind, 2, Uid.NOBODY, sentence);
        List<String> lines = List.of(
                RecordingLines.head("lab").toString(),
                RecordingLines.of(1, event).toString());
        return TraceFile.of(lines).moments().get(0).event().entry();
    }

    @Test
    void shouldReadTheBidAndThePriceOfACommit() throws MalformedException {
        assertThat(replayed("committed", "committed entry 9 (bid of 50.00 rejected); kim is winning at 55.00"))
                .isEqualTo(new TracedCommit(
                                new TracedCommit.Bid(5_000, false), new TracedCommit.HighBid("kim", 5_500), null)
                        .at(9));
        assertThat(replayed("committed", "committed entry 9; kim leads with 55.00"))
                .isEqualTo(new TracedCommit(null, new TracedCommit.HighBid("kim", 5_500), null).at(9));
        assertThat(replayed("committed", "learns that entry 9 is committed")).isNull();
    }

    @Test
    void shouldReadTheGroundsOfAVerdict() {
        assertThat(EarlierEvents.completed(verdict("its port is gone (known ended)"))
                        .finding())
                .isEqualTo(new Finding(FailureCause.PORT_UNREACHABLE, true, true));
        assertThat(EarlierEvents.completed(verdict("it said goodbye")).isShutdownNotice())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "said goodbye, SHUT_DOWN",
        "shut down, SHUT_DOWN",
        "its port is gone, CRASHED",
        "its port is closed; 1 of 5 other nodes declared it dead, CRASHED",
        "its process has exited, CRASHED",
        "its power was cut, POWER_OFF",
        "no response for 8 s, SILENT"
    })
    void shouldReadWhyANodeWasLost(String why, DownCause cause) throws MalformedException {
        JsonObject line = RecordingLines.lost(1, new Uid(7).toString(), cause);
        JsonObject earlier = line.deepCopy();
        earlier.remove("cause");
        earlier.addProperty("why", why);
        List<String> lines = List.of(RecordingLines.head("lab").toString(), earlier.toString(), line.toString());
        assertThat(TraceFile.of(lines).moments()).extracting(Moment::cause).containsExactly(cause, cause);
    }

    @Test
    void shouldGiveANominationItsRecord() {
        Uid winner = new Uid(2);
        Uid former = new Uid(3);
        EarlierEvents earlier = new EarlierEvents();
        earlier.next(
                TraceEvent.of(1, winner, "replication", "led", 1, former, "").with(9, 1, 0, null));
        earlier.next(verdict("silent for 6200 ms"));
        TraceEvent nominated = TraceEvent.of(150, winner, "election", "nominated", 1, winner, "")
                .with(9, 2, 0, List.of(winner, former));

        Finding silence = new Finding(FailureCause.HEARTBEATS_MISSED, false, false);
        assertThat(earlier.next(nominated).facts().election())
                .isEqualTo(new ElectionRecord(
                        new ElectionCause(ElectionCause.Kind.FAILED, former, 1, winner, silence, 50, 149),
                        Map.of(winner, Part.CANDIDATE, former, Part.DEAD)));
    }

    @Test
    void shouldKeepTheCrashOfALeaderThatAnswersAfterItsRestart() {
        Uid winner = new Uid(2);
        Uid former = new Uid(3);
        EarlierEvents earlier = new EarlierEvents();
        earlier.next(
                TraceEvent.of(1, winner, "replication", "led", 1, former, "").with(9, 1, 0, null));
        earlier.next(verdict("its port is unreachable"));
        earlier.next(TraceEvent.of(120, winner, "heartbeat", "cleared", 0, former, ""));
        TraceEvent nominated = TraceEvent.of(150, winner, "election", "nominated", 1, winner, "")
                .with(9, 2, 0, Arrays.asList(winner, null));

        assertThat(earlier.next(nominated).facts().election().cause().kind()).isEqualTo(ElectionCause.Kind.FAILED);
    }

    private static TraceEvent verdict(String reason) {
        return TraceEvent.of(100, new Uid(2), "heartbeat", "dead", 0, new Uid(3), "amber is dead: " + reason);
    }

    @Test
    void shouldNotTakeAnEntryFromABiddersName() throws MalformedException {
        assertThat(replayed("submit-received", "appends command 1 from entry 1 as entry 8")
                        .index())
                .isEqualTo(8);
        assertThat(replayed("delivered-sent", "delivers entry 8 to entry 1").index())
                .isEqualTo(8);
    }
}
