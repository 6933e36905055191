package org.gavel.desktop.screens.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.gavel.desktop.feed.FeedFrame;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.Flight;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Step;
import org.gavel.desktop.model.log.ReportedLog;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Over many simulated elections, no presented frame has a new leader before its promises, and no seat moves. */
class ElectionOrderTest {
    /** The seed chooses among 2 offices, 4 failures and 3 kinds of delivery. */
    private static final int COMBINATIONS = 24;

    @Test
    void shouldNeverShowTheNewLeaderBeforeItsPromises() {
        LongStream.of(0, 3, 13, 22).forEach(ElectionOrderTest::check);
    }

    @Test
    @Tag("release")
    void shouldNeverShowTheNewLeaderBeforeItsPromisesInManyElections() {
        LongStream.range(COMBINATIONS, 5 * COMBINATIONS).forEach(ElectionOrderTest::check);
    }

    @Test
    void shouldNotShowAReElectedLeadersNewEntriesBeforeItsLastStep() {
        LongStream.range(0, 2).forEach(ElectionOrderTest::checkReElection);
    }

    private static void checkReElection(long seed) {
        try (SteppedCluster cluster = new SteppedCluster(seed, 5)) {
            cluster.pass(2_500);
            cluster.distort(lateEvents());
            cluster.player().pace(Pace.FAST);
            long before = Frames.lastEpoch(cluster.presented().accounts().ring());
            cluster.onEachFrame(view -> cluster.player()
                    .current()
                    .map(playback -> playback.step().stage())
                    .filter(stage -> stage != Stage.LEADER)
                    .ifPresent(
                            stage -> assertThat(Frames.lastEpoch(view.accounts().ring()))
                                    .as("seed %d: the highest epoch of an entry in %s", seed, stage)
                                    .isLessThanOrEqualTo(before)));
            // The others have no quorum until the manager is back, and its ID is still the highest.
            List<SimulatedNode> down = cluster.call(world -> world.nodes().stream()
                    .sorted(Comparator.comparing(SimulatedNode::uid).reversed())
                    .limit(4)
                    .toList());
            cluster.run(world -> down.forEach(SimulatedNode::kill));
            cluster.pass(2_000);
            cluster.run(world -> down.forEach(node -> world.restart(node, false, true)));
            cluster.until("a re-election is shown", () -> cluster.player()
                    .outcome()
                    .filter(outcome -> outcome.script().isReElection())
                    .isPresent());
        }
    }

    private static void check(long seed) {
        try (SteppedCluster cluster = new SteppedCluster(seed, 6 + (int) (seed % 5))) {
            String auctionId = cluster.startAuction("lamp");
            assertThat(cluster.player().current())
                    .as("first elections are not played")
                    .isEmpty();
            boolean ofRing = seed % 2 == 0;
            long delivery = seed / 8 % 3;
            cluster.player().pace(Pace.FAST);
            if (delivery == 2 && seed % 5 == 0) {
                checkWithoutEvents(cluster, seed, world -> ofRing ? world.manager() : world.active(auctionId));
                return;
            }
            cluster.distort(delivery == 0 ? UnaryOperator.identity() : delivery == 1 ? lateEvents() : someLost());
            Frames frames = new Frames(seed, cluster);
            cluster.onEachFrame(frames::check);
            cluster.run(world -> fail(ofRing ? world.manager() : world.active(auctionId), seed / 2 % 4));
            cluster.until("a result is shown", () -> cluster.player().outcome().isPresent());

            ElectionScript script = cluster.player().outcome().orElseThrow().script();
            assertThat(script.leader())
                    .as("seed %d: the winner", seed)
                    .isEqualTo(cluster.call(world -> (ofRing ? world.manager() : world.active(auctionId)).uid()));
            assertThat(frames.crowned)
                    .as("seed %d: the leaders that were shown", seed)
                    .contains(script.leader());
            if (delivery < 2) {
                assertThat(frames.stages).as("seed %d", seed).containsSubsequence(Stage.OF_ELECTION);
                assertThat(frames.promisedOnScreen)
                        .as("seed %d: promises in flight", seed)
                        .contains(script.leader());
            }
        }
    }

    /** Only the winner's record says how an election went. Without it, the app shows the new leader and no steps. */
    private static void checkWithoutEvents(SteppedCluster cluster, long seed, Function<World, SimulatedNode> leader) {
        cluster.distort(frame -> withEvents(frame, List.of()));
        Set<Uid> before = Frames.leaders(cluster.presented());
        Uid former = cluster.call(leader).uid();
        cluster.onEachFrame(view -> {
            assertThat(view.tokens()).as("seed %d: the tokens", seed).isEmpty();
            assertThat(cluster.player().outcome())
                    .as("seed %d: the result", seed)
                    .isEmpty();
        });
        cluster.run(world -> fail(leader.apply(world), seed / 2 % 4));
        cluster.until("a new leader is shown", () -> Frames.leaders(cluster.presented()).stream()
                .anyMatch(node -> !node.isNobody() && !before.contains(node)));

        assertThat(Frames.leaders(cluster.presented()))
                .as("seed %d: the leaders", seed)
                .contains(cluster.call(leader).uid());
        assertThat(cluster.call(leader).uid()).isNotEqualTo(former);
    }

