package org.gavel.desktop.screens.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.gavel.desktop.feed.FeedBuffer;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.ElectionHistory;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionTraceSource;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lays out seeded simulations in which a bid is placed, and the auctioneer is killed and restarted. */
class DiagramLayoutTest {
    private static final int NODES = 6;

    private final List<TraceEvent> events = new ArrayList<>();
    private final FeedBuffer buffer = new FeedBuffer();
    private final ClusterModel cluster = new ClusterModel();
    private final TimelineModel model = new TimelineModel();
    private World world;
    private Uid killed;
    private long killedAtMs;

    private void simulate(long seed) {
        world = new World(seed, WorldSettings.DEFAULTS.withLasting(true));
        world.traceMessages();
        world.traces(event -> {
            if (!event.isFrom(AuctionTraceSource.CLIENT) && !event.node().isNobody()) {
                events.add(event);
                buffer.events(List.of(event), 0);
            }
        });
        world.startNodes(NODES);
        world.runUntil(world::isSettled, 60_000);
        String auction = await(world.newClient("sam").start("lamp", 600_000)).auctionId();
        SimulatedClient tove = world.newClient("tove");
        await(tove.join(auction));
        pass(1_000);
        await(tove.bid(auction, 55_00));
        pass(1_000);
        await(tove.bid(auction, 20_00));
        pass(1_000);
        SimulatedNode auctioneer = world.active(auction);
        killed = auctioneer.uid();
        killedAtMs = nowMs();
        auctioneer.kill();
        buffer.lost(killed.toString(), auctioneer.self().incarnation(), DownCause.CRASHED, killedAtMs + 20);
        pass(5_000);
        world.restart(auctioneer, false, true);
        pass(4_000);
    }

    /** The first event is the start of a node, at the simulation's time zero. */
    private long nowMs() {
        return events.get(0).atMs() + world.nowMs();
    }

    private <T> T await(CompletableFuture<T> result) {
        assertThat(world.runUntil(result::isDone, 20_000)).isTrue();
        return result.join();
    }

    /** Runs the simulation, and hands the model a tick every 500 ms. */
    private void pass(long ms) {
        for (long passed = 0; passed < ms; passed += 500) {
            world.run(500);
            long nowMs = nowMs();
            world.livingNodes().forEach(node -> buffer.status(node.status(), nowMs));
            FeedFrame frame = buffer.take(nowMs);
            model.absorb(new Tick(cluster.absorb(frame), frame.events(), List.of(), false));
        }
        model.update();
    }

