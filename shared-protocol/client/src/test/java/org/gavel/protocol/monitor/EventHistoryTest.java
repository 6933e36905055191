package org.gavel.protocol.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.Test;

class EventHistoryTest {
    private static final Uid NODE = new Uid(1);
    private static final long LAMP = 77;

    private final EventHistory history = new EventHistory();
    private long nowMs;

    @Test
    void shouldReturnPagesNewestFirst() {
        for (int i = 0; i < 2 * EventHistory.PIECE_MAX + 5; i++) {
            history.add(TraceEvent.of(++nowMs, NODE, "ring", "view", 1, NODE, "view " + i));
        }

        EventHistory.Piece newest = history.before(Long.MAX_VALUE);

        assertThat(newest.events())
                .hasSize(EventHistory.PIECE_MAX)
                .last()
                .extracting(TraceEvent::atMs)
                .isEqualTo(nowMs);
        assertThat(all())
                .hasSize(2 * EventHistory.PIECE_MAX + 5)
                .isSortedAccordingTo((a, b) -> Long.compare(a.atMs(), b.atMs()));
    }

    @Test
    void shouldKeepAnElectionDuringAFloodOfOtherEvents() {
        elect(LAMP, 3);
        trace("heartbeat", "dead", new Uid(9), "9 is dead");
        for (int i = 0; i < 20_000; i++) {
            trace("link", "dropped", Uid.NOBODY, "dropped from 10.0.0.9:4000: nonsense");
            trace("heartbeat", i % 2 == 0 ? "suspected" : "cleared", new Uid(5), "a slow one");
            trace("auction", "dropped", new Uid(1_000 + i), "a late word of a stranger");
        }

        assertThat(all().stream().map(TraceEvent::kind).distinct())
                .contains("started", "nominated", "candidate", "serving", "dead");
        assertThat(all()).hasSizeLessThanOrEqualTo(EventHistory.OTHERS_MAX + 5);
    }

    @Test
    void shouldKeepTheLastSuccessfulElectionThroughManyFailedOnes() {
        elect(LAMP, 3);
        for (int epoch = 4; epoch < 5_000; epoch++) {
            step(LAMP, "election", "started", epoch);
            step(LAMP, "election", "nominated", epoch);
            step(LAMP, "replication", "candidate", epoch);
            step(LAMP, "replication", "take-over-failed", epoch);
        }

        List<TraceEvent> all = all();
        assertThat(all.get(0).isForgetting())
                .as("the history reports dropped events")
                .isTrue();
        assertThat(all).filteredOn(e -> e.epoch() == 3).hasSize(4);
        assertThat(all).extracting(TraceEvent::epoch).contains(4_999L, 4_981L).doesNotContain(4_900L);
    }

    @Test
    void shouldEvictWholeElectionsOldestFirst() {
        for (int epoch = 1; epoch <= EventHistory.LEADERSHIP_MAX; epoch++) {
            elect(LAMP, epoch);
        }

        List<TraceEvent> all = all();
        assertThat(all).hasSizeBetween(EventHistory.LEADERSHIP_MAX - 10, EventHistory.LEADERSHIP_MAX + 1);
        assertThat(all.get(0))
                .matches(TraceEvent::isForgetting)
                .extracting(TraceEvent::atMs)
                .isEqualTo(all.get(1).atMs() - 1);
        assertThat(all.get(1).kind()).isEqualTo("started");
    }

    @Test
    void shouldTruncateALongSentence() {
        trace("link", "dropped", Uid.NOBODY, "x".repeat(1 << 20));

        assertThat(all().get(0).sentence()).hasSize(EventHistory.SENTENCE_CHARS_MAX + 3);
    }

    private void elect(long group, long epoch) {
        step(group, "election", "started", epoch);
        step(group, "election", "nominated", epoch);
        step(group, "replication", "candidate", epoch);
        step(group, "replication", "serving", epoch);
    }

    private void step(long group, String protocol, String kind, long epoch) {
        history.add(
                TraceEvent.of(++nowMs, NODE, protocol, kind, group, NODE, kind).with(group, epoch, 0, null));
    }

    private void trace(String protocol, String kind, Uid subject, String sentence) {
        history.add(TraceEvent.of(++nowMs, NODE, protocol, kind, Links.NODE_GROUP, subject, sentence));
    }

    /** Returns the whole history by requesting one page after another, as a watcher does. */
    private List<TraceEvent> all() {
        List<TraceEvent> all = new ArrayList<>();
        for (long before = Long.MAX_VALUE; before != 0; ) {
            EventHistory.Piece piece = history.before(before);
            all.addAll(0, piece.events());
            before = piece.next();
        }
        return all;
    }
}
