package org.gavel.desktop.model.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gavel.desktop.model.election.Step;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.StartResult;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays random labs with loss, crashes, returning followers and several nodes on a machine, and compares each story
 * with the datagrams that were really sent. {@code -Dgavel.firstSeed} and {@code -Dgavel.seeds} choose other seeds.
 */
@Tag("release")
class RandomStoriesTest {
    private static final String AUCTION = "lamp-1";
    private static final long STEP_MS = 2_500;

    /** A message may have been on its way for this long, with all its repetitions, when its receiver reports it. */
    private static final long EARLIER_MS = 20_000;

    private static final long LATER_MS = 10_000;

    /** A bid's story is complete after 8 s, and is told again four times a second. */
    private static final long TOLD_WITHIN_MS = 7_000;

    private final StoryBook book = new StoryBook();
    private final Map<Story.Id, Story> stories = new LinkedHashMap<>();
    private final List<TraceEvent> events = new ArrayList<>();
    private final List<SimulatedClient> bidders = new ArrayList<>();
    private final List<SimulatedNode> down = new ArrayList<>();
    private WatchedWorld watched;
    private World world;
    private Random random;
    private long cents = 100_00;

    static LongStream seeds() {
        long first = Long.getLong("gavel.firstSeed", 1);
        return LongStream.range(first, first + Long.getLong("gavel.seeds", TestProfile.size(4, 100)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldDrawOnlyWhatWasSentAndEveryDelivery(long seed) {
        play(seed, 7, 14);
    }

    /** With this seed, a node becomes a follower before the app has heard it. */
    @Test
    void shouldDrawNoArrowToANodeThatTheAppHasNotHeard() {
        play(142_100_298, 7, 14);
    }

    @Test
    void shouldDoSoAtTenTimesTheSize() {
        play(1, 70, 140);
    }

    private void play(long seed, int nodes, int steps) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        watched = new WatchedWorld(seed);
        world = watched.world();
        SentMessages sent = new SentMessages(world, watched.host()::wallClockMs);
        for (int i = 0; i < nodes; i++) {
            startNode();
        }
        until("the ring has formed", world::isSettled);
        run(STEP_MS);
        CompletableFuture<StartResult> started = world.newClient("sara").start("lamp", (steps + 4) * STEP_MS);
        until("the auction has started", started::isDone);
        List.of("anna", "ben", "cleo").forEach(name -> bidders.add(world.newClient(name)));
        world.faults(Faults.NONE.withLoss(List.of(0, 5, 20).get(random.nextInt(3))));
        for (int i = 0; i < steps; i++) {
            step();
            run(STEP_MS);
        }
        world.faults(Faults.NONE);
        down.forEach(node -> watched.restart(node));
        until("the auction has ended", () -> events.stream().anyMatch(new EndTeller()::isAnchor));
        run(LATER_MS);

        stories.values().forEach(story -> checkMessages(story, sent));
        stories.values().stream()
                .filter(story -> story.kind() == StoryKind.BID)
                .forEach(bid -> checkDeliveries(bid, sent));
        assertThat(stories.keySet())
                .extracting(Story.Id::kind)
                .contains(StoryKind.NODE_JOINS, StoryKind.AUCTION_STARTS, StoryKind.AUCTION_ENDS);
        assertThat(events)
                .filteredOn(event -> new FollowerTeller().isAnchor(event) && wasJustAssigned(event))
                .as("each new follower has its story")
                .allMatch(event -> stories.keySet().stream()
                        .anyMatch(id -> id.reporter().equals(event.node()) && id.logicalTime() == event.logicalTime()));
    }

    private boolean wasJustAssigned(TraceEvent caughtUp) {
        return events.stream()
                .anyMatch(event -> event.is(TraceKind.ASSIGNED)
                        && event.node().equals(caughtUp.peer())
                        && event.atMs() <= caughtUp.atMs()
                        && caughtUp.atMs() - event.atMs() <= FollowerTeller.ASSIGNED_MS);
    }

    private void startNode() {
        world.startNode(new Uid(random.nextLong() | 1), "machine-" + (1 + random.nextInt(3)));
    }

    private void step() {
        SimulatedClient bidder = bidders.get(random.nextInt(bidders.size()));
        int kind = random.nextInt(10);
        bidder.bid(AUCTION, cents += 100_00);
        if (kind == 0) {
            bidder.leave(AUCTION);
        } else if (kind == 1) {
            startNode();
        } else if (kind < 5 && !down.isEmpty()) {
            watched.restart(down.remove(0));
        } else if (kind < 5
                && world.active(AUCTION) != null
                && world.followers(AUCTION).size() == 3) {
            SimulatedNode victim =
                    kind == 2 ? world.active(AUCTION) : world.followers(AUCTION).get(random.nextInt(3));
            world.run(random.nextInt(3));
            victim.kill();
            down.add(victim);
        }
    }

    private void run(long ms) {
        watched.run(ms, tick -> {
            events.addAll(tick.events());
            book.absorb(tick);
            book.all().forEach(story -> stories.put(story.id(), story));
        });
    }

    private void until(String what, BooleanSupplier condition) {
        for (long passedMs = 0; !condition.getAsBoolean(); passedMs += 250) {
            assertThat(passedMs).as("time until " + what).isLessThan(180_000);
            run(250);
        }
    }

    private static void checkMessages(Story story, SentMessages sent) {
        for (int i = 0; i < story.steps().size(); i++) {
            Step step = story.steps().get(i);
            Story.Frame frame = story.frames().get(i);
            long lastMs = step.events().stream().mapToLong(TraceEvent::atMs).reduce(step.atMs(), Math::max);
            for (Transfer transfer : frame.transfers()) {
                String what = transfer + " in '" + step.caption().headline() + "' of " + story.id();
                assertThat(sent.has(transfer, step.atMs() - EARLIER_MS, lastMs + LATER_MS))
                        .as("was sent: %s", what)
                        .isTrue();
                assertThat(Stream.of(transfer.from(), transfer.to()))
                        .as("the ends are in the picture: %s", what)
                        .allMatch(end -> end.isNobody()
                                || story.clients().containsKey(end)
                                || frame.picture().node(end).isPresent());
            }
        }
    }

    private static void checkDeliveries(Story bid, SentMessages sent) {
        Map<Uid, Long> drawn = bid.frames().stream()
                .flatMap(frame -> frame.transfers().stream())
                .filter(transfer -> transfer.kind() == Transfer.Kind.DELIVERY)
                .collect(Collectors.groupingBy(Transfer::to, Collectors.counting()));
        Uid auctioneer = bid.id().reporter();
        sent.deliveries(auctioneer, bid.id().entry(), bid.atMs(), bid.atMs() + TOLD_WITHIN_MS)
                .forEach((client, count) -> assertThat(drawn.getOrDefault(client, 0L))
                        .as("deliveries to %s in %s", bid.clients().get(client), bid.id())
                        .isGreaterThanOrEqualTo(Math.min(count, EntrySteps.RESENDS_DRAWN_MAX + 1)));
    }
}
