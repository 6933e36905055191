package org.gavel.node.catalogue.lots;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.node.catalogue.lots.Columns.Meaning;
import org.gavel.node.catalogue.lots.table.Row;
import org.gavel.protocol.text.Amounts;
import org.gavel.protocol.text.PlainText;

/**
 * Converts the rows below the header to lots. A row that is not a lot, such as a heading or a total, is skipped and
 * reported in a note. An invalid lot is an error.
 */
final class LotRows {
    static final int TITLE_CHARS_MAX = 250;
    static final int DESCRIPTION_CHARS_MAX = 4_000;
    private static final int LOT_CHARS_MAX = 12;
    private static final char DAMAGED = '\ufffd';
    /** At most this many mistakes are listed. The rest are only counted. */
    private static final int REPORTED_MISTAKES_MAX = 20;

    private static final Set<String> TOTALS = Set.of(
            "total",
            "totals",
            "sum",
            "summe",
            "gesamt",
            "gesamtsumme",
            "totale",
            "totaal",
            "suma",
            "somme",
            "summa",
            "subtotal",
            "zwischensumme");
    private static final List<Meaning> AMOUNTS = List.of(Meaning.START_PRICE, Meaning.STEP, Meaning.RESERVE);

    private final Columns columns;
    private final List<Row> rows;
    private final Prices prices;
    /** True if the list has its own lot numbers. */
    private final boolean hasLotNumbers;

    private final List<Lot> lots = new ArrayList<>();
    private final List<String> mistakes = new ArrayList<>();
    private final List<Integer> skippedRows = new ArrayList<>();
    private final Map<String, Integer> rowOfLot = new LinkedHashMap<>();

    LotRows(Columns columns, List<Row> all, char decimalMark) {
        this.columns = columns;
        rows = all.stream()
                .filter(row -> row.number() > columns.header().number()
                        && row.filled() > 0
                        && !row.cells().equals(columns.header().cells()))
                .toList();
        hasLotNumbers = rows.stream()
                .anyMatch(row -> !columns.in(row, Meaning.LOT).isEmpty()
                        && !columns.in(row, Meaning.TITLE).isEmpty());
        prices = new Prices(
                rows.stream()
                        .flatMap(row -> AMOUNTS.stream().map(meaning -> columns.in(row, meaning)))
                        .filter(cell -> cell.number() == null)
                        .map(Row.Cell::text)
                        .toList(),
                decimalMark);
    }

    /**
     * Parses all rows.
     *
     * @param name the file name for error messages
     */
    LotList list(String name, List<String> notes) throws LotsFileException {
        for (Row row : rows) {
            if (isNoLot(row) || isSum(row)) {
                skippedRows.add(row.number());
            } else if (lots.size() == LotList.LOTS_MAX) {
                throw new LotsFileException(name + " has more than " + LotList.LOTS_MAX
                        + " lots, the limit for one sale; split it into several lists");
            } else {
                lots.add(lot(row));
            }
        }
        if (!mistakes.isEmpty()) {
            throw new LotsFileException(name + describeMistakes());
        }
        if (lots.isEmpty()) {
            throw new LotsFileException(name + " has no lots below its header row");
        }
        return new LotList(lots, Stream.of(notes, notes()).flatMap(List::stream).toList());
    }

    /** Returns whether the row is a section heading, a lone number, a row of units or a total. */
    private boolean isNoLot(Row row) {
        boolean titled = !columns.in(row, Meaning.TITLE).isEmpty();
        boolean numbered = hasLotNumbers && !columns.in(row, Meaning.LOT).isEmpty();
        boolean total = !(titled && numbered)
                && row.cells().stream()
                        .anyMatch(cell -> TOTALS.contains(
                                cell.text().toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}]", "")));
        long filled = Stream.of(Meaning.values())
                .filter(meaning -> !columns.in(row, meaning).isEmpty())
                .count();
        return total
                || filled == 0
                || filled == 1 && !(titled && !hasLotNumbers)
                || !titled && AMOUNTS.stream().allMatch(meaning -> Prices.isEmpty(columns.in(row, meaning)));
    }

    /** Returns whether the row is an unlabelled total of the start prices above it. */
    private boolean isSum(Row row) {
        boolean named = !columns.in(row, Meaning.TITLE).isEmpty()
                || !columns.in(row, Meaning.LOT).isEmpty();
        try {
            Long start = named ? null : prices.cents(columns.in(row, Meaning.START_PRICE));
            return start != null
                    && start
                            == lots.stream()
                                    .filter(lot -> lot.startPriceCents() != null)
                                    .mapToLong(Lot::startPriceCents)
                                    .sum();
        } catch (IllegalArgumentException e) {
            return false; // The invalid price is reported when the row is parsed as a lot.
        }
    }

