package org.gavel.node.catalogue.results;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.gavel.node.text.AtomicFile;

/** Checks the names of exported files, recognises the files that Gavel wrote, and saves printable pages. */
public final class ExportFile {
    /** Gavel's mark is within this many bytes of the start of a page, a CSV file or a workbook's properties. */
    private static final int HEAD_BYTES = 2_048;

    private ExportFile() {}

    /** A kind of export, with the file name endings that fit it. */
    public enum Kind {
        SPREADSHEET(".xlsx or .csv", ".xlsx", ".csv"),
        PAGE(".html, which a browser can print or save as PDF", ".html", ".htm");

        private final String advice;
        private final List<String> endings;

        Kind(String advice, String... endings) {
            this.advice = advice;
            this.endings = List.of(endings);
        }

        /** Throws if the name promises another format, or names a folder or a file in a missing folder. */
        public void check(Path file) throws IOException {
            if (Files.isDirectory(file)) {
                throw new IOException("it is a folder");
            }
            if (endings.stream().noneMatch(ending -> endsWith(file, ending))) {
                throw new IOException("the name must end in " + advice);
            }
            if (!Files.isDirectory(file.toAbsolutePath().getParent())) {
                throw new IOException("its folder does not exist");
            }
        }
    }

    /** Saves a page. A failure leaves an earlier file as it was. */
    public static void writePage(Path file, String html) throws IOException {
        Kind.PAGE.check(file);
        AtomicFile.writeDocument(file, html.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns true if the file has content that Gavel did not write, so that the user must agree before it is replaced.
     * A workbook that a spreadsheet program has saved again counts as the user's.
     */
    public static boolean isForeign(Path file) {
        if (!Files.exists(file)) {
            return false;
        }
        try {
            return !Files.isRegularFile(file) || Files.size(file) > 0 && !isOwn(file);
        } catch (IOException unreadable) {
            return true;
        }
    }

    private static boolean isOwn(Path file) throws IOException {
        if (endsWith(file, ".xlsx")) {
            try (ZipFile zip = new ZipFile(file.toFile())) {
                ZipEntry properties = zip.getEntry("docProps/app.xml");
                return properties != null
                        && head(zip.getInputStream(properties))
                                .contains("<Application>" + ResultsFile.APPLICATION + "</Application>");
            }
        }
        String head = head(Files.newInputStream(file));
        return PrintedPage.isStartOfPage(head) || ResultsFile.isStartOfCsv(head);
    }

    private static String head(InputStream content) throws IOException {
        try (content) {
            return new String(content.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8);
        }
    }

    static boolean endsWith(Path file, String ending) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(ending);
    }
}