    @Test
    void shouldEndAKilledLeadersLineAtItsCrashIfTheAppSawNeitherThatNorTheRestart() {
        simulate(1);
        TimelineModel late = new TimelineModel();
        FeedBuffer memory = new FeedBuffer();
        ClusterModel opened = new ClusterModel();
        memory.remember(
                events.stream().filter(event -> !event.is(TraceKind.START)).toList());
        for (long laterMs : List.of(0L, ElectionHistory.RECALL_MS)) {
            FeedFrame frame = memory.take(nowMs() + laterMs);
            late.absorb(new Tick(opened.absorb(frame), List.of(), frame.remembered(), false));
        }
        late.update();

        SpaceTimeDiagram diagram = late.diagram();
        double tokenX = diagram.marks().stream()
                .filter(mark ->
                        mark.entry().atMs() >= killedAtMs && Way.of(mark.entry().event()) == Way.TOKEN)
                .mapToDouble(SpaceTimeDiagram.Mark::x)
                .min()
                .orElseThrow();
        assertThat(diagram.spans())
                .filteredOn(span -> span.state() == SpaceTimeDiagram.State.AUCTIONEER
                        && diagram.lanes().get(span.lane()).key().equals(killed))
                .singleElement()
                .satisfies(span -> assertThat(span.toX()).isLessThan(tokenX));
        assertThat(late.log())
                .allSatisfy(entry -> assertThat(entry.logicalTime().isEmpty())
                        .as("%s has no logical time", entry)
                        .isEqualTo(entry.isClient() || entry.number() < 0));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldLabelBidsAndElectionsAndBreakTheLifelineOfTheKilledNode(long seed) {
        simulate(seed);
        SpaceTimeDiagram diagram = model.diagram();
        assertInOrder(model);
        assertThat(diagram.boxes())
                .extracting(box ->
                        box.episode().title() + " " + box.episode().detail().split(" ")[0])
                .containsSubsequence("Bid 55.00 accepted", "Bid 20.00 rejected");
        SpaceTimeDiagram.Box failover = diagram.boxes().get(diagram.boxes().size() - 1);
        assertThat(failover.columns())
                .extracting(SpaceTimeDiagram.Column::name)
                .containsExactly("Crash", "Suspected", "Tokens", "Nominated", "Promises", "New auctioneer");
        String winner = failover.episode().election().account().leader().shortForm();
        assertThat(diagram.arrows())
                .filteredOn(arrow -> arrow.isWinning() && arrow.from().x() > failover.fromX())
                .hasSizeGreaterThanOrEqualTo(3)
                .allMatch(arrow -> arrow.token().equals(winner));
        for (int i = 1; i < diagram.boxes().size(); i++) {
            assertThat(diagram.boxes().get(i).fromX())
                    .isGreaterThan(diagram.boxes().get(i - 1).toX());
        }

        assertThat(diagram.marks())
                .filteredOn(mark -> mark.symbol() == Symbol.CRASH)
                .hasSize(1);
        SpaceTimeDiagram.Mark crash = last(diagram, Symbol.CRASH);
        assertThat(diagram.lanes().get(crash.lane()).key()).isEqualTo(killed);
        assertThat(crash.entry().atMs()).isBetween(killedAtMs, killedAtMs + 20);
        assertThat(diagram.spans())
                .contains(new SpaceTimeDiagram.Span(
                        crash.lane(), crash.x(), last(diagram, Symbol.START).x(), SpaceTimeDiagram.State.DOWN))
                .anyMatch(span -> span.state() == SpaceTimeDiagram.State.AUCTIONEER && span.toX() == crash.x());
    }

    @ParameterizedTest
    @ValueSource(longs = {6, 7})
    void shouldPointNoArrowBackwardsWithSkewedClocksAndLateBatches(long seed) {
        simulate(seed);
        Random random = new Random(seed);
        Map<Uid, Integer> skewMs = new HashMap<>();
        Map<Uid, List<TraceEvent>> batches = new TreeMap<>();
        for (TraceEvent event : events) {
            long atMs = event.atMs() + skewMs.computeIfAbsent(event.node(), node -> random.nextInt(400) - 200);
            batches.computeIfAbsent(event.node(), node -> new ArrayList<>()).add(event.at(atMs, 200));
        }
        TimelineModel skewed = new TimelineModel();
        for (List<TraceEvent> batch : batches.values()) {
            skewed.add(batch);
            skewed.update();
        }
        skewed.routine(true);
        model.routine(true);
        assertInOrder(skewed);
        assertThat(messages(skewed))
                .as("no message is dropped to keep the order")
                .isEqualTo(messages(model));
    }

    @Test
    void shouldEndEveryLifelineAtAPowerCutThoughNoNodeReportsIt() {
        simulate(9);
        long nowMs = nowMs() + 1_000;
        world.livingNodes()
                .forEach(
                        node -> buffer.lost(node.uid().toString(), node.self().incarnation(), DownCause.SILENT, nowMs));
        model.absorb(new Tick(cluster.absorb(buffer.take(nowMs)), List.of(), List.of(), false));
        model.update();
        assertThat(model.diagram().spans())
                .filteredOn(span -> span.toX() == Double.POSITIVE_INFINITY)
                .hasSize(NODES)
                .allMatch(span -> span.state() == SpaceTimeDiagram.State.DOWN);
    }

    @Test
    void shouldNotBreakTheLifelineOfANodeThatWasOnlyFrozen() {
        simulate(9);
        SimulatedNode frozen = world.manager();
        frozen.pause(6_000);
        world.run(500);
        buffer.lost(frozen.uid().toString(), frozen.self().incarnation(), DownCause.SILENT, nowMs());
        model.absorb(new Tick(cluster.absorb(buffer.take(nowMs())), List.of(), List.of(), false));
        model.update();
        assertThat(last(model.diagram(), Symbol.CRASH).note()).isEqualTo(frozen.name() + " stopped responding");
        pass(12_000);
        assertThat(last(model.diagram(), Symbol.CRASH).entry().event().node()).isEqualTo(killed);
    }

    private static long messages(TimelineModel model) {
        return model.diagram().arrows().stream()
                .filter(arrow -> arrow.to() != null)
                .count();
    }

    private static SpaceTimeDiagram.Mark last(SpaceTimeDiagram diagram, Symbol symbol) {
        return diagram.marks().stream()
                .filter(mark -> mark.symbol() == symbol)
                .reduce((first, second) -> second)
                .orElseThrow();
    }

    private static void assertInOrder(TimelineModel model) {
        assertThat(model.log()).extracting(TimelineEntry::atMs).isSorted();
        assertThat(model.diagram().arrows())
                .filteredOn(arrow -> arrow.to() != null)
                .isNotEmpty()
                .allMatch(arrow -> arrow.to().x() - arrow.from().x() > 20);
        assertThat(model.diagram().marks()).isSortedAccordingTo(Comparator.comparingLong(mark -> mark.entry()
                .atMs()));
        List<SpaceTimeDiagram.Mark> fromLeftToRight =
                new ArrayList<>(model.diagram().marks());
        fromLeftToRight.sort(Comparator.comparingDouble(SpaceTimeDiagram.Mark::x));
        assertThat(fromLeftToRight).extracting(mark -> mark.entry().atMs()).isSorted();
    }
}
