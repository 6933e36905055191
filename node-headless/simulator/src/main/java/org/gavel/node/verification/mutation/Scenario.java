package org.gavel.node.verification.mutation;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.trace.TraceProtocol;

/**
 * A small simulated auction that is easy to follow: a few nodes, one lamp, three bidders and one {@link FaultScript}. A
 * {@link SafetyObserver} detects failures.
 *
 * <p>It runs in both the patched and the normal class loader, so its input and output are JSON text.
 */
public final class Scenario {
    private static final String ITEM = "lamp";
    private static final List<String> SELLERS = List.of("ann", "ben");
    private static final List<String> BIDDERS = List.of("mia", "tom", "zoe");
    private static final Gson GSON = new Gson();
    static final long HEARTBEAT_MS = 500;
    private static final long SETTLE_MS = 20_000;
    private static final long OPEN_MS = 10_000;
    private static final long LONG_SALE_MS = 600_000;
    /** The recording continues for this long after a failure, so that messages in flight arrive. */
    private static final long TAIL_MS = 1_000;

    private final ScenarioInput input;
    private final SplittableRandom random;
    private final World world;
    private final ScenarioRecorder recorder;
    private final SafetyObserver observer;
    private final List<SimulatedClient> sellers = new ArrayList<>();
    private final List<SimulatedClient> bidders = new ArrayList<>();

    private Scenario(ScenarioInput input) {
        this.input = input;
        random = new SplittableRandom(input.seed());
        WorldSettings defaults = WorldSettings.DEFAULTS;
        world = new World(
                input.seed(),
                new WorldSettings(
                        "evening-" + input.seed(),
                        HEARTBEAT_MS,
                        defaults.founders(),
                        0,
                        defaults.items(),
                        input.faultScript().needsDisks(),
                        0,
                        null));
        recorder = new ScenarioRecorder(world, input.recorded(), input.tieBreak());
        world.network().onFailure((host, failure) -> {
            host.crash();
            recorder.tell(
                    host.name() + " receives a message that contradicts its own state, and exits rather than continue");
        });
        observer = new SafetyObserver(world, recorder, input.faultScript().targetsStart());
    }

    /**
     * Runs a scenario.
     *
     * @param input the {@link ScenarioInput} as JSON
     * @return the {@link ScenarioResult} as JSON
     */
    public static String play(String input) {
        return GSON.toJson(new Scenario(GSON.fromJson(input, ScenarioInput.class)).play());
    }

    private ScenarioResult play() {
        world.startNodes(input.faultScript().nodes());
        SELLERS.forEach(name -> sellers.add(world.newClient(name)));
        BIDDERS.forEach(name -> bidders.add(world.newClient(name)));
        boolean ready = world.runUntil(world::isSettled, SETTLE_MS);
        if (!input.faultScript().targetsStart()) {
            start(0, LONG_SALE_MS);
            ready &= world.runUntil(() -> bidders.stream().allMatch(observer::hasJoined), OPEN_MS);
        }
        if (!ready) {
            throw new IllegalStateException("the nodes of seed " + input.seed() + " did not form a cluster");
        }
        recorder.begin();
        nextBid(0, random.split());
        SplittableRandom own = random.split();
        in(200 + random.nextLong(600), () -> input.faultScript().inject(this, own));
        if (world.runUntil(observer::hasViolation, input.longestMs()) && input.recorded()) {
            world.run(TAIL_MS);
        }
        recorder.end();
        return observer.result();
    }

    /**
     * Schedules a bid. It uses the same random numbers whether or not the bid is left out, so later bids do not change.
     */
    private void nextBid(int number, SplittableRandom own) {
        SimulatedClient bidder = bidders.get(own.nextInt(bidders.size()));
        in(60 + own.nextLong(240), () -> {
            // A bidder that is waiting for an answer does not bid again.
            if (!input.leftOut().contains(number)
                    && !observer.hasViolation()
                    && observer.hasJoined(bidder)
                    && bidder.unanswered() == 0) {
                observer.bids(number);
                bidder.host().execute(() -> bidder.bid(observer.auctionOf(bidder), observer.minimumCents(bidder)));
            }
            nextBid(number + 1, own);
        });
    }

    // ---------------------------------------------------------------- helpers for fault scripts

    World world() {
        return world;
    }

    void in(long ms, Runnable action) {
        world.in(ms, action);
    }

    void tell(String sentence) {
        recorder.tell(sentence);
    }

    /** Records which nodes are now cut off from all others, so that the app can draw the partition. */
    void recordCut(List<SimulatedNode> nodes) {
        recorder.cutOff(nodes);
    }

    SimulatedNode active() {
        return world.livingNodes().stream()
                .filter(n -> n.inside().isActive())
                .findFirst()
                .orElseThrow();
    }

    List<SimulatedNode> followers() {
        return world.livingNodes().stream()
                .filter(n -> n.inside().auctionId() != null && !n.inside().isActive())
                .toList();
    }

    /** Returns the hosts of the seller and the bidders on one of the two sides. */
    List<SimulatedHost> clientHosts(int side) {
        List<SimulatedHost> here = new ArrayList<>(List.of(sellers.get(side).host()));
        bidders.stream().filter(b -> sideOf(b) == side).forEach(b -> here.add(b.host()));
        return here;
    }

    private int sideOf(SimulatedClient bidder) {
        return input.faultScript().targetsStart() ? bidders.indexOf(bidder) % 2 : 0;
    }

    /** Makes a seller start an auction for the lamp. The bidders on the same side join it. */
    void start(int seller, long durationMs) {
        SimulatedClient client = sellers.get(seller);
        client.host().execute(() -> client.start(ITEM, durationMs).thenAccept(started -> bidders.stream()
                .filter(b -> sideOf(b) == seller)
                .forEach(b -> b.host().execute(() -> b.join(started.auctionId())))));
    }

    /** Runs the action this long after the next bid is accepted. */
    void afterAnswer(long ms, Runnable action) {
        observer.onAccepted(() -> in(ms, action));
    }

    /** Runs the action once, when the auctioneer's successor has a quorum of promises. */
    void whenPromised(Consumer<SimulatedNode> action) {
        boolean[] done = {false};
        world.network()
                .onTrace(
                        e -> !done[0]
                                && e.isFrom(TraceProtocol.REPLICATION)
                                && e.is(TraceKind.PROMISED)
                                && e.group() != Links.RING_GROUP,
                        e -> {
                            done[0] = true;
                            action.accept(world.nodes().stream()
                                    .filter(n -> n.uid().equals(e.node()))
                                    .findFirst()
                                    .orElseThrow());
                        });
    }
}
