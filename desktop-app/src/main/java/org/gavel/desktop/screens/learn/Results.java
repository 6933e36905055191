package org.gavel.desktop.screens.learn;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.stage.FileChooser;
import org.gavel.desktop.screens.learn.AttemptLog.Attempt;
import org.gavel.desktop.screens.learn.AttemptLog.Outcome;
import org.gavel.desktop.screens.learn.lesson.Lesson;
import org.gavel.desktop.screens.learn.lesson.Prediction;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.text.Markup;
import org.gavel.protocol.text.Plurals;

/** Stores a student's predictions and exercises, and saves them as one page to hand in. */
final class Results {
    /** An attempt takes minutes, so no class comes near this. Beyond it, the page omits the oldest. */
    private static final int ATTEMPTS_MAX = 1_000;

    private static final String HEAD =
            """
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <title>Gavel lesson results</title>
            <style>
            body { font: 10pt system-ui, sans-serif; max-width: 60em; margin: 2em auto; }
            table { border-collapse: collapse; width: 100%; }
            th, td { border-bottom: 1px solid #ccc; padding: 0.25em 0.5em; text-align: left; vertical-align: top; }
            thead th + th { width: 20%; }
            thead th:last-child { width: 4em; }
            tbody { break-inside: avoid; overflow-wrap: anywhere; }
            </style>
            <h1>Gavel lesson results</h1>
            """;

    private final Optional<AttemptLog> log;
    private final Consumer<String> warn;
    /** The attempts that could not be stored, which last until the app closes. */
    private final List<Attempt> unstored = new ArrayList<>();

    /** Stores the results in this folder, if there is one, and warns if that fails. */
    Results(Optional<Path> folder, Consumer<String> warn) {
        this.warn = warn;
        log = folder.map(path -> new AttemptLog(path.resolve(AttemptLog.NAME)));
    }

    /** Adds one run of a lesson, unless nothing was predicted in it. */
    void add(String lesson, LocalDate date, List<Prediction> predictions) {
        if (!predictions.isEmpty()) {
            add(new Attempt(AttemptLog.FORMAT, lesson, date.toString(), predictions, null, null));
        }
    }

    /** Adds what has become of an exercise. */
    void add(Lesson exercise, LocalDate date, Outcome outcome) {
        add(new Attempt(AttemptLog.FORMAT, exercise.title(), date.toString(), List.of(), exercise.task(), outcome));
    }

    private void add(Attempt attempt) {
        if (!store(attempt)) {
            unstored.add(attempt);
        }
    }

    private boolean store(Attempt attempt) {
        try {
            if (log.isPresent()) {
                log.get().append(attempt);
            }
            return log.isPresent();
        } catch (IOException e) {
            warn.accept("They cannot be written to " + log.get().file() + " (" + FileTrouble.reason(e)
                    + "). Use Save results before you close the app.");
            return false;
        }
    }

    private Optional<AttemptLog> stored() {
        return log.filter(each -> Files.exists(each.file()));
    }

    boolean isEmpty() {
        return unstored.isEmpty() && stored().isEmpty();
    }

    /** Asks for a file, and writes the page there. */
    void save(Desk desk, String student, LocalDate date) {
        List<Attempt> latest = List.copyOf(unstored);
        SaveDialog.Writing writing = file -> {
            List<Attempt> made = new ArrayList<>();
            String omitted = readInto(made);
            made.addAll(latest);
            int older = Math.max(0, made.size() - ATTEMPTS_MAX);
            if (older > 0) {
                made.subList(0, older).clear();
                omitted += " It omits " + Plurals.count(older, "older attempt") + ".";
            }
            AtomicFile.writeDocument(file, page(made, student, date).getBytes(StandardCharsets.UTF_8));
            return Notice.of(
                    "Results saved", "Open " + file + " in a browser to print it, or hand in the file." + omitted);
        };
        SaveDialog.ask(
                desk,
                "Save your results",
                "gavel-results-" + date + ".html",
                "Could not save the results",
                () -> writing,
                new FileChooser.ExtensionFilter("Web page", "*.html"));
    }

