package org.gavel.desktop.screens.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeEpisode;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.Flight;
import org.gavel.desktop.model.election.Step;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionMessage;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.DownCause;
import org.gavel.protocol.monitor.EntrySummary;
import org.gavel.protocol.monitor.LogLine;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Causes random faults in a simulation. It compares each node's episodes and the Activity list with what the simulator
 * did, each replay with its election's story, and each log entry's label across the replicas.
 */
@Tag("release")
class NodeHistoryTest {
    private static final String AUCTION = "lamp-1";
    private static final String USER = "Prof";
    private static final int FAULTS = 4;
    private static final long FRAME_MS = 250;
    /** A silent node is declared dead, and a node that is back is heard, within this time. */
    private static final long NOTICED_MS = 12_000;

    private enum Fault {
        KILL(DownCause.CRASHED, "was killed by " + USER),
        CRASH(DownCause.CRASHED, "crashed"),
        SHUT_DOWN(DownCause.SHUT_DOWN, "shut down"),
        SHUT_DOWN_ON_REQUEST(DownCause.SHUT_DOWN, "was shut down by " + USER),
        PAUSE(DownCause.SILENT, "was paused by " + USER),
        POWER_CUT(DownCause.POWER_OFF, "lost power");

        private final DownCause cause;
        private final String words;

        Fault(DownCause cause, String words) {
            this.cause = cause;
            this.words = words;
        }
    }

    /** What the simulator did to one node. */
    private record Outage(Uid node, Fault fault, long fromMs, long untilMs) {}

    private final SoftAssertions checks = new SoftAssertions();
    private final ActivityModel activity = new ActivityModel();
    private final List<Outage> truth = new ArrayList<>();
    private final Set<Uid> shutDown = new HashSet<>();
    private final Map<List<Long>, EntrySummary> labels = new HashMap<>();
    private WatchedWorld watched;
    private World world;
    private SimulatedClient bidder;
    private long priceCents = 50_00;