    private static void fail(SimulatedNode leader, long how) {
        switch ((int) how) {
            case 0 -> leader.kill();
            case 1 -> leader.powerOff();
            case 2 -> leader.isolate(60_000);
            default -> leader.pause(60_000);
        }
    }

    /** Delivers events half a second after the statuses that report their consequences. */
    private static UnaryOperator<FeedFrame> lateEvents() {
        Deque<List<TraceEvent>> delayed = new ArrayDeque<>();
        return frame -> {
            delayed.add(frame.events());
            return withEvents(frame, delayed.size() > 10 ? delayed.poll() : List.of());
        };
    }

    /** Loses every third event. */
    private static UnaryOperator<FeedFrame> someLost() {
        int[] count = {0};
        return frame -> withEvents(
                frame,
                frame.events().stream().filter(event -> ++count[0] % 3 != 0).toList());
    }

    private static FeedFrame withEvents(FeedFrame frame, List<TraceEvent> events) {
        return new FeedFrame(
                frame.nowMs(), frame.reset(), frame.nodes(), events, List.of(), 0, 0, 0, frame.market(), "");
    }

    /** Checks each frame against what the earlier ones have shown. */
    private static final class Frames {
        private final long seed;
        private final StoryPlayer player;
        private final List<Uid> seats;
        private final Set<Uid> allowed = new HashSet<>(Set.of(Uid.NOBODY));
        private final int electionsBefore;
        private final Map<String, Long> epochsBefore = new HashMap<>();
        private final Set<Uid> crowned = new HashSet<>();
        private final Set<Uid> promisedOnScreen = new HashSet<>();
        private final List<Stage> stages = new ArrayList<>();

        Frames(long seed, SteppedCluster cluster) {
            this.seed = seed;
            player = cluster.player();
            seats = seats(cluster.presented());
            allowed.addAll(leaders(cluster.presented()));
            electionsBefore = cluster.presented().elections().all().size();
            cluster.presented()
                    .accounts()
                    .all()
                    .forEach(group -> epochsBefore.put(group.auctionId(), lastEpoch(group)));
        }

        void check(ClusterView view) {
            player.current().ifPresent(playback -> {
                Step step = playback.step();
                if (step.stage() == Stage.LEADER && stages.contains(Stage.PROMISES)) {
                    allowed.add(playback.script().leader());
                }
                stages.add(step.stage());
            });
            view.tokens().stream()
                    .filter(token -> token.kind() == Flight.Kind.PROMISE && token.progress() == 1)
                    .forEach(token -> promisedOnScreen.add(token.to()));
            crowned.addAll(leaders(view));
            assertThat(leaders(view))
                    .as("seed %d after %s", seed, Set.copyOf(stages))
                    .isSubsetOf(allowed);
            assertThat(seats(view)).as("seed %d: the seats", seed).isEqualTo(seats);
            if (!stages.contains(Stage.LEADER)) {
                assertThat(view.elections().all())
                        .as("seed %d: the results", seed)
                        .hasSize(electionsBefore);
                view.accounts().all().forEach(group -> assertThat(lastEpoch(group))
                        .as("seed %d: the highest epoch of an entry after %s", seed, Set.copyOf(stages))
                        .isLessThanOrEqualTo(epochsBefore.get(group.auctionId())));
            }
        }

        private static long lastEpoch(GroupAccount group) {
            return group.members().stream()
                    .flatMap(member -> member.log().stream())
                    .map(ReportedLog::of)
                    .mapToLong(log -> log.epochAt(log.last()))
                    .max()
                    .orElse(0);
        }

        /** Returns everyone whom the ring, an auction's band or the header shows as a leader. */
        private static Set<Uid> leaders(ClusterView view) {
            Set<Uid> leaders = new HashSet<>();
            view.nodes().stream().filter(node -> node.role().leads()).forEach(node -> leaders.add(node.uid()));
            view.groups().forEach(group -> leaders.add(group.active()));
            view.leaders().claims().forEach(claim -> leaders.add(claim.leader()));
            return leaders;
        }

        private static List<Uid> seats(ClusterView view) {
            return view.nodes().stream().map(NodeView::uid).toList();
        }
    }
}