    /** Adds the stored attempts, and returns a sentence about those that cannot be read, or an empty string. */
    private String readInto(List<Attempt> attempts) {
        AttemptLog from = stored().orElse(null);
        try {
            List<Optional<Attempt>> lines = from == null ? List.of() : from.read();
            lines.forEach(line -> line.ifPresent(attempts::add));
            long unreadable = lines.stream().filter(Optional::isEmpty).count();
            return unreadable == 0
                    ? ""
                    : " It lacks " + Plurals.count(unreadable, "unreadable attempt") + " in " + from.file() + ".";
        } catch (IOException e) {
            return " It lacks the attempts in " + from.file() + ", which cannot be read (" + FileTrouble.reason(e)
                    + ").";
        }
    }

    private static String page(List<Attempt> attempts, String student, LocalDate date) {
        List<Prediction> all = attempts.stream()
                .flatMap(attempt -> attempt.predictions().stream())
                .toList();
        StringBuilder page = new StringBuilder(HEAD)
                .append("<p>Name: <bdi>")
                .append(student.isBlank() ? "____________________" : Markup.escaped(student))
                .append("</bdi><br>Date: " + date + "<br>Correct predictions: ")
                .append(all.stream().filter(Prediction::right).count() + " of " + all.size() + "</p>\n")
                .append("<table>\n<thead><tr><th>Question<th>Prediction<th>Outcome<th>Result</thead>\n");
        List<Attempt> runs =
                attempts.stream().filter(attempt -> attempt.outcome() == null).toList();
        for (int i = 0; i < runs.size(); i++) {
            String lesson = runs.get(i).lesson();
            long number = runs.subList(0, i + 1).stream()
                    .filter(attempt -> attempt.lesson().equals(lesson))
                    .count();
            page.append("<tbody><tr><th colspan=\"4\"><bdi>" + Markup.escaped(lesson) + "</bdi>")
                    .append(number == 1 ? "" : " (attempt " + number + ")")
                    .append(", " + Markup.escaped(runs.get(i).date()) + "\n");
            runs.get(i).predictions().forEach(prediction -> page.append(row(prediction)));
            page.append("</tbody>\n");
        }
        return page.append("</table>\n")
                .append(exercises(attempts))
                .append("</html>\n")
                .toString();
    }

    /** Lists each exercise once, as it was first solved. */
    private static String exercises(List<Attempt> attempts) {
        Map<String, List<Attempt>> byLesson = attempts.stream()
                .filter(attempt -> attempt.outcome() != null)
                .collect(Collectors.groupingBy(Attempt::lesson, LinkedHashMap::new, Collectors.toList()));
        return byLesson.isEmpty()
                ? ""
                : byLesson.values().stream()
                        .map(Results::exerciseRow)
                        .collect(Collectors.joining(
                                "",
                                "<h2>Exercises</h2>\n<table>\n<tr><th>Exercise<th>Task<th>Date<th>Result\n",
                                "</table>\n"));
    }

    private static String exerciseRow(List<Attempt> ofOne) {
        Attempt first = ofOne.get(0);
        Attempt decisive = ofOne.stream()
                .filter(attempt -> attempt.outcome() == Outcome.SOLVED)
                .findFirst()
                .orElse(first);
        String result = decisive.outcome() != Outcome.SOLVED
                ? "Not solved; the solution was shown"
                : first.outcome() == Outcome.SOLVED ? "Solved" : "Solved after the solution was shown";
        return Stream.of(decisive.lesson(), decisive.task(), decisive.date(), result)
                .map(Markup::escaped)
                .collect(Collectors.joining("<td>", "<tr><td>", "\n"));
    }

    private static String row(Prediction prediction) {
        String question = (prediction.page().isEmpty() ? "" : prediction.page() + ": ") + prediction.question();
        return "<tr><td>" + Markup.escaped(question) + "<td>" + Markup.escaped(prediction.predicted()) + "<td>"
                + Markup.escaped(prediction.outcome()) + "<td>" + (prediction.right() ? "Correct" : "Wrong") + "\n";
    }
}
