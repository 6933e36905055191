package org.gavel.node.catalogue.lots;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.node.catalogue.lots.table.Row;

/** Maps columns to their meanings by the header row. {@code columns.txt} lists the recognised headers. */
final class Columns {
    /** The possible meanings of a column. {@code columns.txt} uses the same names. */
    enum Meaning {
        LOT,
        TITLE,
        DESCRIPTION,
        START_PRICE,
        STEP,
        RESERVE,
        SELLER,
        PHOTO;

        /** Returns the name for use in messages. */
        String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    private static final Map<Meaning, Set<String>> NAMES = names();
    /** The header must be within this many rows. Only a title, an address or a greeting is expected above it. */
    private static final int SEARCHED_ROWS = 50;

    private static final int KNOWN_COLUMNS_MIN = 2;

    private final Map<Meaning, Integer> columns = new EnumMap<>(Meaning.class);
    private final List<String> unknown = new ArrayList<>();
    private final Row header;

    private Columns(Row header) {
        this.header = header;
        // Assign unambiguous headers first. 'minimum' then means the reserve if there is a start price, and the start
        // price otherwise.
        for (boolean unambiguous : new boolean[] {true, false}) {
            for (int column = 0; column < header.cells().size(); column++) {
                List<Meaning> meanings = meanings(header.cell(column).text());
                if (!columns.containsValue(column) && meanings.size() == 1 == unambiguous) {
                    int at = column;
                    meanings.stream()
                            .filter(meaning -> !columns.containsKey(meaning))
                            .findFirst()
                            .ifPresent(meaning -> columns.put(meaning, at));
                }
            }
        }
        if (!columns.containsKey(Meaning.TITLE) && columns.containsKey(Meaning.DESCRIPTION)) {
            columns.put(Meaning.TITLE, columns.remove(Meaning.DESCRIPTION));
        }
        for (int column = 0; column < header.cells().size(); column++) {
            if (!header.cell(column).isEmpty() && !columns.containsValue(column)) {
                unknown.add(header.cell(column).text());
            }
        }
    }

    /** Returns the columns of the first row that names a title and at least one other known column. */
    static Optional<Columns> find(List<Row> rows) {
        return rows.stream()
                .limit(SEARCHED_ROWS)
                .filter(row -> row.filled() >= KNOWN_COLUMNS_MIN)
                .map(Columns::new)
                .filter(columns -> columns.has(Meaning.TITLE) && columns.known() >= KNOWN_COLUMNS_MIN)
                .findFirst();
    }

    boolean has(Meaning meaning) {
        return columns.containsKey(meaning);
    }

    int known() {
        return columns.size();
    }

    /** Returns the headers that were not recognised. */
    List<String> unknown() {
        return unknown;
    }

    Row header() {
        return header;
    }

    Row.Cell in(Row row, Meaning meaning) {
        return row.cell(columns.getOrDefault(meaning, -1));
    }

    /** Returns the column's header as it is written in the list. */
    String name(Meaning meaning) {
        return has(meaning) ? header.cell(columns.get(meaning)).text() : meaning.words();
    }

    private static List<Meaning> meanings(String name) {
        String known = normal(name);
        return known.isEmpty()
                ? List.of()
                : Arrays.stream(Meaning.values())
                        .filter(meaning -> NAMES.get(meaning).contains(known))
                        .toList();
    }

    /** Normalises a header, so that 'Los-Nr.' equals 'LOS NR', and 'Start price (€)' equals 'start price'. */
    private static String normal(String name) {
        String plain = Normalizer.normalize(name, Normalizer.Form.NFC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("\\(.*?\\)|\\[.*?]", " ");
        return plain.replaceAll("[^\\p{L}\\p{N}]+", " ")
                .replaceAll("\\b(?:in )?(?:eur|euro|euros|usd|dollars?|gbp|chf)\\b", " ")
                .replaceAll(" +", " ")
                .strip();
    }

    private static Map<Meaning, Set<String>> names() {
        Map<Meaning, Set<String>> names = new EnumMap<>(Meaning.class);
        try (BufferedReader in = new BufferedReader(
                new InputStreamReader(Columns.class.getResourceAsStream("columns.txt"), StandardCharsets.UTF_8))) {
            for (String line :
                    in.lines().filter(l -> !l.isBlank() && !l.startsWith("#")).toList()) {
                int colon = line.indexOf(':');
                names.put(
                        Meaning.valueOf(line.substring(0, colon)
                                .toUpperCase(Locale.ROOT)
                                .replace(' ', '_')),
                        Set.copyOf(Arrays.stream(line.substring(colon + 1).split(","))
                                .map(String::strip)
                                .distinct()
                                .toList()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return names;
    }
}
