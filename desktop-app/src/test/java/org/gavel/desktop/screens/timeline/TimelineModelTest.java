package org.gavel.desktop.screens.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.Election;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionMessages;
import org.gavel.protocol.explain.FailoverTime;
import org.gavel.protocol.explain.HigherIds;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.ElectionRecord.Discard;
import org.gavel.protocol.wire.Succession;
import org.junit.jupiter.api.Test;

/** Tests the order, the filters and the limits of the log. */
class TimelineModelTest {
    private static final Uid AMBER = Uid.parseHex("b04f000000000001");
    private static final Uid BIRCH = Uid.parseHex("55e2000000000001");

    private final TimelineModel model = new TimelineModel();

    private static TraceEvent event(long atMs, Uid node, String protocol, String kind, String sentence) {
        return TraceEvent.of(atMs, node, protocol, kind, 1, Uid.NOBODY, sentence);
    }

    private static TraceEvent at(long atMs, String sentence) {
        return event(atMs, AMBER, "election", "elected", sentence);
    }

    private void add(TraceEvent... events) {
        model.add(List.of(events));
        model.update();
    }

    private List<String> sentences() {
        return model.log().stream().map(model.wording()::sentence).toList();
    }

    @Test
    void shouldHideRoutineUntilItIsAskedFor() {
        add(event(1, AMBER, "link", "dropped", "dropped a datagram"), at(2, "was elected"));
        assertThat(model.log()).hasSize(1);
        model.routine(true);
        assertThat(model.log()).hasSize(2);
    }

    @Test
    void shouldPutALateBatchInItsPlace() {
        add(at(10_000, "first"), at(60_000, "third"));
        add(event(20_000, BIRCH, "ring", "view", "second"));
        assertThat(sentences()).containsExactly("First.", "Second.", "Third.");
    }

    @Test
    void shouldNotDateAReceiptBeforeItsSending() {
        add(TraceEvent.ofMessage(900, AMBER, "election", "token-swallowed", 1, BIRCH, "lower than b04f", BIRCH, 1, "")
                .with(9, 1, 0, null)
                .withDiscard(Discard.OWN_ID_HIGHER)
                .atLogicalTime(2)
                .at(900, 150));
        add(TraceEvent.ofMessage(1_000, BIRCH, "election", "token-sent", 1, BIRCH, "sent", AMBER, 1, "")
                .atLogicalTime(1));
        model.wording().name(AMBER, "amber");
        model.wording().name(BIRCH, "birch");
        assertThat(model.log()).extracting(TimelineEntry::atMs).containsExactly(1_000L, 1_000L);
        assertThat(sentences())
                .containsExactly(
                        "Sent its ID 55e2 to amber.", "Discarded 55e2 from birch: its own ID, b04f, is higher.");
    }

    @Test
    void shouldPutASummaryBehindWhatLedToItAndBeforeWhatFollowed() {
        ElectionAccount account = new ElectionAccount(
                1,
                9,
                2,
                AMBER,
                Uid.NOBODY,
                0,
                ElectionAccount.Cause.FIRST,
                10,
                20,
                20 - 10,
                Succession.Phases.NONE,
                FailoverTime.withoutPhases(10),
                List.of(),
                ElectionMessages.NONE,
                1,
                0,
                false,
                false,
                false,
                null,
                null,
                HigherIds.NONE);
        model.know(List.of(), List.of(new Election(account, "amber leads.", List.of(), List.of(), Map.of())));
        add(at(10, "before"), at(20, "serves"), at(30, "after"));
        assertThat(sentences()).containsExactly("Before.", "Serves.", "amber leads.", "After.");
        assertThat(model.traced()).as("a summary is not exported as an event").hasSize(3);
    }

    @Test
    void shouldShowRememberedEventsOnceAndAtTheirOwnTime() {
        add(at(133_000, "seen"));
        model.absorb(
                new Tick(ClusterView.EMPTY, List.of(), List.of(at(38_000, "earlier"), at(133_000, "seen")), false));
        model.update();
        assertThat(model.log()).extracting(TimelineEntry::atMs).containsExactly(38_000L, 133_000L);
        assertThat(model.diagram().axis().skips()).extracting(TimeAxis::label).containsExactly("1 min 35 s skipped");
    }

    @Test
    void shouldSpeakOfNodesByNameEvenIfTheNameArrivesLater() {
        add(at(1, "announced 55e2 to aaaa, not bbbb; birch(55e2) 55e21"));
        assertThat(sentences()).singleElement().asString().startsWith("Announced 55e2");
        model.wording().name(BIRCH, "birch");
        model.wording().name(Uid.parseHex("aaaa000000000001"), "one");
        model.wording().name(Uid.parseHex("aaaa000000000002"), "two");
        assertThat(sentences()).containsExactly("Announced birch to aaaa, not bbbb; birch(55e2) 55e21.");
    }

    @Test
    void shouldFilterByEveryWordAndByProtocol() {
        model.wording().name(AMBER, "amber");
        add(
                at(1, "f25c was elected"),
                event(2, BIRCH, "heartbeat", "suspected", "suspects f25c"),
                event(3, AMBER, "heartbeat", "cleared", "f25c answered"));
        model.words("AMBER f25c");
        assertThat(model.log()).extracting(TimelineEntry::number).containsExactly(1L, 3L);
        model.protocol("heartbeat", false);
        assertThat(model.log()).extracting(TimelineEntry::number).containsExactly(1L);
        model.words("");
        model.protocol("heartbeat", true);
        assertThat(model.log()).hasSize(3);
    }

    @Test
    void shouldStayWithinItsLimits() {
        int count = EventOrder.ENTRIES_MAX + 100;
        add(IntStream.range(0, count).mapToObj(i -> at(i, "event")).toArray(TraceEvent[]::new));
        assertThat(model.traced()).hasSize(EventOrder.ENTRIES_MAX);
        assertThat(model.diagram().marks()).hasSize(DiagramLayout.MARKS_MAX);
        assertThat(model.log())
                .hasSize(TimelineModel.SHOWN_MAX)
                .last()
                .extracting(TimelineEntry::atMs)
                .isEqualTo(count - 1L);
    }

    @Test
    void shouldKeepAViewThatDoesNotFollowInPlaceWhenOlderEventsArrive() {
        add(IntStream.range(0, 50)
                .mapToObj(i -> at(100_000 + i * 1_000L, "event"))
                .toArray(TraceEvent[]::new));
        Viewport viewport = new Viewport();
        viewport.resize(800);
        viewport.show(model.diagram());
        assertThat(viewport.toX())
                .as("it follows at first")
                .isEqualTo(model.diagram().width());
        viewport.reveal(model.diagram().mark(20).orElseThrow().x());
        double onScreen = model.diagram().mark(20).orElseThrow().x() - viewport.fromX();
        add(at(1_000, "older"), at(900_000, "newer"));
        viewport.show(model.diagram());
        assertThat(model.diagram().mark(20).orElseThrow().x() - viewport.fromX())
                .isEqualTo(onScreen)
                .isBetween(0.0, 800.0);
    }
}
