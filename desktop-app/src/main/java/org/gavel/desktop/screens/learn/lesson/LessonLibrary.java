package org.gavel.desktop.screens.learn.lesson;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.files.SavedText;

/** Loads the built-in lessons and lesson files that users have written. */
public final class LessonLibrary {
    /** This resource lists the built-in lessons in order, one per line, under '# Topic' headings. */
    private static final String INDEX = "lessons.txt";

    private LessonLibrary() {}

    /** Returns the file names of the built-in lessons. */
    public static List<String> names() {
        return topics().stream().flatMap(topic -> topic.names().stream()).toList();
    }

    /** A course topic and the file names of its lessons. */
    public record Topic(String title, List<String> names) {}

    /** Returns the course topics in order. */
    public static List<Topic> topics() {
        return Stream.of(text(INDEX).split("# "))
                .map(section -> section.lines().filter(line -> !line.isBlank()).toList())
                .filter(lines -> !lines.isEmpty())
                .map(lines -> new Topic(lines.get(0), lines.subList(1, lines.size())))
                .toList();
    }

    /**
     * Loads a built-in lesson.
     *
     * @param name one of {@link #names}
     */
    public static Lesson builtIn(String name) {
        try {
            return LessonReader.read(text(name));
        } catch (LessonFormatException e) {
            throw new IllegalStateException(name + " is a built-in lesson, but it is damaged: " + e.getMessage(), e);
        }
    }

    /**
     * Loads a lesson file.
     *
     * @throws IOException if the file cannot be read
     */
    public static Lesson read(Path file) throws IOException, LessonFormatException {
        return LessonReader.read(SavedText.read(file));
    }

    private static String text(String name) {
        try (InputStream stream =
                LessonLibrary.class.getResourceAsStream("/org/gavel/desktop/screens/learn/lessons/" + name)) {
            if (stream == null) {
                throw new IllegalStateException("the built-in lesson " + name + " is missing");
            }
            try (BufferedReader lines = SavedText.lines(stream)) {
                return lines.lines().collect(Collectors.joining("\n"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
