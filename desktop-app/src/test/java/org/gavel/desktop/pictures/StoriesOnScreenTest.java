package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Stages each story, replays it from the Activity list in a window of a laptop's size, and reads every step. With
 * {@code -Dgavel.review=FOLDER}, it saves a picture of each.
 */
@Tag("release")
class StoriesOnScreenTest {
    private static final String STEPS = "election-steps";
    private static final long AUCTION_MS = 600_000;

    private Studio studio;
    private String auctionId;

    @BeforeEach
    void open() {
        studio = new Studio(1_366, 768);
        studio.dismissBidders();
        TestWindow.run(() -> studio.app()
                .preferences()
                .set(studio.app()
                        .preferences()
                        .get()
                        .withGuideHidden(true)
                        .withReducedMotion(true)
                        .withDark(false)));
    }

    @AfterEach
    void close() {
        studio.close();
    }

    private <T> T as(String name, Function<AuctionClient, CompletableFuture<T>> request) {
        return studio.answer(studio.inWorld(world -> request.apply(studio.bidder(world, name))));
    }

    private void start(long durationMs) {
        auctionId = as("Sara", client -> client.start(StartRequest.of("lamp", durationMs)))
                .auctionId();
        studio.passUntil(
                "the auction is shown", () -> studio.view().group(auctionId).isPresent());
        studio.pass(4_000);
    }

    private void bid(String name, long cents) {
        as(name, client -> client.bid(auctionId, cents, null));
        studio.watch(500);
        studio.pass(3_500);
    }

    /** Replays the story of this line step by step, and returns the captions. */
    private List<String> replay(String headline, String... stages) {
        studio.replay(headline);
        TestWindow.await("the steps are shown", () -> studio.shows(STEPS));
        assertThat(TestWindow.call(() -> studio.texts(".stage")))
                .map(name -> name.replaceFirst("^\\d+ +", ""))
                .containsExactly(stages);
        studio.press("election-play");
        List<String> captions = new ArrayList<>();
        while (TestWindow.call(() -> studio.shows(STEPS))) {
            TestWindow.pass(100);
            captions.add(studio.text("election-caption").replaceAll("\\p{Cf}", ""));
            review(headline + "-" + (100 + captions.size()));
            assertThat(TestWindow.call(() -> Legibility.check(studio.app().scene(), Sample.USUAL)))
                    .as("step %d of %s", captions.size(), captions)
                    .isEmpty();
            studio.press("election-step");
            studio.awaitTick();
        }
        return captions;
    }

    private void review(String name) {
        String folder = System.getProperty("gavel.review", "");
        if (!folder.isEmpty()) {
            TestWindow.call(() -> {
                PngFile.write(studio.app().scene().snapshot(null), Path.of(folder, name.replace(' ', '-') + ".png"));
                return null;
            });
        }
    }

    private void assertSteps(List<String> captions, String... parts) {
        assertThat(String.join("\n", captions)).containsSubsequence(parts);
    }

    @Test
    void shouldShowANodeFindTheRingAndJoinIt() {
        String name =
                studio.inWorld(world -> world.startNode(new Uid(0x1111L << 48)).name());
        studio.pass(5_000);

        assertSteps(
                replay(name + " joined the ring", "Hello", "Answers", "Join request", "Log", "New view"),
                name + " is in no ring, so it broadcasts Hello",
                "7 members answer",
                "asks the manager, birch",
                "the ring's log",
                "includes " + name);
    }

    @Test
    void shouldEndTheJoinOfTheHighestIdWithItsElection() {
        String name =
                studio.inWorld(world -> world.startNode(new Uid(0xffeeL << 48)).name());
        studio.passUntil("it has taken over", () -> studio.view()
                .elections()
                .latest()
                .filter(election ->
                        studio.view().nameOf(election.account().leader()).equals(name))
                .isPresent());
        studio.pass(1_000);
        studio.press("election-skip");

        assertSteps(
                replay(name + " joined the ring", "Hello", "Answers", "Join request", "Log", "New view", "Election"),
                "includes " + name,
                name + " is the new manager");
    }

    @Test
    void shouldPlayTheJoinOfANodeThatTheUserHasAdded() {
        TestWindow.run(() -> ((MenuButton) studio.app().scene().lookup("#" + Ids.START_NODE))
                .getItems().stream()
                        .filter(item -> item.getText().contains("lowest"))
                        .forEach(MenuItem::fire));

        studio.passUntil("its story plays", () -> studio.shows(STEPS));

        assertThat(studio.text("election-caption")).contains("broadcasts Hello");
    }

