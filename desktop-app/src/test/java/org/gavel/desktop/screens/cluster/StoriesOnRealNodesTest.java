package org.gavel.desktop.screens.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import org.gavel.desktop.feed.AppHistory;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.LiveFeed;
import org.gavel.desktop.feed.LocalNodes;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.story.Story;
import org.gavel.desktop.model.story.StoryKind;
import org.gavel.desktop.shell.MainWindow;
import org.gavel.desktop.testing.LiveWindow;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Causes every story on real node processes, with a second app as another bidder, and plays each in the window. Real
 * nodes report in batches, and the app finds a new one only after it has joined.
 */
@Tag("release")
class StoriesOnRealNodesTest {
    private static final int NODES = 5;
    private static final long AUCTION_MS = 45_000;

    private LiveWindow live;

    @Test
    void shouldTellEveryStory() throws IOException {
        try (LiveWindow opened = LiveWindow.open(NODES)) {
            live = opened;
            live.see("one ring", live::isOneRing);
            String lamp = live.feed()
                    .house()
                    .start(StartRequest.of("lamp", AUCTION_MS))
                    .join()
                    .auctionId();
            play("Auction started", Stage.REQUEST, Stage.IDLE_NODES, Stage.ELECTION, Stage.ANSWER);

            FeedSettings ben = live.settings().withBidder(new Uid(8), "Ben");
            try (LiveFeed other = LiveFeed.open(ben, LocalNodes.of(JvmLauncher.current(), ben), AppHistory.NONE)) {
                other.house().bid(lamp, 100_00, null).join();
                play(
                        "Ben joined",
                        Stage.SEARCH,
                        Stage.ANSWER,
                        Stage.CATCH_UP,
                        Stage.SUBMIT,
                        Stage.COMMIT,
                        Stage.MULTICAST);
                play("Ben bid", Stage.SUBMIT, Stage.ORDER, Stage.STORE, Stage.COMMIT, Stage.MULTICAST, Stage.DELIVER);

                live.nodes().startNode(new Uid(1L << 48), "newcomer");
                play(
                        "newcomer joined the ring",
                        Stage.HELLO,
                        Stage.ANSWERS,
                        Stage.JOIN_REQUEST,
                        Stage.LOG,
                        Stage.NEW_VIEW);

                NodeView auctioneer = LiveWindow.leading(live.see("the cluster", view -> true), Role.ACTIVE);
                live.kill(auctioneer);
                other.house().bid(lamp, 200_00, null).join();
                play(
                        "newcomer became a follower",
                        Stage.REASON,
                        Stage.REQUEST,
                        Stage.IDLE_NODE,
                        Stage.CATCH_UP,
                        Stage.VOTE);
                play("", StoryKind.BIDDER_RETURNS, Stage.SEARCH, Stage.ANSWER, Stage.CATCH_UP);

                other.house().leave(lamp).join();
                play("Ben left", Stage.SUBMIT, Stage.COMMIT, Stage.MULTICAST);
            }
            play("Auction ended", Stage.CLOSE, Stage.NOTICE, Stage.RESULT, Stage.IDLE_AGAIN);
        }
    }

    private void play(String headline, Stage... stages) {
        play(headline, null, stages);
    }

    /** Waits until the story has these stages, and plays it. */
    private void play(String headline, StoryKind kind, Stage... stages) {
        MainWindow app = live.window().window();
        Supplier<Optional<Story>> told = () -> app.past().stories().all().stream()
                .filter(story ->
                        story.summary().headline().contains(headline) && (kind == null || story.kind() == kind))
                .filter(story -> story.stages().containsAll(List.of(stages)))
                .findFirst();
        try {
            TestWindow.await("the story " + headline, () -> told.get().isPresent());
        } catch (AssertionError e) {
            throw new AssertionError(
                    "the stories are "
                            + TestWindow.call(() -> app.past().stories().all().stream()
                                    .map(story -> story.summary().headline() + " " + story.stages())
                                    .toList()),
                    e);
        }
        Story story = TestWindow.call(() -> told.get().orElseThrow());
        TestWindow.run(() -> app.past().show(story.id()));
        TestWindow.await(
                "its first step",
                () -> app.scene().lookup("#election-caption") instanceof Label caption
                        && caption.getText()
                                .contains(story.steps().get(0).caption().headline()));
        TestWindow.run(() -> live.window().find("election-skip", Button.class).fire());
    }
}
