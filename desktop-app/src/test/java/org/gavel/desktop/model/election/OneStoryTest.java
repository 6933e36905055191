package org.gavel.desktop.model.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.gavel.desktop.model.election.StoryTruth.Traced;
import org.gavel.desktop.shell.snapshot.Handout;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.explain.ElectionMessages;
import org.gavel.protocol.explain.LogicalOrder;
import org.gavel.protocol.explain.MessageKey;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Lets leaders fail in quick succession among skewed and jumping clocks. The nodes' own lines, an app, an app that gets
 * half of the events late, and an {@code explain} that comes afterwards must all tell what the simulator saw, and the
 * apps must draw as many messages as they state. {@code -Dgavel.seed=FIRST -Dgavel.seeds=COUNT} runs other seeds.
 */
@Tag("release")
class OneStoryTest {
    private static final String LAMP = "lamp-1";
    private static final int SEEDS = TestProfile.size(8, 60);

    private static final int CROWD = 10;
    private static final long TICK_MS = 500;
    private static final long HOUR_MS = 3_600_000;
    private static final long[] SKEWS_MS = {0, 3, -150, 150, 900, -HOUR_MS, HOUR_MS};

    /** In this seed, a winner has missed the whole epoch of its predecessor. */
    private static final long MISSED_PREDECESSOR = 108_003_096;
    /** In this one, a restarted node numbers a message as it did in an earlier election. */
    private static final long REUSED_NUMBER = 120_000_073;
    /** In this one, the winning token has also counted hops of the election before. */
    private static final long EARLIER_HOPS = 120_001_387;

    /** The clusters. In the small one, the manager soon serves the auction too. */
    private enum Shape {
        USUAL(7, 3),
        SMALL(4, 3),
        CLASS(30, 1);

        private static final List<Shape> BY_SEED = List.of(USUAL, USUAL, SMALL, USUAL, CLASS);

        private final int nodes;
        private final int faults;

        Shape(int nodes, int faults) {
            this.nodes = nodes;
            this.faults = faults;
        }
    }

    /** Gets every event at once, at its true time. */
    private final ElectionAccounts witness = new ElectionAccounts();

    private final Map<Uid, ElectionAccounts> ownLines = new HashMap<>();
    private final List<StoryReader> apps = new ArrayList<>();
    private final Map<List<Long>, List<Object>> stories = new HashMap<>();
    private final Map<Long, List<Long>> epochs = new HashMap<>();
    private World world;
    private StoryTruth truth;
    private StoryFigures figures;
    private Random random;

    /** The step of the next winner at which it fails too, or null. */
    private TraceKind secondFault;