    @Test
    void shouldShowAnAuctionGetItsNodesAndItsAuctioneer() {
        start(AUCTION_MS);

        assertSteps(
                replay("Auction started", "Request", "Idle nodes", "Election", "Answer"),
                "Sara asks the manager, birch, to start Banker's lamp",
                "birch assigns",
                "the address of the auctioneer, ember");
    }

    @Test
    void shouldShowABidReachEveryParticipant() {
        start(AUCTION_MS);
        bid("Anna", 40_00);
        bid("Ben", 45_00);
        bid("Anna", 50_00);

        assertSteps(
                replay("up to 50.00", "Submit", "Order", "Store", "Commit", "Multicast", "Deliver"),
                "Anna sends a bid of 50.00 to the auctioneer, ember",
                "stored it",
                "the bid is accepted",
                "multicasts entry",
                "Ben",
                "acknowledged");
    }

    @Test
    void shouldShowTheSameStagesOnTheTimelineAndReplayFromThere() {
        start(AUCTION_MS);
        bid("Anna", 40_00);
        bid("Anna", 45_00);
        studio.inWorld(world -> world.startNode(new Uid(0x1111L << 48)));
        studio.pass(3_000);
        studio.open(ScreenId.TIMELINE);
        studio.pass(1_000);
        review("timeline");

        studio.passUntil(
                "the join has a button", () -> timelineButton("joined the ring").isPresent());
        TestWindow.run(() -> timelineButton("joined the ring").orElseThrow().fire());

        TestWindow.await("its steps are shown", () -> studio.shows(STEPS));
        assertThat(studio.text("election-caption")).contains("broadcasts Hello");
    }

    private Optional<Button> timelineButton(String title) {
        return studio.button(".replay-election", title);
    }

    @Test
    void shouldShowABidderJoinAndLeave() {
        start(AUCTION_MS);
        bid("Ben", 40_00);
        as("Ben", client -> client.leave(auctionId));
        studio.pass(1_000);

        assertSteps(
                replay("Ben joined", "Search", "Answer", "Catch up", "Submit", "Commit", "Multicast"),
                "Ben asks all nodes",
                "ember answers",
                "Ben is a bidder");
        assertSteps(replay("Ben left", "Submit", "Commit", "Multicast"), "Ben asks to leave", "Ben has left");
    }

    @Test
    void shouldShowAFollowerBeingReplaced() {
        start(AUCTION_MS);
        bid("Ben", 40_00);
        studio.inWorld(world -> {
            world.node("cedar").kill();
            return null;
        });
        studio.pass(12_000);

        assertSteps(
                replay("became a follower", "Reason", "Request", "Idle node", "Catch up", "Vote"),
                "cedar has crashed",
                "ember asks the manager for a follower",
                "has stored every entry",
                "a voter");
    }

    @Test
    void shouldShowBiddersFindTheNewAuctioneer() {
        start(AUCTION_MS);
        bid("Ben", 40_00);
        studio.inWorld(world -> {
            world.node("ember").kill();
            return null;
        });
        bid("Ben", 45_00);
        studio.pass(8_000);
        studio.press("election-skip");

        assertSteps(
                replay("reconnected", "Search", "Answer", "Catch up"),
                "asks all nodes for the auctioneer",
                "amber answers",
                "asks for the entries from");
    }

    @Test
    void shouldShowABidderWhoWasCutOffFetchWhatSheHasMissed() {
        start(AUCTION_MS);
        bid("Cleo", 40_00);
        studio.inWorld(world -> {
            List<SimulatedHost> cleo = world.clients().stream()
                    .filter(client -> client.name().equals("Cleo"))
                    .map(SimulatedClient::host)
                    .toList();
            world.partition(
                    cleo, world.nodes().stream().map(SimulatedNode::host).toList());
            return null;
        });
        studio.pass(6_000);
        bid("Ben", 45_00);
        studio.inWorld(world -> {
            world.heal();
            return null;
        });

        assertSteps(
                replay("Cleo is back", "Search", "Answer", "Catch up"),
                "Cleo asks for the entries from 5 on",
                "ember sends entries 5 to 6");
    }

    @Test
    void shouldShowAnAuctionEndAndFreeItsNodes() {
        start(20_000);
        bid("Ben", 40_00);
        studio.passUntil("the auction is over", () -> studio.view().groups().isEmpty());
        studio.pass(2_000);

        assertSteps(
                replay("Auction ended", "Close", "Notice", "Result", "Idle again"),
                "closes Banker's lamp",
                "multicasts",
                "sends the result to the manager",
                "are free again");
    }
}
