package org.gavel.desktop.shell.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import org.gavel.desktop.export.PackedPicture;
import org.gavel.desktop.feed.SimulatedFeed;
import org.gavel.desktop.shell.MainWindow;
import org.gavel.desktop.shell.NotesExport;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.NotesPart;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class NotesPageTest {
    private static String words(NotesPage page) {
        return page.getChildren().stream()
                .filter(Label.class::isInstance)
                .map(line -> ((Label) line).getText())
                .collect(Collectors.joining("\n"));
    }

    @Test
    void shouldHoldTheSentenceTheRingAndTheMessagesOfTheLastElection() {
        SimulatedFeed feed = SimulatedFeed.open(11, 5, new Uid(7), "mika");
        feed.speed(SimulatedFeed.SPEED_MAX);
        try (TestWindow window = TestWindow.open(feed, TestWindow.preferences().withDark(true), false)) {
            MainWindow desk = window.window();
            TestWindow.await(
                    "an election's sentence",
                    () -> desk.view().get().elections().latest().isPresent());
            TestWindow.run(() -> {
                String sentence =
                        desk.view().get().elections().latest().orElseThrow().sentence();
                NotesPage page = new NotesPage(
                        NotesPart.PAGE,
                        "hall",
                        desk.view().get(),
                        List.of(),
                        desk.past().recorder(),
                        1);
                assertThat(words(page)).contains(sentence);
                assertThat(page.lookup("#" + Ids.Cluster.RING)).isNotNull();
                assertThat(page.lookup("#" + Ids.Timeline.DIAGRAM).getAccessibleText())
                        .startsWith("Space-time diagram: 5 nodes")
                        .doesNotContain(" 0 messages");
                PackedPicture drawn = new NotesExport(desk).draw(NotesPart.RING);
                assertThat(drawn.width()).as("at least 2x").isGreaterThan(2 * 794 - 1);
                assertThat(desk.scene().getStylesheets())
                        .as("the window stays dark")
                        .anyMatch(sheet -> sheet.endsWith("colours-dark.css"));
            });
        }
    }
}