    static LongStream seeds() {
        long first = Long.getLong("gavel.seed", 1);
        return LongStream.concat(
                LongStream.range(first, first + Long.getLong("gavel.seeds", SEEDS)),
                LongStream.of(MISSED_PREDECESSOR, REUSED_NUMBER, EARLIER_HOPS));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldGiveEveryReaderTheSameTrueStory(long seed) {
        Shape shape = Shape.BY_SEED.get((int) (seed % Shape.BY_SEED.size()));
        int lossPercent = shape == Shape.CLASS ? 20 - (int) (seed / 5 % 5) * 5 : 0;
        start(seed, shape);
        world.network().faults(world.network().faults().withLoss(lossPercent));
        figures = new StoryFigures(truth, lossPercent > 0);
        boolean jumpsFar = seed % 2 == 0;
        for (int i = 0; i < shape.faults; i++) {
            world.in(random.nextLong(12_000), () -> jump(jumpsFar));
            secondFault = random.nextBoolean() ? null : random.nextBoolean() ? TraceKind.PROMISED : TraceKind.SERVING;
            fail(random.nextBoolean() || shape == Shape.CLASS ? world.manager() : world.active(LAMP));
            run(20_000);
        }
        secondFault = null;
        world.network().faults(world.network().faults().withLoss(0));
        StoryReader late = reader("late", null);
        run(14_000);
        List.of(world.manager().foundation(), world.active(LAMP).inside().auctionNumber())
                .forEach(log -> epochs.put(log, truth.epochs(log)));

        checkLogicalTimes();
        ownLines.values().forEach(own -> own.take(Long.MAX_VALUE).forEach(this::check));
        witness.take(Long.MAX_VALUE).stream().filter(this::isFailover).forEach(figures::checkFullList);
        apps.forEach(this::check);
        explain(late).forEach(this::check);
        if (!jumpsFar) {
            apps.forEach(app -> checkOrder(LogicalOrder.of(app.events())));
        }
        assertThat(apps.get(0).elections().all())
                .as("the elections that the first app knows")
                .hasSize(epochs.values().stream().mapToInt(List::size).sum());
    }

    // ---------------------------------------------------------------- the run

    private void start(long seed, Shape shape) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        world = new World(seed, WorldSettings.DEFAULTS.withLasting(true));
        truth = new StoryTruth(world);
        world.traceMessages();
        world.traces(this::onEvent);
        for (int i = 0; i < shape.nodes; i++) {
            world.startNode(new Uid(random.nextLong() | 1), "pc-" + i).host().jumpWallClock(skewMs());
        }
        apps.add(reader("app", null));
        apps.add(reader("unlucky", new Random(seed)));
        for (int i = 0; seed % 7 == 0 && shape == Shape.USUAL && i < CROWD; i++) {
            reader("student-" + i, null);
        }
        run(5_000);
        SimulatedClient seller = world.newClient("sam");
        seller.host().execute(() -> seller.start("lamp", HOUR_MS));
        run(4_000);
    }

    private StoryReader reader(String machine, Random mishaps) {
        return new StoryReader(world, machine, skewMs(), mishaps);
    }

    private long skewMs() {
        return SKEWS_MS[random.nextInt(SKEWS_MS.length)];
    }

    private void jump(boolean far) {
        List<SimulatedNode> nodes = world.livingNodes();
        long ms = far ? HOUR_MS : 50 + random.nextLong(500);
        nodes.get(random.nextInt(nodes.size())).host().jumpWallClock(random.nextBoolean() ? ms : -ms);
    }

    private void onEvent(TraceEvent event) {
        witness.add(event.at(world.nowMs(), 0));
        ownLines.computeIfAbsent(event.node(), node -> ElectionAccounts.ofOneNode())
                .add(event);
        if (secondFault != null && event.is(secondFault)) {
            secondFault = null;
            world.in(random.nextLong(3), () -> truth.living(event.node()).ifPresent(this::fail));
        }
    }

    private void fail(SimulatedNode node) {
        truth.noteFault(node.uid());
        switch (random.nextInt(3)) {
            case 0 -> truth.pause(node, 10_000);
            case 1 -> node.isolate(10_000);
            default -> {
                node.kill();
                world.in(9_000, () -> world.restart(node, false, true));
            }
        }
    }

    private void run(long ms) {
        for (long done = 0; done < ms; done += TICK_MS) {
            world.run(TICK_MS);
            apps.forEach(StoryReader::tick);
        }
    }

    // ---------------------------------------------------------------- the readers

    private void check(StoryReader app) {
        app.elections().all().stream().map(Election::account).forEach(this::check);
        explain(app).forEach(this::check);
        checkDrawings(app);
        for (ElectionScript script : app.scripts()) {
            TraceEvent report =
                    script.nomination() == null ? null : script.nomination().event();
            if (report != null
                    && epochs.containsKey(report.facts().log())
                    && !script.former().isNobody()) {
                assertThat(script.former())
                        .as("the card of epoch %d", report.epoch())
                        .isEqualTo(winner(
                                report.facts().log(), formerEpoch(report.facts().log(), report.epoch())));
            }
        }
    }

