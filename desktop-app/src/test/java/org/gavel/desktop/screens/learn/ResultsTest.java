package org.gavel.desktop.screens.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.gavel.desktop.screens.learn.lesson.Lesson;
import org.gavel.desktop.screens.learn.lesson.LessonLibrary;
import org.gavel.desktop.screens.learn.lesson.Prediction;
import org.gavel.desktop.testing.FakeDesk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultsTest {
    private static final String LESSON =
            """
            # <script>alert(1)</script>
            Nodes: 3

            ## <b>Page</b>
            Ask: Is <i>the leader</i> the same?
            Answer: the leader changes
            - yes: No, it is <new>
            - no: Yes, it is the same & stays
            Do: wait 1 s
            """;

    @Test
    void shouldSaveEveryAttemptWithItsTextAsText(@TempDir Path folder) throws Exception {
        Lesson lesson = LessonLibrary.read(Files.writeString(folder.resolve("lesson.txt"), LESSON));
        Results results = new Results();
        results.add(lesson.title(), new PlayedLesson(lesson, 1).predictions());
        results.add("Left before the question", List.of());
        results.add(lesson.title(), List.of(new Prediction("", "Who?", "amber", "amber", true)));
        FakeDesk app = new FakeDesk(null, Optional.of(folder));
        results.save(app.desk(), "Zoë <u>", LocalDate.of(2026, 3, 4));
        assertThat(app.awaitNotice().title()).isEqualTo("Results saved");
        assertThat(Files.readString(folder.resolve("gavel-results-2026-03-04.html")))
                .containsSubsequence(
                        "Zoë &lt;u&gt;",
                        "Correct predictions: 1 of 2",
                        "&lt;script&gt;",
                        "Is &lt;i&gt;the leader&lt;/i&gt; the same?<td>No, it is &lt;new&gt;",
                        "<td>Yes, it is the same &amp; stays<td>Wrong",
                        "</bdi> (attempt 2)",
                        "<td>amber<td>amber<td>Correct")
                .doesNotContain("<script", "<b>", "<i>", "<u>", "Left before");
    }
}
