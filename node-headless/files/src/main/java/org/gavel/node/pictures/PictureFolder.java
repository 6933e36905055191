package org.gavel.node.pictures;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.lists.merge.Titles;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.text.Digits;

/**
 * Matches the pictures in a folder to lots. A file is named by the list's photo column, by the lot's number, as in
 * 12.jpg, 12a.png or lot_012.jpeg, or by the lot's title. Case and the extension do not matter.
 */
public final class PictureFolder {
    private static final Pattern NUMBERED =
            Pattern.compile("(?:lot|los|nr|no|item)?[ ._#-]*0*(\\d+[a-z]?)(?![\\da-z]).*");
    /** A name that starts with a date or a time, such as 04-11-2026 or 4 Nov 2026, does not start with a lot. */
    private static final Pattern DATE = Pattern.compile("(?:\\d{4}([-._ ])\\d\\d?\\1\\d\\d?"
            + "|\\d\\d?([-._ ])\\d\\d?\\2(?:\\d\\d){1,2}"
            + "|\\d\\d?\\.?[-_ ](?:jan|feb|m[aä]r|apr|ma[iy]|jun|jul|aug|sep|o[ck]t|nov|de[cz])"
            + "(?:uary?|ruary?|ch|z|il|[eiy]|ust|t|tember|ober|ember)?\\.?[-_ ]20\\d\\d)(?!\\d)");

    /** A picture file with its name in the form that is compared. */
    private record Entry(Path file, String name, PictureFormat format) {
        static Optional<Entry> of(Path file) {
            String name = key(nameOf(file));
            // macOS puts a hidden ._12.jpg beside 12.jpg on a memory stick.
            return name.startsWith(".") || Files.isDirectory(file)
                    ? Optional.empty()
                    : formatOf(name).map(format -> new Entry(file, name, format));
        }
    }

    private final Path path;
    private final List<Entry> entries;
    private final Map<String, Entry> byName = new HashMap<>();
    private final Map<String, Entry> byStem = new HashMap<>();

    private PictureFolder(Path path, List<Entry> entries) {
        this.path = path;
        this.entries = entries;
        for (Entry entry : entries) {
            byName.putIfAbsent(entry.name, entry);
            byStem.merge(stem(entry.name), entry, PictureFolder::preferReadable);
        }
    }

