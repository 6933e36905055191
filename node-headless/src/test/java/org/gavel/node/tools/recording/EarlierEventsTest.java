package org.gavel.node.tools.recording;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.RecordingLines;
import org.gavel.protocol.monitor.TraceEvent;
import org.gavel.protocol.monitor.TraceEvent.Entry;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;

class EarlierEventsTest {
    private static Entry replayed(String kind, String sentence) throws MalformedException {
        TraceEvent event = new TraceEvent(1, new Uid(1), "replication", kind, 2, Uid.NOBODY, sentence);
        List<String> lines = List.of(
                RecordingLines.head("lab").toString(),
                RecordingLines.of(1, event).toString());
        return TraceFile.of(lines).moments().get(0).event().entry();
    }

    @Test
    void shouldReadTheBidAndThePriceOfACommit() throws MalformedException {
        assertThat(replayed("committed", "committed entry 9 (bid of 50.00 rejected); kim is winning at 55.00"))
                .isEqualTo(new Entry(9, new Entry.Bid(5_000, false), new Entry.HighBid("kim", 5_500)));
        assertThat(replayed("committed", "committed entry 9; kim leads with 55.00"))
                .isEqualTo(new Entry(9, null, new Entry.HighBid("kim", 5_500)));
        assertThat(replayed("committed", "learns that entry 9 is committed")).isNull();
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
