package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Election;
import org.gavel.desktop.model.Health;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.Successors;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.screens.ring.Arrows;
import org.gavel.desktop.shell.Pump;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.explain.ElectionAccount.Cause;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays random sequences of kills, restarts, partitions and power cuts, many of them while an election is played, and
 * compares every frame and every result card with what the simulated nodes really did.
 */
@Tag("scaled")
class FaultSequenceTest {
    private static final String AUCTION = "lamp-1";
    private static final int FAULTS = 5;

    /** The app notices a silent failure after two missed heartbeats. */
    private static final long NOTICE_MS = 5_000;

    /** A running node reports a change at once, or with its next heartbeat. */
    private static final long REPORT_MS = 2_500;

    /** The ring is never further behind the present than this while it plays. */
    private static final long BEHIND_MAX_MS = 40_000;

    private final SimulationTruth truth = new SimulationTruth();
    private final Set<Long> checked = new HashSet<>();
    private final List<String> history = new ArrayList<>();
    private long clockMs; 
    private final ElectionPlayer player = new ElectionPlayer(() -> clockMs);
    private WatchedWorld watched;
    private World world;
    private boolean split;

    /** The auctioneer of the newest epoch, and a replacement of it that the app has not presented yet. */
    private Uid auctioneer = Uid.NOBODY;

    private long epoch;
    private Uid unpresented = Uid.NOBODY;
    private long replacedMs;

    private Playback seated;
    private List<Uid> seats;

