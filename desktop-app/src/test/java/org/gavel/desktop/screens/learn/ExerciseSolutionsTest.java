package org.gavel.desktop.screens.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.gavel.desktop.feed.steps.DatagramAction;
import org.gavel.desktop.feed.steps.DatagramView;
import org.gavel.desktop.feed.steps.StepFilter;
import org.gavel.desktop.feed.steps.Stepper;
import org.gavel.desktop.screens.learn.lesson.LessonLibrary;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.LoggedBid;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the solution of each exercise on a copy of its cluster. */
@Tag("release")
class ExerciseSolutionsTest {
    private static final String AUCTION = "lamp-1";
    private static final long BID_CENTS = 5_500;
    private static final int STEPS_MAX = 80;

    private PlayedLesson lesson;
    private World world;
    private Stepper stepper;
    private SimulatedNode auctioneer;
    /** These are in the order of their IDs. */
    private List<SimulatedNode> followers;

    private void open(String name, long seed) {
        world = new WatchedWorld(seed).world();
        stepper = new Stepper(world);
        lesson = new PlayedLesson(LessonLibrary.builtIn(name), seed);
        lesson.repetitionOfFirstPage().accept(world);
        auctioneer = world.active(AUCTION);
        followers = world.followers(AUCTION).stream()
                .sorted(Comparator.comparing(SimulatedNode::uid))
                .toList();
    }

    private void stepUntil(BooleanSupplier condition) {
        for (int steps = 0; !condition.getAsBoolean(); steps++) {
            assertThat(steps).isLessThan(STEPS_MAX);
            stepper.step(StepFilter.DEFAULT);
        }
    }

    private List<DatagramView> inFlight(Class<? extends Message> type, SimulatedNode to) {
        return stepper.datagrams().stream()
                .filter(StepFilter.DEFAULT::shows)
                .filter(datagram -> datagram.to().node().equals(to.uid()))
                .filter(datagram ->
                        type.isInstance(datagram.main().orElseThrow().message()))
                .toList();
    }

    private long await(Class<? extends Message> type, SimulatedNode to) {
        stepUntil(() -> !inFlight(type, to).isEmpty());
        return inFlight(type, to).get(0).id();
    }

    private boolean hasBid(SimulatedNode node) {
        return LoggedBid.in(world, node).stream().anyMatch(bid -> bid.cents() == BID_CENTS);
    }

    private void storeBidOnLowestAndKill(int count) {
        stepUntil(() -> hasBid(auctioneer));
        for (int i = 0; i < followers.size(); i++) {
            long append = await(Message.Append.class, followers.get(i));
            stepper.apply(i < count ? DatagramAction.DELIVER : DatagramAction.DROP, append);
            if (i < count) {
                stepper.awaitArrival(append, StepFilter.DEFAULT);
            }
        }
        auctioneer.kill();
        assertThat(followers).filteredOn(this::hasBid).isEqualTo(followers.subList(0, count));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldSaveAnUnansweredBid(long seed) {
        open("14-unanswered-bid.md", seed);
        storeBidOnLowestAndKill(2);
        assertThat(lesson.isSolved()).isFalse();

        stepUntil(() -> world.active(AUCTION) == followers.get(2));

        assertThat(hasBid(followers.get(2))).isTrue();
        assertThat(world.clients()).anyMatch(client -> client.name().equals("Ada") && client.unanswered() == 1);
        assertThat(lesson.isSolved()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldOverwriteAStoredBid(long seed) {
        open("15-overwritten-bid.md", seed);
        storeBidOnLowestAndKill(1);
        SimulatedNode holder = followers.get(0);
        long prepare = await(Message.Prepare.class, holder);
        stepper.apply(DatagramAction.HOLD, prepare);
        await(Message.Append.class, followers.get(1));
        assertThat(lesson.isSolved()).isFalse();
        stepper.apply(DatagramAction.RELEASE, prepare);

        stepUntil(() -> !hasBid(holder));
        assertThat(lesson.isSolved()).isTrue();
        stepUntil(() -> hasBid(holder));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldElectTheHighestIdAlthoughItsTokenIsLost(long seed) {
        open("16-lost-token.md", seed);
        auctioneer.kill();
        stepUntil(() -> !winningTokens().isEmpty());
        long lostMs = world.nowMs();
        stepper.apply(DatagramAction.DROP, winningTokens().get(0).id());

        stepUntil(() -> !winningTokens().isEmpty());
        assertThat(world.nowMs() - lostMs).isEqualTo(50);
        assertThat(lesson.isSolved()).isFalse();
        stepUntil(() -> world.active(AUCTION) == followers.get(2));
        assertThat(lesson.isSolved()).isTrue();
    }

    /** The bid survives each of these runs, and the highest ID wins, but none is what the exercise asks for. */
    @ParameterizedTest
    @ValueSource(strings = {"14-unanswered-bid.md", "15-overwritten-bid.md", "16-lost-token.md"})
    void shouldNotCountAPlainFailoverAsASolution(String name) {
        for (long afterMs : List.of(0L, 3L, 5L, 8L, 2_000L)) {
            open(name, 1);
            world.run(afterMs);
            auctioneer.kill();
            world.run(10_000);
            assertThat(world.active(AUCTION)).isEqualTo(followers.get(2));
            assertThat(lesson.isSolved()).as("killed after %d ms", afterMs).isFalse();
        }
    }

    private List<DatagramView> winningTokens() {
        return tokens(stepper, followers.get(2).uid());
    }

    /** Returns the datagrams in flight that carry a token with this ID. */
    static List<DatagramView> tokens(Stepper stepper, Uid candidate) {
        return stepper.datagrams().stream()
                .filter(datagram -> datagram.messages().stream()
                        .anyMatch(each -> each.message() instanceof Message.Token token
                                && token.candidate().equals(candidate)))
                .toList();
    }
}
