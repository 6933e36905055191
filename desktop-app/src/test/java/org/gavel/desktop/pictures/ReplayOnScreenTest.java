package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.gavel.desktop.export.PngFile;
import org.gavel.desktop.screens.cluster.ClusterIds;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;

/** Checks in a window of a common projector's size that the past is marked, and that the rest shows the present. */
@Tag("release")
class ReplayOnScreenTest {
    private final Studio studio = new Studio(1_366, 768);

    @BeforeEach
    void bid() {
        studio.followGuide(ClusterIds.GUIDE_START);
        studio.pass(4_000);
        studio.followGuide(ClusterIds.GUIDE_BID);
        studio.passUntil(
                "the user is bidding", () -> studio.app().board().get().stream().anyMatch(line -> line.bidding()));
    }

    @AfterEach
    void close() {
        studio.close();
    }

    private Uid auctioneer() {
        return studio.view().groups().get(0).active();
    }

    private void kill(Uid node) {
        TestWindow.call(() -> studio.app()
                        .noteFault("You killed it", studio.app().feed().nodes().kill(node)))
                .join();
        studio.passUntil("the replay", () -> studio.shows(Ids.Cluster.REPLAY_MARK));
        studio.pass(4_000);
    }

    @Test
    void shouldMarkTheReplayAndEndItWithTheUsersBid() throws IOException {
        assertThat(TestWindow.call(() -> studio.texts("#" + ClusterIds.VOTES)))
                .anyMatch(text -> text.contains("takes bids"));
        Uid former = auctioneer();
        kill(former);
        review("replay");

        assertThat(studio.text(Ids.Cluster.REPLAY_MARK)).matches("Slow-motion replay, [3-6] s ago");
        assertThat(auctioneer()).isNotEqualTo(former);
        assertThat(studio.text("ring-bid-label"))
                .contains("led by " + studio.view().nameOf(auctioneer()));

        studio.type("bid-amount", "300");
        studio.press("bid-button");
        studio.press("bid-yes");
        studio.pass(500);

        assertThat(TestWindow.call(() -> studio.shows(Ids.Cluster.REPLAY_MARK))).isFalse();
        assertThat(TestWindow.call(() -> studio.texts("#cluster-slot"))).anyMatch(text -> text.startsWith("Replay"));
        assertThat(TestWindow.call(() -> studio.texts(".gavel")))
                .noneMatch(text -> text.contains("wait for an auctioneer"));
        review("after-bid");

        Node amount = TestWindow.call(() -> studio.app().scene().lookup("#bid-amount"));
        TestWindow.run(amount::requestFocus);
        new FxRobot().push(KeyCode.ESCAPE);
        TestWindow.await("Esc leaves the field", () -> studio.app().scene().getFocusOwner() != amount);
    }

    @Test
    void shouldNameThePresentManagerInTheHeaderDuringAReplay() throws IOException {
        Uid former = studio.view().accounts().ring().leader();
        kill(former);

        assertThat(TestWindow.call(() -> studio.shows(Ids.Cluster.REPLAY_MARK))).isTrue();
        assertThat(studio.view().accounts().ring().leader()).isNotEqualTo(former);
        assertThat(studio.text(Ids.LEADER_BADGE))
                .contains(studio.view().nameOf(studio.view().accounts().ring().leader()));

        TestWindow.run(() -> ((Stage) studio.app().window()).setFullScreen(true));
        studio.pass(500);
        review("full-screen");
        assertThat(TestWindow.call(() -> studio.shows(ClusterIds.FOCUS) && studio.shows(Ids.Cluster.REPLAY_MARK)))
                .isTrue();
    }

    @Test
    void shouldShowTheCardFirstToABidderWhoDidNotCauseTheFault() {
        studio.app().feed().nodes().kill(auctioneer()).join();

        studio.passUntil("the result", () -> {
            assertThat(studio.shows(Ids.Cluster.REPLAY_MARK)).isFalse();
            return studio.texts("#cluster-slot").stream().anyMatch(text -> text.startsWith("Replay"));
        });
    }

    private void review(String name) throws IOException {
        String folder = System.getProperty("gavel.review");
        if (folder != null) {
            PngFile.write(TestWindow.call(() -> studio.app().scene().snapshot(null)), Path.of(folder, name + ".png"));
        }
    }
}
