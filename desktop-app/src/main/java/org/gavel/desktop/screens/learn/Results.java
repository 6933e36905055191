package org.gavel.desktop.screens.learn;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import javafx.stage.FileChooser;
import org.gavel.desktop.screens.learn.lesson.Prediction;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.SaveDialog;
import org.gavel.node.text.AtomicFile;
import org.gavel.node.text.Markup;

/** Keeps a student's predictions since the app was started, and saves them as one page to hand in. */
final class Results {
    /** An attempt takes minutes, so no class comes near this. Beyond it, the oldest are dropped. */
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

    private record Attempt(String lesson, List<Prediction> predictions) {}

    private final List<Attempt> attempts = new ArrayList<>();

    /** Adds one run of a lesson, unless nothing was predicted in it. */
    void add(String lesson, List<Prediction> predictions) {
        if (!predictions.isEmpty()) {
            if (attempts.size() == ATTEMPTS_MAX) {
                attempts.remove(0);
            }
            attempts.add(new Attempt(lesson, predictions));
        }
    }

    boolean isEmpty() {
        return attempts.isEmpty();
    }

    /** Asks for a file, and writes the page there. */
    void save(Desk desk, String student, LocalDate date) {
        List<Attempt> made = List.copyOf(attempts);
        SaveDialog.Writing writing = file -> {
            AtomicFile.writePublicDocument(
                    file, out -> out.write(page(made, student, date).getBytes(StandardCharsets.UTF_8)));
            return Notice.of("Results saved", "Open " + file + " in a browser to print it, or hand in the file.");
        };
        SaveDialog.ask(
                desk,
                "Save your results",
                "gavel-results-" + date + ".html",
                "Could not save the results",
                () -> writing,
                new FileChooser.ExtensionFilter("Web page", "*.html"));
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
        for (int i = 0; i < attempts.size(); i++) {
            String lesson = attempts.get(i).lesson();
            long number = attempts.subList(0, i + 1).stream()
                    .filter(attempt -> attempt.lesson().equals(lesson))
                    .count();
            page.append("<tbody><tr><th colspan=\"4\"><bdi>" + Markup.escaped(lesson) + "</bdi>")
                    .append(number == 1 ? "\n" : " (attempt " + number + ")\n");
            attempts.get(i).predictions().forEach(prediction -> page.append(row(prediction)));
            page.append("</tbody>\n");
        }
        return page.append("</table>\n</html>\n").toString();
    }

    private static String row(Prediction prediction) {
        String question = (prediction.page().isEmpty() ? "" : prediction.page() + ": ") + prediction.question();
        return "<tr><td>" + Markup.escaped(question) + "<td>" + Markup.escaped(prediction.predicted()) + "<td>"
                + Markup.escaped(prediction.outcome()) + "<td>" + (prediction.right() ? "Correct" : "Wrong") + "\n";
    }
}
