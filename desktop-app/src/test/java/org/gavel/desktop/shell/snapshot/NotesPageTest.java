package org.gavel.desktop.shell.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.text.Text;
import org.assertj.core.api.SoftAssertions;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Election;
import org.gavel.desktop.screens.timeline.PrintedDiagram;
import org.gavel.desktop.testing.BusyLab;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.NotesPart;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

@Tag("full")
class NotesPageTest {
    private static List<String> words(Node node) {
        return node.lookupAll("*").stream()
                .map(part -> part instanceof Label label ? label.getText() : part instanceof Text t ? t.getText() : "")
                .toList();
    }

    /** The recording is empty, as it is when the election preceded the app, or when newer events have replaced it. */
    @Test
    void shouldShowTheElectionThatItNamesAmongSevenAuctions() throws TimeoutException {
        FxToolkit.registerPrimaryStage();
        WatchedWorld watched = new WatchedWorld(3);
        String auction = new BusyLab(watched.world()).auctions().get(6);
        watched.run(2_000, tick -> {});
        watched.world().active(auction).kill();
        watched.run(5_000, tick -> {});
        ClusterView view = watched.view();
        Election election = view.elections().latest().orElseThrow();
        assertThat(election.account().leader())
                .isEqualTo(watched.world().active(auction).uid());

        TestWindow.run(() -> {
            NotesPage page = new NotesPage(
                    new NotesPage.Content(NotesPart.PAGE, "hall", view, List.of(), ""),
                    Optional.of(new PrintedDiagram(election, List.of(), view)));
            SoftAssertions.assertSoftly(softly -> {
                softly.assertThat(words(page)).contains(election.sentence());
                softly.assertThat(words(page.lookup(".ring-middle"))).contains(auction);
                softly.assertThat(page.lookup("#" + Ids.Timeline.DIAGRAM).getAccessibleText())
                        .doesNotContain(" 0 messages");
            });
        });
    }
}
