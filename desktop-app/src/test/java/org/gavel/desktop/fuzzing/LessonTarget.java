package org.gavel.desktop.fuzzing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gavel.desktop.screens.learn.lesson.LessonFormatException;
import org.gavel.desktop.screens.learn.lesson.LessonReader;

/** Reads a lesson file. */
final class LessonTarget implements FuzzTarget {

    @Override
    public List<byte[]> seeds(Path folder) throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (Path file : FuzzedReader.files("desktop-app/src/main/resources/org/gavel/desktop/screens/learn/lessons")) {
            if (file.toString().endsWith(".md")) {
                seeds.add(Files.readAllBytes(file));
            }
        }
        return seeds;
    }

    @Override
    public boolean read(byte[] input, Path folder) throws IOException {
        try {
            LessonReader.read(new String(input, StandardCharsets.UTF_8));
            return true;
        } catch (LessonFormatException e) {
            return false;
        }
    }
}
