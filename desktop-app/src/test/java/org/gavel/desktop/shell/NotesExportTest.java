package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.gavel.desktop.testing.FakeDesk;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.NotesPart;
import org.gavel.desktop.ui.Notice;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotesExportTest {
    /** The diagram cannot be exported, because there has been no election. */
    @ParameterizedTest
    @CsvSource({"RING, Exported", "DIAGRAM, Nothing was exported"})
    void shouldShowOnlyTheOutcomeOnceTheExportHasEnded(NotesPart part, String outcome, @TempDir Path folder) {
        List<Notice> shown = new ArrayList<>();
        try (TestWindow window = TestWindow.open(FakeFeed.ringOf(3))) {
            TestWindow.await("the ring", () -> window.window().view().get().alive() == 3);
            Desk desk = FakeDesk.proxy(Desk.class, (proxy, method, arguments) -> switch (method.getName()) {
                case "choose" -> FakeDesk.answer(arguments[1], Optional.of(folder.resolve("notes.png")));
                case "notify" -> shown.add((Notice) arguments[0]);
                case "withdraw" -> shown.remove(arguments[0]);
                default -> method.invoke(window.window(), arguments);
            });

            TestWindow.run(() -> new NotesExport(desk).save(part));
            TestWindow.await("the outcome", () -> shown.stream()
                    .anyMatch(notice -> notice.title().equals(outcome)));

            assertThat(TestWindow.call(() -> List.copyOf(shown)))
                    .extracting(Notice::title)
                    .containsExactly(outcome);
        }
    }
}
