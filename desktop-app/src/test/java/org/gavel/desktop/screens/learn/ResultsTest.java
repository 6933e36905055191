package org.gavel.desktop.screens.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDate;
import java.util.ArrayList;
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

    private static final LocalDate DAY = LocalDate.of(2026, 3, 2);
    private static final List<Prediction> ONE = List.of(new Prediction("", "Who?", "Zoë", "Zoë", true));

    private final List<String> warnings = new ArrayList<>();

    private Results startApp(Path folder) {
        return new Results(Optional.of(folder), warnings::add);
    }

    @Test
    void shouldKeepTheOtherAttemptsThroughRestartsAndDamage(@TempDir Path folder) throws Exception {
        Path log = folder.resolve(AttemptLog.NAME);
        assertThat(startApp(folder).isEmpty()).isTrue();
        startApp(folder).add("First", DAY, ONE);
        String first = Files.readString(log);
        Files.write(log, new byte[] {'\n', (byte) 0xff, 0}, StandardOpenOption.APPEND);
        Files.writeString(
                log,
                first.replace("\"format\":1", "\"format\":2")
                        + first.replace("outcome", "outcame")
                        + first.replace("true", "null")
                        + first.substring(0, first.length() / 2),
                StandardOpenOption.APPEND);
        startApp(folder).add("Second", DAY.plusDays(1), ONE);
        FakeDesk app = new FakeDesk(null, Optional.of(folder));

        assertThat(startApp(folder).isEmpty()).isFalse();
        startApp(folder).save(app.desk(), "", DAY);

        assertThat(app.awaitNotice().toString()).contains("It lacks 5 unreadable attempts");
        assertThat(Files.readString(folder.resolve("gavel-results-2026-03-02.html")))
                .containsSubsequence("2 of 2", "First</bdi>, 2026-03-02", "Zoë", "Second</bdi>, 2026-03-03");
        assertThat(warnings).isEmpty();
        if (log.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(log)))
                    .isEqualTo("rw-------");
            assertThat(Files.getPosixFilePermissions(folder.resolve("gavel-results-2026-03-02.html")))
                    .isEqualTo(Files.getPosixFilePermissions(log));
        }
    }

    @Test
    void shouldListExercisesBesideTheResultsOfAnEarlierVersion(@TempDir Path folder) throws Exception {
        Files.writeString(
                folder.resolve(AttemptLog.NAME),
                """
                {"format":1,"lesson":"Old","date":"2026-03-01","predictions":[{"page":"","question":"Who?",\
                "predicted":"amber","outcome":"amber","right":true}]}""");
        Lesson alone = LessonLibrary.builtIn("14-unanswered-bid.md");
        Lesson helped = LessonLibrary.builtIn("15-overwritten-bid.md");
        Results results = startApp(folder);
        results.add(alone, DAY, AttemptLog.Outcome.SOLVED);
        results.add(alone, DAY, AttemptLog.Outcome.SOLUTION_SHOWN);
        results.add(helped, DAY, AttemptLog.Outcome.SOLUTION_SHOWN);
        results.add(helped, DAY, AttemptLog.Outcome.SOLVED);
        results.add(LessonLibrary.builtIn("16-lost-token.md"), DAY, AttemptLog.Outcome.SOLUTION_SHOWN);

        FakeDesk app = new FakeDesk(null, Optional.of(folder));
        startApp(folder).save(app.desk(), "", DAY);

        assertThat(app.awaitNotice().toString()).doesNotContain("lacks");
        assertThat(Files.readString(folder.resolve("gavel-results-2026-03-02.html")))
                .containsSubsequence(
                        "Correct predictions: 1 of 1",
                        alone.title(),
                        "<td>Solved\n",
                        helped.title(),
                        "<td>Solved after the solution was shown\n",
                        "Lose the winning token",
                        "<td>Not solved; the solution was shown\n");
    }

    @Test
    void shouldSayHowManyOldAttemptsThePageOmits(@TempDir Path folder) throws Exception {
        Path log = folder.resolve(AttemptLog.NAME);
        startApp(folder).add("First", DAY, ONE);
        Files.writeString(log, Files.readString(log).repeat(1_002));
        FakeDesk app = new FakeDesk(null, Optional.of(folder));

        startApp(folder).save(app.desk(), "", DAY);

        assertThat(app.awaitNotice().toString()).contains("It omits 2 older attempts");
    }

    @Test
    void shouldWarnAndKeepAnAttemptThatCannotBeStored(@TempDir Path folder) throws Exception {
        Results results = startApp(Files.createFile(folder.resolve("not-a-folder")));

        results.add("First", DAY, ONE);

        assertThat(results.isEmpty()).isFalse();
        assertThat(warnings).singleElement().asString().endsWith("before you close the app.");
    }

    @Test
    void shouldSaveEveryAttemptWithItsTextAsText(@TempDir Path folder) throws Exception {
        Lesson lesson = LessonLibrary.read(Files.writeString(folder.resolve("lesson.txt"), LESSON));
        Results results = new Results(Optional.empty(), warnings::add);
        results.add(lesson.title(), DAY, new PlayedLesson(lesson, 1).predictions());
        results.add("Left before the question", DAY, List.of());
        results.add(lesson.title(), DAY, List.of(new Prediction("", "Who?", "amber", "amber", true)));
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
