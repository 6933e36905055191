package org.gavel.node.results;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.ledger.Ledger;

/** Checks the names of exported files, recognises the files that Gavel wrote, and saves printable pages. */
public final class ExportFile {
    /** Gavel's mark is within this many bytes of the start of a page, a CSV file or a workbook's properties. */
    private static final int HEAD_BYTES = 2_048;

    private static final Pattern DESCRIPTOR = Pattern.compile("/dev/std(out|err)|/(dev|proc/[^/]+)/fd/\\d+");

    private ExportFile() {}

    /** A kind of export. Any name will do that does not promise another format. */
    public enum Kind {
        SPREADSHEET(".xlsx or .csv", ".xls", ".html", ".htm"),
        PAGE(".html, which a browser can print or save as PDF", ".xlsx", ".xls", ".csv");

        private static final List<String> NEVER_WRITTEN =
                List.of(".pdf", ".ods", ".odt", ".doc", ".docx", ".numbers", ".pages", ".png", ".jpg", ".jpeg");

        private final String advice;
        private final List<String> misleading;

        Kind(String advice, String... misleading) {
            this.advice = advice;
            this.misleading = List.of(misleading);
        }

        /** Throws if the name promises another format, or names a folder or a file in a missing folder. */
        public void check(Path file) throws IOException {
            if (Files.isDirectory(file)) {
                throw new IOException("it is a folder");
            }
            if (Stream.concat(misleading.stream(), NEVER_WRITTEN.stream()).anyMatch(ending -> endsWith(file, ending))) {
                throw new IOException("the name must end in " + advice);
            }
            if (!Files.isDirectory(file.toAbsolutePath().getParent())) {
                throw new IOException("its folder does not exist");
            }
        }
    }

    /** Who may read a saved file. */
    public enum Readers {
        /** The file holds contacts, codes or bills. */
        OWNER,
        /** The file is made to be put up in the room. */
        ANYBODY
    }

    /** Saves a page. A failure leaves an earlier file as it was. */
    public static void writePage(Path file, String html, Readers readers) throws IOException {
        Kind.PAGE.check(file);
        write(file, html.getBytes(StandardCharsets.UTF_8), readers);
    }

    static void write(Path file, byte[] content, Readers readers) throws IOException {
        if (isStream(file)) {
            Files.write(file, content, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
        } else if (readers == Readers.ANYBODY) {
            AtomicFile.writePublicDocument(file, out -> out.write(content));
        } else {
            AtomicFile.writeDocument(file, content);
        }
    }

    /** Returns true for a device, a pipe or an open descriptor such as /dev/stdout, which cannot be replaced. */
    private static boolean isStream(Path file) {
        return DESCRIPTOR.matcher(file.toAbsolutePath().normalize().toString()).matches()
                || Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
    }

    /**
     * Keeps a copy of an earlier export that an incomplete one is about to replace, because it may be the only full
     * record. Returns a clause that names the copy, if one was made.
     */
    public static Optional<String> keepEarlier(Path file, Ledger ledger) throws IOException {
        return ledger.isIncomplete() && isOwnFile(file)
                ? Optional.of("these results may be incomplete, so the earlier " + SystemText.name(file)
                        + " is kept as " + SystemText.name(backUp(file)))
                : Optional.empty();
    }

    /** Copies a file to an unused name beside it, and returns the copy. */
    private static Path backUp(Path file) throws IOException {
        for (int number = 1; ; number++) {
            Path copy = file.resolveSibling(file.getFileName() + "." + number + ".bak");
            if (!Files.exists(copy, LinkOption.NOFOLLOW_LINKS)) {
                AtomicFile.writeDocument(copy, Files.readAllBytes(file));
                return copy;
            }
        }
    }

    /**
     * Returns true if the file has content that Gavel did not write, so that the user must agree before it is replaced.
     * A workbook that a spreadsheet program has saved again counts as the user's.
     */
    public static boolean isForeign(Path file) {
        if (!Files.exists(file) || isStream(file)) {
            return false;
        }
        try {
            return !Files.isRegularFile(file) || Files.size(file) > 0 && !isOwn(file);
        } catch (IOException unreadable) {
            return true;
        }
    }

    /** Returns true if the file is an earlier export, which is replaced without a question. */
    private static boolean isOwnFile(Path file) {
        return Files.isRegularFile(file) && !isStream(file) && !isForeign(file);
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