    /**
     * In seed 104, a node is back before anybody misses it. In the others, it fails again soon after it has returned at
     * its former address. {@code -Dgavel.seed=FIRST -Dgavel.seeds=COUNT} runs others.
     */
    static LongStream seeds() {
        long first = Long.getLong("gavel.seed", 1);
        long count = Long.getLong("gavel.seeds", TestProfile.size(1, 100));
        return LongStream.concat(
                LongStream.range(first, first + count),
                LongStream.of(104, 131_000_042, 131_000_056, 131_000_076, 131_000_079, 131_000_092));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldRecordWhatTheSimulatorDid(long seed) {
        Random random = new Random(seed * 7_919);
        watched = new WatchedWorld(seed);
        world = watched.world();
        world.startNodes(5);
        run(5_000);
        world.newClient("sela").start("lamp", 3_600_000);
        bidder = world.newClient("tove");
        run(3_000);
        // A node that joins late gets a snapshot, and the manager steps down for its higher ID.
        world.startNode(new Uid(random.nextBoolean() ? -1 : 1));
        run(random.nextInt(8_000) + 2_000);

        SimulatedNode victim = null;
        for (int i = 0; i < FAULTS; i++) {
            victim = victim != null && random.nextBoolean() ? world.node(victim.name()) : victim(random);
            cause(Fault.values()[random.nextInt(random.nextInt(3) == 0 ? 6 : 4)], victim, random);
            compareLabels();
        }
        run(3_000);
        compareEpisodes();
        compareReplays();
        checks.assertAll();
    }

    private SimulatedNode victim(Random random) {
        List<SimulatedNode> leaders = world.livingNodes().stream()
                .filter(node -> Role.of(node.status().role()).leads() || random.nextInt(4) == 0)
                .toList();
        List<SimulatedNode> nodes = leaders.isEmpty() ? world.livingNodes() : leaders;
        return nodes.get(random.nextInt(nodes.size()));
    }

    /** Takes a node down, or all of them, and brings them back. */
    private void cause(Fault fault, SimulatedNode victim, Random random) {
        bidder.bid(AUCTION, priceCents += 10_00);
        run(FRAME_MS);
        List<SimulatedNode> hit = fault == Fault.POWER_CUT ? world.livingNodes() : List.of(victim);
        long fromMs = nowMs();
        long forMs = fault == Fault.PAUSE ? NOTICED_MS : 500 + random.nextInt(4_000);
        switch (fault) {
            case KILL ->
                victim.inject(InjectedFault.of(InjectedFault.Kind.KILL, 0).causedBy(USER));
            case CRASH -> victim.kill();
            case SHUT_DOWN -> {
                victim.terminate();
                shutDown.add(victim.uid());
            }
            case SHUT_DOWN_ON_REQUEST ->
                victim.inject(InjectedFault.of(InjectedFault.Kind.SHUTDOWN, 0).causedBy(USER));
            case PAUSE ->
                victim.inject(InjectedFault.of(InjectedFault.Kind.PAUSE, forMs).causedBy(USER));
            case POWER_CUT -> watched.cutPower();
        }
        run(forMs);
        shutDown.clear();
        hit.forEach(node -> truth.add(new Outage(node.uid(), fault, fromMs, nowMs())));
        hit.stream().filter(node -> !node.isAlive()).forEach(node -> world.restart(node, random.nextBoolean(), true));
        run(fault == Fault.PAUSE || fault == Fault.POWER_CUT ? 8_000 : 3_000 + random.nextInt(3_000));

        String words = hit.size() == 1 ? victim.name() + " " + fault.words : hit.size() + " nodes " + fault.words;
        checks.assertThat(activity().stream()
                        .filter(entry -> entry.kind() == ActivityEntry.Kind.DOWN && entry.atMs() >= fromMs)
                        .map(ActivityEntry::headline))
                .as("the Activity list after %s", fault)
                .containsExactly(words);
    }

    private long nowMs() {
        return watched.host().wallClockMs();
    }

    private List<ActivityEntry> activity() {
        return activity.entries(watched.view(), List.of(), List.of(), List.of(), StoryLines.NONE);
    }

    private void run(long ms) {
        for (long done = 0; done < ms; done += FRAME_MS) {
            world.run(FRAME_MS);
            Tick tick = watched.tick();
            activity.absorb(tick);
            tick.view().nodes().stream()
                    .filter(node -> shutDown.contains(node.uid()) && node.health() != NodeHealth.DEAD)
                    .forEach(node -> checks.fail("%s has shut down, but is %s", node.name(), node.health()));
        }
    }

    private void compareEpisodes() {
        for (SimulatedNode node : world.nodes()) {
            List<Outage> real =
                    truth.stream().filter(one -> one.node().equals(node.uid())).toList();
            List<NodeEpisode> seen = watched.view().episodes().stream()
                    .filter(one -> one.node().equals(node.uid()))
                    .sorted(Comparator.comparingLong(NodeEpisode::fromMs))
                    .toList();
            checks.assertThat(seen.stream().map(one -> one.cause() + ": " + one.predicate(false)))
                    .as("the episodes of %s", node.name())
                    .containsExactlyElementsOf(real.stream()
                            .map(one -> one.fault().cause + ": " + one.fault().words)
                            .toList());
            for (int i = 0; i < real.size() && real.size() == seen.size(); i++) {
                Outage outage = real.get(i);
                checks.assertThat(seen.get(i).fromMs())
                        .as("the start of %s", outage)
                        .isBetween(outage.fromMs(), outage.untilMs());
                checks.assertThat(seen.get(i).untilMs())
                        .as("the end of %s", outage)
                        .isBetween(outage.untilMs(), outage.untilMs() + NOTICED_MS);
                checks.assertThat(seen.get(i).witnesses())
                        .noneMatch(witness -> witness.uid().equals(node.uid()));
            }
        }
    }

    /** A replay shows the tokens that its story lists, and nobody suspects a leader that gave notice. */
    private void compareReplays() {
        ClusterView view = watched.view();
        for (ElectionScript script : view.elections().scripts()) {
            view.elections()
                    .of(script)
                    .filter(story -> story.account().former().equals(script.former()))
                    .ifPresent(story -> {
                        ElectionAccount account = story.account();
                        checks.assertThat(script.steps().equals(story.steps()))
                                .as("the replay of '%s' has the story's steps", story.sentence())
                                .isTrue();
                        checks.assertThat(script.steps().stream()
                                        .flatMap(step -> step.flights().stream())
                                        .filter(flight -> flight.kind() == Flight.Kind.ANNOUNCEMENT))
                                .as("the announcements of '%s'", story.sentence())
                                .hasSizeLessThanOrEqualTo(account.lcr().count(ElectionMessage.Kind.ANNOUNCEMENT));
                        if (account.shutDown() || account.cause() == ElectionAccount.Cause.YIELDED) {
                            checks.assertThat(script.steps().stream().flatMap(NodeHistoryTest::words))
                                    .as("the replay of '%s'", story.sentence())
                                    .noneMatch(words -> words.contains("suspect"));
                        }
                        boolean hasShutDown = truth.stream()
                                .filter(one -> one.node().equals(account.former()) && one.fromMs() <= account.atMs())
                                .reduce((first, second) -> second)
                                .filter(one -> one.fault().cause == DownCause.SHUT_DOWN)
                                .isPresent();
                        checks.assertThat(account.shutDown() && !hasShutDown)
                                .as("'%s' names a shutdown that did not happen", story.sentence())
                                .isFalse();
                    });
        }
    }

    private static Stream<String> words(Step step) {
        return Stream.concat(Stream.of(step.caption().headline()), step.cast().notes().values().stream());
    }

    /** Compares the committed entries, also with what any replica has called them earlier. */
    private void compareLabels() {
        Set<Long> groups = new HashSet<>(Set.of(Links.RING_GROUP));
        watched.view()
                .elections()
                .all()
                .forEach(story -> groups.add(story.account().group()));
        for (SimulatedNode node : world.livingNodes()) {
            for (long group : groups) {
                LogPage page = node.logPage(new LogPage.Query(group, 0));
                for (LogLine line : page.lines()) {
                    EntrySummary known = line.index() > page.commitIndex()
                            ? null
                            : labels.putIfAbsent(List.of(group, line.epoch(), line.index()), line.summary());
                    if (known != null && !known.equals(line.summary())) {
                        checks.fail(
                                "entry %d is %s on %s, and %s elsewhere",
                                line.index(), line.summary(), node.name(), known);
                    }
                }
            }
        }
    }
}
