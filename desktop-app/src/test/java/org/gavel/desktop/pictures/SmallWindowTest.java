package org.gavel.desktop.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.scene.text.Text;
import org.gavel.desktop.screens.cluster.ClusterIds;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.ScreenId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks what a small window keeps on show once there is an auction. */
@Tag("release")
class SmallWindowTest {
    @Test
    void shouldOpenTheVotesWithTheFirstAuction() {
        try (Studio studio = new Studio(1_120, 780)) {
            assertThat(TestWindow.call(() -> studio.shows(ClusterIds.VOTES))).isFalse();

            studio.followGuide(ClusterIds.GUIDE_START);

            studio.awaitText("#" + ClusterIds.VOTES, "takes bids");
        }
    }

    @Test
    void shouldKeepTheTabsNameAndGiveTheTimelinesRoomToTheLanes() {
        try (Studio studio = new Studio(800, 560)) {
            studio.followGuide(ClusterIds.GUIDE_START);
            studio.awaitText("#" + ClusterIds.FOCUS, "Banker's lamp");
            studio.pass(500);
            List<String> drawn = TestWindow.call(
                    () -> studio.app().scene().lookup("#" + ClusterIds.FOCUS).lookupAll(".text").stream()
                            .map(text -> ((Text) text).getText())
                            .toList());
            assertThat(drawn).contains("Banker's lamp");

            studio.open(ScreenId.TIMELINE);
            studio.pass(500);

            assertThat(TestWindow.call(() -> studio.texts(".timeline")))
                    .contains("Log")
                    .noneMatch(text -> text.endsWith(" events") && text.contains(" of "));
        }
    }
}
