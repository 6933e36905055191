package org.gavel.desktop.screens.learn;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.desktop.screens.learn.lesson.Prediction;
import org.gavel.node.files.PrivateFiles;

/**
 * The private file with a student's attempts at lessons. Each attempt is a line of JSON, and the file is only appended
 * to, so neither a damaged line nor a second app costs another attempt.
 */
record AttemptLog(Path file) {
    static final String NAME = "lesson-results.jsonl";
    static final int FORMAT = 1;

    private static final Gson GSON = new Gson();

    /** What has become of an exercise. The names are stored. */
    enum Outcome {
        SOLVED,
        SOLUTION_SHOWN
    }

    /**
     * One run of a lesson, or one outcome of an exercise.
     *
     * @param task the exercise's task, or null
     * @param outcome is null unless this is about an exercise
     */
    record Attempt(int format, String lesson, String date, List<Prediction> predictions, String task, Outcome outcome) {
        private boolean isValid() {
            return format == FORMAT
                    && Stream.of(lesson, date, predictions).allMatch(Objects::nonNull)
                    && (task == null) == (outcome == null)
                    && predictions.stream()
                            .allMatch(each -> each != null
                                    && Stream.of(each.page(), each.question(), each.predicted(), each.outcome())
                                            .allMatch(Objects::nonNull));
        }
    }

    void append(Attempt attempt) throws IOException {
        Files.createDirectories(file.getParent());
        // The line break comes first, so that it also ends a line that a crash has cut short.
        Files.writeString(PrivateFiles.createOrRestrict(file), "\n" + GSON.toJson(attempt), StandardOpenOption.APPEND);
    }

    /** Returns the lines in order. One that is damaged or has a later format is empty. */
    List<Optional<Attempt>> read() throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.isBlank())
                .map(AttemptLog::parse)
                .toList();
    }

    private static Optional<Attempt> parse(String line) {
        try {
            return Optional.ofNullable(GSON.fromJson(line, Attempt.class)).filter(Attempt::isValid);
        } catch (JsonParseException e) {
            return Optional.empty();
        }
    }
}