    private Lot lot(Row row) {
        String title = line(row, Meaning.TITLE);
        if (title.isEmpty()) {
            addMistake(row, Meaning.TITLE, "is empty; give the lot a title");
        } else if (title.length() > TITLE_CHARS_MAX) {
            addMistake(
                    row,
                    Meaning.TITLE,
                    "has " + title.length() + " characters, but the limit is " + TITLE_CHARS_MAX + "; shorten it");
        }
        String description = PlainText.lines(text(row, Meaning.DESCRIPTION));
        if (description.length() > DESCRIPTION_CHARS_MAX) {
            addMistake(
                    row,
                    Meaning.DESCRIPTION,
                    "has " + description.length() + " characters, but the limit is " + DESCRIPTION_CHARS_MAX
                            + "; shorten it");
        }
        Long increment = cents(row, Meaning.STEP);
        return new Lot(
                number(row),
                title,
                orNull(description),
                cents(row, Meaning.START_PRICE),
                increment != null && increment == 0 ? null : increment,
                cents(row, Meaning.RESERVE),
                orNull(line(row, Meaning.SELLER)),
                orNull(line(row, Meaning.PHOTO)),
                row.number());
    }

    /** Returns the lot number from the list, or the lot's position if the list has no numbers. */
    private String number(Row row) {
        String number = hasLotNumbers
                ? Normalizer.normalize(line(row, Meaning.LOT), Normalizer.Form.NFKC)
                        .replaceFirst("^(\\d+)[.,]0+$", "$1")
                : Integer.toString(lots.size() + 1);
        Integer before = number.isEmpty() ? null : rowOfLot.putIfAbsent(number.toLowerCase(Locale.ROOT), row.number());
        if (number.isEmpty()) {
            addMistake(row, Meaning.LOT, "is empty; give the lot a number");
        } else if (number.length() > LOT_CHARS_MAX) {
            addMistake(
                    row,
                    Meaning.LOT,
                    "'" + number + "' is not a valid lot number; use up to " + LOT_CHARS_MAX
                            + " characters, such as 12 or 12a");
        } else if (before != null) {
            addMistake(
                    row,
                    Meaning.LOT,
                    "'" + number + "' is already used in row " + before + "; give each lot its own number");
        }
        return number;
    }

    private Long cents(Row row, Meaning meaning) {
        try {
            return prices.cents(columns.in(row, meaning));
        } catch (IllegalArgumentException e) {
            addMistake(row, meaning, e.getMessage());
            return null;
        }
    }

    private String line(Row row, Meaning meaning) {
        return PlainText.line(text(row, meaning).replaceAll("\\s+", " "));
    }

    private String text(Row row, Meaning meaning) {
        String text = Normalizer.normalize(columns.in(row, meaning).text(), Normalizer.Form.NFC)
                .replaceAll("[\\u00a0\\u2007\\u202f]", " ");
        if (text.indexOf(DAMAGED) >= 0) {
            addMistake(row, meaning, "contains a corrupted character; retype it");
        }
        return text;
    }

    private static String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private void addMistake(Row row, Meaning meaning, String what) {
        mistakes.add("row " + row.number() + ", " + PlainText.line(columns.name(meaning)) + ": " + what);
    }

    private String describeMistakes() {
        if (mistakes.size() == 1) {
            return ", " + mistakes.get(0);
        }
        StringBuilder text = new StringBuilder(" has " + mistakes.size() + " mistakes:");
        mistakes.stream().limit(REPORTED_MISTAKES_MAX).forEach(one -> text.append("\n  ")
                .append(one));
        return mistakes.size() <= REPORTED_MISTAKES_MAX
                ? text.toString()
                : text.append("\n  and ")
                        .append(mistakes.size() - REPORTED_MISTAKES_MAX)
                        .append(" more")
                        .toString();
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        long unpriced =
                lots.stream().filter(lot -> lot.startPriceCents() == null).count();
        if (unpriced > 0) {
            notes.add(unpriced + (unpriced == 1 ? " lot has" : " lots have") + " no start price");
        }
        if (!columns.unknown().isEmpty()) {
            notes.add("ignored columns: "
                    + String.join(
                            ", ",
                            columns.unknown().stream().map(PlainText::line).toList()));
        }
        if (!skippedRows.isEmpty()) {
            notes.add("skipped (no lot found): row" + (skippedRows.size() == 1 ? " " : "s ")
                    + String.join(
                            ", ", skippedRows.stream().map(String::valueOf).toList()));
        }
        List<Lot> below = lots.stream()
                .filter(lot -> lot.reserveCents() != null
                        && lot.startPriceCents() != null
                        && lot.reserveCents() > 0
                        && lot.reserveCents() < lot.startPriceCents())
                .toList();
        if (!below.isEmpty()) {
            notes.add("the reserve is below the start price: lot "
                    + String.join(
                            ", ",
                            below.stream()
                                    .map(lot -> lot.lot() + " (" + Amounts.format(lot.reserveCents()) + ")")
                                    .toList()));
        }
        return notes;
    }
}
