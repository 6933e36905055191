package org.gavel.desktop.shell.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.text.Text;
import org.assertj.core.api.SoftAssertions;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.Election;
import org.gavel.desktop.screens.timeline.PrintedDiagram;
import org.gavel.desktop.shell.NotesExport;
import org.gavel.desktop.testing.BusyLab;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.ManualClock;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.NotesPart;
import org.gavel.desktop.ui.SaveDialog;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;

@Tag("release")
class NotesPageTest {
    private static final int PNG_WIDTH_OFFSET = 16;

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
                    new NotesPage.Content(NotesPart.DIAGRAM, "hall", view, List.of(), ""),
                    Optional.of(new PrintedDiagram(election, List.of(), view)),
                    new ManualClock());
            SoftAssertions.assertSoftly(softly -> {
                softly.assertThat(words(page)).contains(election.sentence());

                softly.assertThat(page.lookup("#" + Ids.Timeline.DIAGRAM).getAccessibleText())
                        .doesNotContain(" 0 messages");
            });
        });
    }

    @Test
    void shouldNameAFormerLeaderThatHasLeftTheRing() {
        WatchedWorld watched = new WatchedWorld(3);
        watched.world().startNodes(5);
        watched.run(8_000, tick -> {});
        SimulatedNode former = watched.world().manager();
        former.kill();
        watched.run(5_000, tick -> {});
        ClusterView view = watched.view()
                .with(
                        watched.view().nodes().stream()
                                .filter(node -> !node.uid().equals(former.uid()))
                                .toList(),
                        watched.view().elections());
        PrintedDiagram diagram = new PrintedDiagram(view.elections().latest().orElseThrow(), List.of(), view);

        assertThat(view.nameOf(former.uid())).isEqualTo(former.name());
        try (TestWindow window = TestWindow.open(new FakeFeed())) {
            List<String> printed = TestWindow.call(() -> {
                NotesPage page = new NotesPage(
                        new NotesPage.Content(NotesPart.DIAGRAM, "hall", view, List.of(), ""),
                        Optional.of(diagram),
                        new ManualClock());
                new Scene(page).getStylesheets().setAll(window.window().scene().getStylesheets());
                page.applyCss();
                page.draw(0, page.layOut());
                return words(page);
            });
            assertThat(printed).contains(former.name());
        }
    }

    @Test
    void shouldExportAtPrintResolutionAndLeaveADarkWindowDark(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("ring.png");
        try (TestWindow window =
                TestWindow.open(FakeFeed.ringOf(5), TestWindow.preferences().withDark(true), false)) {
            TestWindow.await("the ring", () -> window.window().view().get().alive() == 5);
            SaveDialog.Writing export = TestWindow.call(() -> new NotesExport(window.window()).of(NotesPart.RING));
            VirtualTime.answer(VirtualTime.clock().background().call(() -> export.to(file)));

            assertThat(ByteBuffer.wrap(Files.readAllBytes(file)).getInt(PNG_WIDTH_OFFSET))
                    .isGreaterThanOrEqualTo(2 * NotesPage.WIDTH);
            assertThat(TestWindow.call(() -> List.copyOf(window.window().scene().getStylesheets())))
                    .anyMatch(sheet -> sheet.endsWith("colours-dark.css"));
        }
    }
}
