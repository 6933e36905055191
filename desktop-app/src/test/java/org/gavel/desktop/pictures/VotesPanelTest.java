package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.desktop.screens.cluster.ClusterIds;
import org.gavel.desktop.testing.TestWindow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses the panel "Votes and logs" in a window of the size of the README's animation. */
@Tag("release")
class VotesPanelTest {
    private static final String PANEL = "#" + ClusterIds.VOTES;

    private final Studio studio = new Studio(ManualPictures.ANIMATION_WIDTH, ManualPictures.ANIMATION_HEIGHT);

    @AfterEach
    void close() {
        studio.close();
    }

    @Test
    void shouldKeepTheLogsInSightThroughALabelledReplay() {
        Tour tour = new Tour(studio, Sample.USUAL, (state, scene) -> {});
        tour.bidOnLamp();
        studio.awaitText(PANEL, "takes bids");
        assertThat(TestWindow.call(() -> studio.texts("#" + ClusterIds.FOCUS))).contains("3/3", "7/7");

        tour.killAuctioneer();
        studio.awaitText(".ring", "Slow-motion replay");
        studio.press("election-play");
        studio.awaitText(PANEL, "Bids wait");
        assertThat(TestWindow.call(() -> studio.texts(PANEL))).contains("50.00");

        studio.press("election-skip");
        studio.awaitText(PANEL, "takes bids");
        assertThat(TestWindow.call(() -> studio.texts(".ring")))
                .noneMatch(text -> text.startsWith("Slow-motion replay"));
        studio.pass(15_000);
        tour.bidAgain();
        tour.requireBidsInEveryLog();
    }

    @Test
    void shouldFoldOnRequestAndInANarrowWindow() {
        studio.press(ClusterIds.FOLD_VOTES);
        studio.passUntil("the panel is folded", () -> !studio.shows(ClusterIds.VOTES));
        studio.press(ClusterIds.UNFOLD_VOTES);
        studio.awaitText(PANEL, "7 of 7 voters respond");

        TestWindow.run(() -> studio.app().scene().getWindow().setWidth(1_000));
        studio.passUntil("the panel gives way", () -> !studio.shows(ClusterIds.VOTES));
        studio.press(ClusterIds.UNFOLD_VOTES);
        studio.awaitText(PANEL, "7 of 7 voters respond");
    }
}
