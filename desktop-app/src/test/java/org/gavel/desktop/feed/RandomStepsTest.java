package org.gavel.desktop.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.gavel.desktop.feed.steps.DatagramAction;
import org.gavel.desktop.feed.steps.DatagramView;
import org.gavel.desktop.feed.steps.PausedInstant;
import org.gavel.desktop.feed.steps.StepFilter;
import org.gavel.desktop.feed.steps.StepReport;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeHealth;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.host.simulation.RunPosition;
import org.gavel.protocol.host.simulation.Transit;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.Envelope;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.MessageCodec;
import org.gavel.testing.TestProfile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("release")
class RandomStepsTest {
    private static final int MOVES = 40;

    private final ClusterModel model = new ClusterModel();
    private final MessageCodec codec = new MessageCodec();
    private PausedAuction auction;
    private SimulatedFeed feed;

    private record Shown(
            long hash,
            RunPosition position,
            List<NodeReport> nodes,
            List<String> datagrams,
            String bids,
            StepReport report) {}

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("gavel.seeds", TestProfile.size(2, 6)));
    }

    private void open(long seed) {
        auction = new PausedAuction(seed, "Sam");
        feed = auction.feed();
    }

    @AfterEach
    void close() {
        auction.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldShowTheSimulatorsStateAndRestoreItExactly(long seed) {
        open(seed);
        Random random = new Random(seed);
        Deque<Shown> earlier = new ArrayDeque<>();
        Shown now = check();
        for (int move = 0; move < MOVES; move++) {
            if (!earlier.isEmpty() && random.nextInt(5) == 0) {
                feed.back();
                now = check();
                assertThat(now).as("seed %d, move %d", seed, move).isEqualTo(earlier.pop());
            } else {
                earlier.push(now);
                move(random, move);
                now = check();
            }
        }
    }

    private void move(Random random, int move) {
        StepFilter filter = new StepFilter(random.nextInt(8) == 0, random.nextBoolean());
        feed.filter(filter);
        List<DatagramView> flying = feed.instant().orElseThrow().datagrams().stream()
                .filter(filter::shows)
                .toList();
        SimulatedNode node = auction.look(world -> world.nodes().get(random.nextInt(7)));
        int choice = random.nextInt(20);
        if (choice == 0) {
            if (node.isAlive()) {
                feed.nodes().kill(node.uid());
            } else {
                feed.nodes().restart(node.uid());
            }
        } else if (choice == 1) {
            feed.nodes().inject(Map.of(node.uid(), InjectedFault.of(InjectedFault.Kind.ISOLATE, 8_000)));
        } else if (choice == 2) {
            feed.awaitTimer();
        } else if (choice >= 12) {
            feed.step();
        } else if (flying.isEmpty()) {
            feed.house().bid(PausedAuction.ID, 5_000 + 1_000L * move, null);
        } else {
            feed.handle(
                    DatagramAction.values()[random.nextInt(DatagramAction.values().length)],
                    flying.get(random.nextInt(flying.size())).id());
        }
    }

    /** Compares what the screens are given with the simulator. */
    private Shown check() {
        return auction.look(world -> {
            FeedFrame frame = feed.take();
            ClusterView view = model.absorb(frame);
            PausedInstant instant = feed.instant().orElseThrow();
            world.nodes().forEach(node -> checkNode(node, view.node(node.uid()).orElseThrow()));
            List<Transit> transits = world.network().transits().all().stream()
                    .filter(transit -> !transit.isSurvey())
                    .toList();
            assertThat(instant.datagrams()).hasSameSizeAs(transits);
            List<String> datagrams = IntStream.range(0, transits.size())
                    .mapToObj(i ->
                            checkDatagram(transits.get(i), instant.datagrams().get(i)))
                    .toList();
            return new Shown(
                    world.network().traceHash(),
                    world.network().position(),
                    frame.nodes(),
                    datagrams,
                    feed.sentBids(PausedAuction.ID).toString(),
                    instant.report());
        });
    }

    private static void checkNode(SimulatedNode node, NodeView shown) {
        if (!node.isAlive()) {
            assertThat(shown.health()).isEqualTo(NodeHealth.DEAD);
            return;
        }
        assertThat(shown.status()).isEqualTo(node.status());
        assertThat(Role.of(shown.status().role()) == Role.ACTIVE)
                .isEqualTo(node.inside().isActive());
        assertThat(Role.of(shown.status().role()) == Role.INM)
                .isEqualTo(node.inside().isManager());
        if (node.inside().auctionGroup() != null) {
            assertThat(shown.status().auction().lastIndex())
                    .isEqualTo(node.inside().auctionGroup().lastIndex());
        }
    }

    /** Encoding what is shown must give the bytes that are in flight. */
    private String checkDatagram(Transit transit, DatagramView shown) {
        assertThat(List.of(shown.from().name(), shown.to().name()))
                .containsExactly(transit.from().name(), transit.to().name());
        if (!shown.header().has(DatagramHeader.FRAGMENT)) {
            byte[] bytes = new byte[transit.bytes().length];
            shown.header().write(bytes);
            int at = DatagramHeader.BYTES;
            for (Envelope envelope : shown.messages()) {
                at = DatagramCodec.putMessage(bytes, at, codec.encode(envelope.group(), envelope.message()));
            }
            DatagramCodec.protect(bytes, bytes.length);
            assertThat(bytes).isEqualTo(transit.bytes());
        }
        return shown.id() + " " + shown.held() + " " + HexFormat.of().formatHex(transit.bytes());
    }

    @Test
    void shouldAnswerABidThatWaitsAcrossAStepBackAndFailOneThatIsUndone() {
        open(7);
        CompletableFuture<BidResult> kept = feed.house().bid(PausedAuction.ID, 5_000, null);
        CompletableFuture<BidResult> undone = feed.house().bid(PausedAuction.ID, 9_000, null);
        feed.back();
        auction.pass(100);
        assertThat(kept).isCompletedWithValueMatching(BidResult::accepted);
        assertThat(undone).isCompletedExceptionally();
        assertThat(auction.holdersOf(9_000)).isEmpty();
    }

    @Test
    void shouldResumeAWatchAfterAStepBackWithoutChangingTheRun() {
        open(7);
        List<AuctionEvent> first = new ArrayList<>();
        List<AuctionEvent> second = new ArrayList<>();
        feed.house().watch(PausedAuction.ID, first::add);
        feed.house().bid(PausedAuction.ID, 5_000, null);
        auction.pass(100);
        feed.step();
        long hash = check().hash();
        feed.back();
        feed.house().watch(PausedAuction.ID, second::add);
        feed.step();
        assertThat(check().hash()).isEqualTo(hash);
        assertThat(second).isNotEmpty().hasToString(first.toString());
    }

    @Test
    void shouldReplayRandomCrashes() {
        open(7);
        feed.crashes(12);
        auction.pass(20_000);
        Shown before = check();
        feed.step();
        feed.back();
        assertThat(check()).isEqualTo(before);
        assertThat(before.nodes()).anyMatch(NodeReport::isLost);
    }

    @Test
    void shouldStayWhereItIsIfTheReplayDiffers() {
        open(7);
        AtomicInteger runs = new AtomicInteger();
        feed.script(
                world -> world.nodes().get(runs.getAndIncrement() == 0 ? 0 : 1).pause(3_000));
        auction.pass(4_000);
        feed.step();
        long hash = check().hash();
        feed.back();
        assertThat(check().hash()).isEqualTo(hash);
        assertThat(feed.instant().orElseThrow().canGoBack()).isFalse();
    }
}
