package org.gavel.node.cli.releases;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/** Describes a saved file: the kind of a page, the rows of a CSV file, or the header of a workbook's first sheet. */
final class SavedFile {
    private SavedFile() {}

    static List<String> describe(Path file) throws IOException {
        if (!Files.exists(file)) {
            return List.of("saved nothing");
        }
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\uFEFF", "");
        if (text.startsWith("PK")) {
            return List.of("saved workbook", "row " + String.join(" | ", header(file)));
        }
        if (text.startsWith("<")) {
            return List.of(text.contains("<html") ? "saved page" : "saved drawing");
        }
        return text.lines().map(SavedFile::row).toList();
    }

    /** Splits at commas and semicolons alike, so that the region of the computer does not matter. */
    static String row(String line) {
        return ("row " + line.replaceAll("[\"\uFEFF]", "").replaceAll("[,;]|(?<=\\d)\\.(?=\\d)", " | "))
                .replaceAll(" +", " ")
                .strip();
    }

    private static List<String> header(Path workbook) throws IOException {
        try (ZipFile zip = new ZipFile(workbook.toFile())) {
            List<String> texts = matches("<t[^>]*>([^<]*)</t>", part(zip, "xl/sharedStrings.xml"));
            String firstRow = part(zip, "xl/worksheets/sheet1.xml").split("</row>")[0];
            return matches("<v>(\\d+)</v>", firstRow).stream()
                    .map(index -> texts.get(Integer.parseInt(index)))
                    .toList();
        }
    }

    private static String part(ZipFile zip, String name) throws IOException {
        return new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
