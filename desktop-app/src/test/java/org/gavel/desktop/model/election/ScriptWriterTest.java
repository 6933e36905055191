package org.gavel.desktop.model.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.gavel.desktop.model.election.Flight.Fate;
import org.gavel.node.recording.EarlierEvents;
import org.gavel.protocol.explain.NodeNameIndex;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.Test;

class ScriptWriterTest {
    private static final long AUCTION = 42;
    private static final Uid DELTA = uid(0x55e2);
    private static final Uid FJORD = uid(0xb04f);
    private static final Uid AMBER = uid(0xc8d0);
    private static final Uid EMBER = uid(0xe93a);
    private static final List<Uid> RING = List.of(DELTA, FJORD, AMBER);

    private final NodeNameIndex names = new NodeNameIndex();
    private final List<TraceEvent> events = new ArrayList<>();
    private long messages;

    ScriptWriterTest() {
        names.learn(DELTA, "delta");
        names.learn(FJORD, "fjord");
        names.learn(AMBER, "amber");
        names.learn(EMBER, "ember");
        events.add(TraceEvent.of(
                0, DELTA, "heartbeat", "dead", Links.NODE_GROUP, EMBER, "ember is dead" + TraceEvent.KNOWN_ENDED));
    }

    private static Uid uid(long digits) {
        return new Uid(digits << 48);
    }

    private TraceEvent trace(Uid node, String kind, Uid subject, Uid peer, long message, long epoch, List<Uid> nodes) {
        String protocol = message != 0 ? "election" : "replication";
        TraceEvent event = TraceEvent.ofMessage(1, node, protocol, kind, AUCTION, subject, kind, peer, message, "")
                .with(AUCTION, epoch, 0, nodes);
        events.add(event);
        return event;
    }

    /** Runs LCR with all nodes starting, all within one millisecond, so that only causality orders the events. */
    private Uid nominate(List<Uid> ring, long epoch) {
        Deque<TraceEvent> sent = new ArrayDeque<>();
        ring.forEach(node -> sent.add(trace(node, "token-sent", node, next(ring, node), ++messages, epoch, null)));
        while (!sent.isEmpty()) {
            TraceEvent hop = sent.poll();
            int order = hop.subject().compareTo(hop.peer());
            String kind = order == 0 ? "nominated" : order < 0 ? "token-swallowed" : "token-passed";
            trace(hop.peer(), kind, hop.subject(), hop.node(), hop.message(), epoch, order == 0 ? ring : null);
            if (order > 0) {
                sent.add(trace(
                        hop.peer(), "token-sent", hop.subject(), next(ring, hop.peer()), ++messages, epoch, null));
            }
        }
        Uid winner = Collections.max(ring);
        ring.forEach(node -> trace(node, "elected-sent", winner, next(ring, node), ++messages, epoch, null));
        trace(winner, "candidate", Uid.NOBODY, Uid.NOBODY, 0, epoch, null);
        return winner;
    }

    private static Uid next(List<Uid> ring, Uid node) {
        return ring.get((ring.indexOf(node) + 1) % ring.size());
    }

    private void elect(List<Uid> ring, long epoch) {
        Uid winner = nominate(ring, epoch);
        trace(winner, "promised", Uid.NOBODY, Uid.NOBODY, 0, epoch, List.of(ring.get(0), winner));
        trace(winner, "serving", winner, Uid.NOBODY, 0, epoch, null);
    }

    private void fail(long epoch) {
        trace(nominate(RING, epoch), "take-over-failed", Uid.NOBODY, Uid.NOBODY, 0, epoch, null);
    }

    private List<Step> steps(Uid leader) {
        return new ScriptWriter(
                        new ElectionEvidence(
                                AUCTION,
                                EMBER,
                                leader,
                                events.stream().map(new EarlierEvents()::next).toList()),
                        Optional.empty(),
                        names)
                .steps();
    }

    private static List<String> headlines(List<Step> steps) {
        return steps.stream().map(step -> step.caption().headline()).toList();
    }

    @Test
    void shouldExplainAnEmptyTokenWhereItIsSentAndWhereItIsDiscarded() {
        trace(EMBER, "token-sent", Uid.NOBODY, DELTA, ++messages, 2, null);
        trace(DELTA, "token-swallowed", Uid.NOBODY, EMBER, messages, 2, null);

        assertThat(steps(Uid.NOBODY))
                .extracting(Step::caption)
                .filteredOn(caption -> caption.headline().contains("empty token"))
                .hasSize(2)
                .allMatch(caption ->
                        caption.detail().startsWith("An empty token comes from a node that is no candidate."));
    }