    static LongStream seeds() {
        
return LongStream.range(0, Boolean.getBoolean("gavel.full") ? 200 : 6);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldShowOnlyWhatWasTrue(long seed) {
        Random random = new Random(seed * 7_919);
        start(seed, 5 + random.nextInt(3));
        for (int i = 0; i < FAULTS; i++) {
            fault(random);
            run(random.nextInt(4) == 0 ? 200 + random.nextInt(1_500) : 3_000 + random.nextInt(9_000));
        }
        heal();
        dead().forEach(watched::restart);
        run(12_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
void shouldPlayTheElectionWhenAPartitionReplacesTheAuctioneer(boolean withManager) {
start(1, 7);
SimulatedNode former = world.active(AUCTION);
partition(withManager ? List.of(former, world.manager()) : List.of(former));
        List<ElectionScript> crowned = new ArrayList<>();
        for (int second = 0; second < 50; second++) {
            run(1_000);
            player.current()
                    .filter(shown -> shown.step().stage() == Stage.PROMISES
                            || shown.step().stage() == Stage.LEADER)
                    .ifPresent(shown -> crowned.add(shown.script()));
        }
        List<Uid> successors = world.livingNodes().stream()
                .filter(node -> node != former && Role.of(node.status().role()) == Role.ACTIVE)
                .map(SimulatedNode::uid)
                .toList();
        assertThat(crowned.stream()
                        .filter(script -> !script.isOfRing() && script.isFinished())
                        .map(ElectionScript::leader)
                        .distinct())
                .hasSize(1).containsExactlyElementsOf(successors);
    }

    private void start(long seed, int nodes) {
        watched = new WatchedWorld(seed);
        world = watched.world();
        world.startNodes(nodes);
        watched.run(6_000, tick -> {});
        world.newClient("sela").start("lamp", 3_600_000);
        watched.run(NOTICE_MS, tick -> truth.record(tick.view().nowMs(), world, false));
    }

    private void fault(Random random) {
        List<SimulatedNode> living = new ArrayList<>(world.livingNodes());
        Collections.shuffle(living, random);
        int choice = random.nextInt(10);
        if (split && choice < 5) {
            heal();
        } else if (2 * living.size() <= world.nodes().size() + 1 || choice < 3 && !dead().isEmpty()) {
            note("restart " + SimulatedNode.names(dead()));
            dead().forEach(watched::restart);
        } else if (choice == 9) {
            note("power cut");
            watched.cutPower();
        } else if (choice >= 7 && !split) {
            partition(living.subList(0, 1 + random.nextInt(living.size() / 2)));
        } else {
            boolean leader = random.nextInt(3) > 0;
            SimulatedNode victim = living.stream()
                    .filter(node -> !leader || Role.of(node.status().role()).leads())
                    .findFirst()
                    .orElse(living.get(0));
            note("kill " + victim.name());
            victim.kill();
        }
    }

    private List<SimulatedNode> dead() {
        return world.nodes().stream().filter(node -> !node.isAlive()).toList();
    }

    private void partition(List<SimulatedNode> side) {
        note("cut off " + SimulatedNode.names(side));
        world.partition(
                side.stream().map(SimulatedNode::host).toList(),
                world.nodes().stream()
                        .filter(node -> !side.contains(node))
                        .map(SimulatedNode::host)
                        .toList());
        split = true;
    }

    private void heal() {
        note("heal");
        world.heal();
        split = false;
    }

    private void note(String fault) {
        history.add(clockMs + " ms: " + fault);
    }

    private void run(long ms) {
        watched.run(ms, tick -> {
            clockMs += Pump.PERIOD_MS;
            ClusterView live = tick.view();
            truth.record(live.nowMs(), world, split);
truth.record(tick.events()); 
            ClusterView shown = player.present(live);
            require(live.nowMs() - shown.nowMs() <= BEHIND_MAX_MS, "the ring hides the present");
            shown.nodes().forEach(node -> checkNode(node, shown));
            checkSeats(shown);
            checkArrows(shown);
            player.outcome().ifPresent(outcome -> checkCard(outcome, live));
            checkReplacements(live);
        });
    }

    private void checkNode(NodeView node, ClusterView shown) {
        long atMs = shown.nowMs();
        Uid uid = node.uid();
        if (!node.health().isLiving()) {
            require(shown.elections().scene().note(uid).isEmpty(), node.name() + " is dead but takes part");
// A restarted node has a new port, and is drawn as starting until the app has discovered it again.
long unnoticedMs = Kind.of(node, shown) == Kind.STARTING ? 2 * NOTICE_MS : NOTICE_MS;
require(truth.ever(atMs - unnoticedMs,
                            atMs,
                            then -> then.split()
                                    || !then.running().containsKey(uid)
                                    || then.running().get(uid).successor() == null),
                    node.name() + " is shown dead but was running");
        } else if (node.health() == Health.ALIVE) {
            require(
                    truth.ever(atMs - NOTICE_MS, atMs, then -> then.running().containsKey(uid)),
                    node.name() + " is shown alive but was dead");
            require(
                    !node.role().leads() || truth.led(uid, atMs - NOTICE_MS, atMs + REPORT_MS),
                    node.name() + " is shown leading but did not");
            if (player.current().isEmpty()
                    && truth.isSteady(atMs - REPORT_MS, atMs)
                    && truth.at(atMs).running().containsKey(uid)) {
                Role role = node.role() == Role.FORMER ? Role.ACTIVE : node.role();
                require(role == truth.at(atMs).running().get(uid).role(), node.name() + " has the wrong role");
            }
        }
    }

    private void checkSeats(ClusterView shown) {
        List<Uid> order = shown.nodes().stream().map(NodeView::uid).toList();
        Playback playing =
                player.current().filter(playback -> !playback.isStalled()).orElse(null);
        require(playing == null || playing != seated || order.equals(seats), "a node moves during an election");
        seated = playing;
        seats = order;
    }

    /**
     * On a whole network that has come to rest, each node has an arrow to its true successor, which is its neighbour.
     */
    private void checkArrows(ClusterView shown) {
        long atMs = shown.nowMs();
        SimulationTruth.Instant then = truth.at(atMs);
        if (player.current().isPresent() || then.split() || !truth.isSteady(atMs - NOTICE_MS, atMs)) {
            return;
        }
        Map<String, String> successors = new HashMap<>();
        then.running().forEach((uid, state) -> successors.put(uid.toString(), state.successor()));
        if (successors.size() < 2 || !new HashSet<>(successors.values()).equals(successors.keySet())) {
            return;
        }
        successors.entrySet().removeIf(link -> link.getKey().equals(link.getValue()));
        Map<String, String> drawn = new HashMap<>();
        Set<Integer> outside = Arrows.outside(shown);
        for (Arrows.Arrow arrow : Arrows.of(shown)) {
            drawn.put(seats.get(arrow.from()).toString(), seats.get(arrow.to()).toString());
            for (int seat = (arrow.from() + 1) % seats.size(); seat != arrow.to(); seat = (seat + 1) % seats.size()) {
                boolean ownRing = Successors.of(shown.nodes())
                        .from(seats.get(arrow.from()).toString())
                        .contains(seats.get(seat).toString());
                require(
                        !ownRing && (outside.contains(seat) || then.running().containsKey(seats.get(seat))),
                        "an arrow passes a node on the circle");
            }
        }
        require(drawn.equals(successors), "the arrows are not the successors");
    }

    /** Each new auctioneer gets steps or a card, unless all nodes of the auction were down before it. */
    private void checkReplacements(ClusterView live) {
        boolean served = false;
        for (SimulatedNode node : world.livingNodes()) {
            NodeStatus status = node.status();
            served |= status.auctionId().equals(AUCTION);
            if (Role.of(status.role()) == Role.ACTIVE
                    && status.auction() != null
                    && status.auction().role().equals("leader")
                    && status.auction().epoch() > epoch) {
                if (!auctioneer.isNobody() && !auctioneer.equals(node.uid())) {
                    unpresented = node.uid();
                    replacedMs = clockMs;
                }
                auctioneer = node.uid();
                epoch = status.auction().epoch();
            }
        }
        auctioneer = served ? auctioneer : Uid.NOBODY;
        if (!served
                || live.elections().scripts().stream()
                        .anyMatch(script -> !script.isOfRing()
                                && script.leader().equals(unpresented)
                                && !script.former().isNobody()
                                && !script.isReElection())) {
            unpresented = Uid.NOBODY;
        }
        require(
                unpresented.isNobody() || clockMs - replacedMs < NOTICE_MS,
                "no election is shown for the new auctioneer");
    }

    private void checkCard(ElectionPlayer.Outcome outcome, ClusterView live) {
        ElectionScript script = outcome.script();
        Optional<Election> summary = live.elections().of(script);
        if (summary.isEmpty() || !checked.add(script.id())) {
            return;
        }
        ResultModel card = ResultModel.of(script, outcome.view(), summary, "");
        long endedMs = summary.get().atMs();
        require(
                truth.led(script.leader(), endedMs - REPORT_MS, endedMs + REPORT_MS),
                card + " names a node that did not lead");
        require(
                card.headline().contains("re-elected") == script.leader().equals(script.former()),
                card + " confuses a re-election");
        require(
                !card.headline().contains("crashed")
                        || truth.ever(0, endedMs, then -> !then.running().containsKey(script.former())),
                card + " invents a crash");
        long troubleMs = truth.lastUndisturbedMs(script.former(), endedMs, NOTICE_MS);
        boolean failed = script.cause() == Cause.ENDED || script.cause() == Cause.SILENT;
        require(
                !failed || summary.get().account().sinceMs() >= troubleMs,
                card + " counts time from before the failure" );
    }

    private void require(boolean condition, String complaint) {
        if (!condition) {
            throw new AssertionError(complaint + " at " + clockMs + " ms, in step "
                    + player.current().map(shown -> shown.step().caption().headline()) + ", after " + history);
        }
    }
}