    private void checkDrawings(StoryReader app) {

        for (Election election : app.elections().all()) {
            ElectionMessages lcr = election.account().lcr();
            if (isFailover(election.account())) {
                assertThat(app.timeline().arrowsOf(election))
                        .as("the arrows of %s", election.sentence())
                        .isEqualTo(lcr.all().size() - lcr.missingCount());
                Handout handout = new Handout(election);
                assertThat(handout.rows()).hasSize(election.account().messages());
                assertThat(handout.seats())
                        .filteredOn(seat -> seat.note().isEmpty())
                        .allMatch(
                                seat -> seat.uid().compareTo(election.account().leader()) < 0,
                                "has lost to a higher ID");
            }
        }
    }

    /** Reads the events as {@code explain --events} does. */
    private List<ElectionAccount> explain(StoryReader reader) {
        ElectionAccounts accounts = new ElectionAccounts();
        List<ElectionAccount> told = new ArrayList<>();
        accounts.addAll(reader.events(), told::add);
        told.addAll(accounts.take(Long.MAX_VALUE));
        for (ElectionAccount account : told) {
            List<TraceEvent> listed = accounts.events(account);
            assertThat(listed).extracting(TraceEvent::atMs).isSorted();
            checkOrder(listed);
        }
        return told;
    }

    // ---------------------------------------------------------------- the truth

    private void check(ElectionAccount told) {
        if (!epochs.containsKey(told.log())) {
            return; // Nodes that start together may bootstrap a second ring, which they soon abandon.
        }
        assertThat(epochs.get(told.log())).as("%s", told).contains(told.epoch());
        long formerEpoch = formerEpoch(told.log(), told.epoch());
        assertThat(List.of(told.leader(), told.formerEpoch(), told.former()))
                .as("%s", told)
                .containsExactly(winner(told.log(), told.epoch()), formerEpoch, winner(told.log(), formerEpoch));
        List<Object> story = List.of(
                told.cause(),
                told.phases(),
                told.durationMs(),
                told.time().lastHeardMs(),
                told.time().suspicionMs(),
                told.time().electionMs());
        List<Object> earlier = stories.putIfAbsent(List.of(told.log(), told.epoch()), story);
        if (earlier != null) {
            assertThat(story).as("%s", told).isEqualTo(earlier);
        }
        if (isFailover(told)) {
            figures.check(told);
        }
    }

    private boolean isFailover(ElectionAccount told) {
        return epochs.containsKey(told.log())
                && told.formerEpoch() > 0
                && !told.candidates().isEmpty();
    }

    private long formerEpoch(long log, long epoch) {
        return epochs.get(log).stream().filter(one -> one < epoch).reduce(0L, Math::max);
    }

    private Uid winner(long log, long epoch) {
        return truth.step(log, epoch, TraceKind.PROMISED)
                .map(won -> won.event().node())
                .orElse(Uid.NOBODY);
    }

    /** Checks Lamport's condition on every traced message. */
    private void checkLogicalTimes() {
        Map<MessageKey, Long> sent = new HashMap<>();
        for (Traced one : truth.all()) {
            TraceEvent event = one.event();
            if (event.isSending()) {
                sent.putIfAbsent(MessageKey.of(event), event.logicalTime());
            } else if (event.isReceipt()) {
                assertThat(event.logicalTime())
                        .as("%s", event)
                        .isGreaterThan(sent.getOrDefault(MessageKey.of(event), 0L));
            }
        }
    }

    /** A cause has really happened earlier, and has a lower logical time. No such event may be listed later. */
    private void checkOrder(List<TraceEvent> listed) {
        // Of the events listed so far, this keeps those that no other exceeds in both respects.
        TreeMap<Integer, TraceEvent> latest = new TreeMap<>();
        for (TraceEvent event : listed) {
            Optional<Traced> original = truth.original(event);
            if (original.isPresent()) {
                int place = original.get().place();
                Map.Entry<Integer, TraceEvent> after = latest.higherEntry(place);
                if (after != null && after.getValue().logicalTime() > event.logicalTime()) {
                    throw new AssertionError(after.getValue() + " is listed before " + event);
                }
                latest.headMap(place).values().removeIf(before -> before.logicalTime() <= event.logicalTime());
                latest.put(place, event);
            }
        }
    }
}