    @Test
    void shouldCaptionEachStepWithItsNodesAndIds() {
        elect(RING, 2);
        assertThat(headlines(steps(AMBER)))
                .containsExactly(
                        "ember, the auctioneer, crashes",
                        "delta suspects ember",
                        "delta, fjord and amber send their IDs round the ring",
                        "fjord discards 55e2, because its own ID is higher",
                        "amber discards b04f, because its own ID is higher",
                        "delta passes c8d0 on, because its own ID is lower",
                        "fjord passes c8d0 on, because its own ID is lower",
                        "c8d0 is back at amber, which is nominated",
                        "amber announces its nomination",
                        "amber asks for promises",
                        "delta promises to follow amber",
                        "amber is the new auctioneer");
    }

    @Test
    void shouldLetTheOtherTokensRestWhileOneIsDiscarded() {
        elect(RING, 2);
        List<Flight> flights = steps(AMBER).get(3).flights();
        assertThat(flights)
                .filteredOn(flight -> flight.fate() == Fate.DISCARDED)
                .singleElement()
                .satisfies(flight -> {
                    assertThat(flight.comparison()).isEqualTo("55e2 < b04f");
                    assertThat(flight.progressAt(1)).isEqualTo(1);
                });
        assertThat(flights)
                .filteredOn(flight -> flight.fate() == Fate.PASSED)
                .hasSize(2)
                .allMatch(flight -> flight.progressAt(1) < 1);
    }

    @Test
    void shouldKeepCausalOrderWhenEachNodeReportsInOneBatch() {
        elect(RING, 2);
        events.sort(Comparator.comparing(TraceEvent::node).reversed());
        assertThat(headlines(steps(AMBER)))
                .containsSubsequence(
                        "delta passes c8d0 on, because its own ID is lower",
                        "fjord passes c8d0 on, because its own ID is lower",
                        "c8d0 is back at amber, which is nominated");
    }

    @Test
    void shouldShowTheFirstAndTheSuccessfulAttemptOnly() {
        fail(2);
        List<String> afterOne = headlines(steps(Uid.NOBODY));
        assertThat(afterOne).endsWith("amber does not get enough promises");
        fail(3);
        fail(4);
        assertThat(headlines(steps(Uid.NOBODY))).isEqualTo(afterOne);
        elect(RING, 5);
        List<Step> steps = steps(AMBER);
        assertThat(headlines(steps).subList(0, afterOne.size())).isEqualTo(afterOne);
        assertThat(headlines(steps)).containsOnlyOnce("The election starts again", "amber is the new auctioneer");
        assertThat(steps).extracting(Step::key).doesNotHaveDuplicates();
    }

    @Test
    void shouldLeaveOutAnElectionBeyondAPartition() {
        nominate(List.of(uid(0x1111), uid(0xffff)), 2);
        elect(RING, 2);
        assertThat(headlines(steps(AMBER))).hasSize(12).noneMatch(headline -> headline.contains("ffff"));
    }

    @Test
    void shouldSayThatEventsAreMissingInsteadOfInventingThem() {
        List<Step> steps = steps(AMBER);
        assertThat(steps)
                .extracting(Step::stage)
                .containsExactly(Stage.CRASH, Stage.SUSPECTED, Stage.PROMISES, Stage.LEADER);
        assertThat(steps).allMatch(step -> step.flights().isEmpty());
        assertThat(steps.get(2).caption().detail()).contains("did not reach the app");
    }

    @Test
    void shouldShowEveryTokenOfAHundredNodesWithinHalfAMinute() {
        List<Uid> ring = new ArrayList<>(
                IntStream.rangeClosed(1, 100).mapToObj(ScriptWriterTest::uid).toList());
        Collections.shuffle(ring, new Random(1));
        elect(ring, 2);
        List<Step> steps = steps(uid(100));
        assertThat(steps.stream().mapToLong(Step::durationMs).sum()).isLessThan(30_000);
        assertThat(steps.stream().flatMap(step -> step.flights().stream()))
                .filteredOn(flight -> flight.fate() == Fate.DISCARDED)
                .hasSize(99);
    }

    @Test
    void shouldDrawATokenInOnePlaceWhenANodeOnItsWayReportsNothing() {
        elect(RING, 2);
        events.removeIf(event -> event.node().equals(DELTA));

        assertThat(steps(AMBER)).allSatisfy(step -> assertThat(step.flights())
                .filteredOn(flight -> flight.kind() == Flight.Kind.TOKEN && flight.isVisibleAt(1))
                .extracting(Flight::candidate)
                .doesNotHaveDuplicates());
    }
}