    /** Lists a folder, without its subfolders. No picture is opened. */
    public static PictureFolder read(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return new PictureFolder(
                    folder,
                    all.flatMap(file -> Entry.of(file).stream())
                            .sorted(Comparator.comparing((Entry entry) -> stem(entry.name))
                                    .thenComparing(Entry::file))
                            .toList());
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns true if the file is named like a picture, even one that must be converted first. */
    public static boolean isPicture(Path file) {
        return Entry.of(file).isPresent();
    }

    /** Returns this folder without the pictures that are not among these files. */
    public PictureFolder only(List<Path> files) {
        return new PictureFolder(
                path,
                entries.stream().filter(entry -> files.contains(entry.file)).toList());
    }

    /** Returns the number of picture files. */
    public int size() {
        return entries.size();
    }

    /** Returns all picture files, by name. */
    public List<Path> files() {
        return entries.stream().map(Entry::file).toList();
    }

    /** Returns the picture files of a sale's lots, by lot number. */
    public Map<String, Path> filesOf(List<LotInfo> lots) {
        return match(PictureTarget.Lot.of(lots));
    }

    /** Returns a line with cause and remedy for each file that no lot of a sale gets, and each that is missing. */
    public List<String> problems(List<LotInfo> lots) {
        return PictureMatches.of(this, new PictureTarget("", PictureTarget.Lot.of(lots), false))
                .problems();
    }

    /**
     * Returns the picture files by lot number. A file that the list names belongs only to the lots that name it, and a
     * file that is called exactly like a lot, such as 1.10.jpg, is not lot 1's. A file whose name fits several lots by
     * their titles belongs to none. A lot's file is in a format that Gavel cannot read only if the lot has no other.
     */
    Map<String, Path> match(List<PictureTarget.Lot> lots) {
        Set<String> named = new HashSet<>();
        lots.forEach(lot -> named(lot).forEach(entry -> named.add(stem(entry.name))));
        Set<String> numbers = new HashSet<>();
        lots.forEach(lot -> numbers.add(key(lot.number())));
        Map<Path, List<String>> titled = lotsByTitle(lots);
        Map<String, Entry> byNumber = new HashMap<>();
        Map<String, Entry> byTitle = new HashMap<>();
        for (Entry entry : entries) {
            String stem = stem(entry.name);
            if (named.contains(stem)) {
                continue;
            }
            List<String> fitting = titled.getOrDefault(entry.file, List.of());
            if (numbers.contains(stem)) {
                byNumber.merge(plainNumber(stem), entry, PictureFolder::preferReadable);
            } else if (fitting.isEmpty()) {
                number(stem).ifPresent(number -> byNumber.merge(number, entry, PictureFolder::preferReadable));
            } else if (fitting.size() == 1) {
                byTitle.merge(fitting.get(0), entry, PictureFolder::preferReadable);
            }
        }
        Map<String, Path> files = new HashMap<>();
        for (PictureTarget.Lot lot : lots) {
            // The best match comes first, so that 12.jpg takes precedence over "12 from behind.jpg".
            Entry exact = named.contains(key(lot.number())) ? null : byStem.get(key(lot.number()));
            Stream.concat(
                            named(lot),
                            Stream.of(exact, byNumber.get(plainNumber(lot.number())), byTitle.get(lot.number()))
                                    .flatMap(Stream::ofNullable))
                    .reduce(PictureFolder::preferReadable)
                    .ifPresent(entry -> files.put(lot.number(), entry.file));
        }
        return files;
    }

    /**
     * Returns the numbers of the lots whose title a file has, apart from case, spaces and punctuation. If "2 tickets"
     * is one lot's title and lot 2 is called "Tickets", a file of that name fits both.
     */
    Map<Path, List<String>> lotsByTitle(List<PictureTarget.Lot> lots) {
        Map<String, List<String>> numbers = new HashMap<>();
        Map<String, String> numbered = new HashMap<>();
        for (PictureTarget.Lot lot : lots) {
            String title = titleKey(lot.title());
            if (!title.isEmpty()) {
                numbers.computeIfAbsent(title, first -> new ArrayList<>()).add(lot.number());
                numbered.put(key(lot.number()) + title, lot.number());
            }
        }
        Map<Path, List<String>> fitting = new HashMap<>();
        for (Entry entry : entries) {
            String name = titleKey(stem(entry.name));
            if (numbers.containsKey(name)) {
                fitting.put(
                        entry.file,
                        Stream.concat(Stream.ofNullable(numbered.get(name)), numbers.get(name).stream())
                                .toList());
            }
        }
        return fitting;
    }

    private static String titleKey(String title) {
        return Titles.key(title).replace(" ", "");
    }

    /** Returns a file's name without its folder. */
    static String nameOf(Path file) {
        String whole = SystemText.name(file);
        return whole.substring(whole.lastIndexOf(file.getFileSystem().getSeparator()) + 1);
    }

    /** Returns the number at the start of a file's name, without leading zeros. */
    static Optional<String> numberIn(Path file) {
        return number(stemOf(file));
    }

    /** Returns a lot's number in the form of {@link #numberIn}. */
    static String plainNumber(String lot) {
        return Digits.toAscii(key(lot)).replaceFirst("^0+(?=\\d)", "");
    }

    /** Returns a file's name without its extension, which an original shares with its export. */
    static String stemOf(Path file) {
        return stem(key(nameOf(file)));
    }

    /** Lists the files that a lot's cell of the photo column names. */
    private Stream<Entry> named(PictureTarget.Lot lot) {
        String cell = key(lot.photo() == null ? "" : lot.photo()).replace('\\', '/');
        String name = cell.substring(cell.lastIndexOf('/') + 1);
        return Stream.of(byName.get(name), byStem.get(stem(name))).flatMap(Stream::ofNullable);
    }

    private static Entry preferReadable(Entry first, Entry second) {
        return first.format.isReadable() || !second.format.isReadable() ? first : second;
    }

    private static Optional<String> number(String stem) {
        String plain = Digits.toAscii(stem);
        Matcher number = NUMBERED.matcher(plain);
        return number.matches() && !DATE.matcher(plain).lookingAt() ? Optional.of(number.group(1)) : Optional.empty();
    }

    private static Optional<PictureFormat> formatOf(String name) {
        int dot = name.lastIndexOf('.');
        return dot > 0 ? PictureFormat.ofExtension(name.substring(dot + 1)) : Optional.empty();
    }

    private static String stem(String name) {
        return formatOf(name).isPresent() ? name.substring(0, name.lastIndexOf('.')) : name;
    }

    /** macOS stores an accent as a character of its own, and spreadsheets do not. */
    private static String key(String name) {
        return Normalizer.normalize(name.strip(), Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
    }
}
