package org.gavel.node.lists;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.lists.table.Row;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.notation.Categories;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;

/**
 * Converts the rows below the header to lots. A row that is not a lot, such as a heading or a total, is skipped and
 * reported in a note. An invalid lot is an error.
 */
final class LotRows {
    static final int LOT_CHARS_MAX = 12;
    private static final Pattern CURRENCY = Pattern.compile("\\p{Sc}");

    private final Columns columns;
    private final Findings findings;
    private final Prices prices;
    private final Prices values;
    private final ListCurrency currency;
    private final LoneTitles loneTitles;

    private final List<Lot> lots = new ArrayList<>();
    private final List<String> quantities = new ArrayList<>();
    private final List<String> unreadValues = new ArrayList<>();
    private final Map<Meaning, Set<Integer>> unreadRows = new EnumMap<>(Meaning.class);
    private final Map<String, Integer> rowOfLot = new LinkedHashMap<>();

    /** @param loneTitles what the rows are that may be lots or headings, or null to ask */
    LotRows(Columns columns, char decimalMark, LoneTitles loneTitles) {
        this.loneTitles = loneTitles;
        this.columns = columns;
        findings = new Findings(columns);
        List<String> amounts = findings.rows().stream()
                .flatMap(row -> Stream.concat(
                        Meaning.OF_LOTS.stream().filter(Meaning::isAmount).map(meaning -> columns.in(row, meaning)),
                        row.cells().stream()
                                .filter(cell -> Content.isNumber(cell)
                                        && CURRENCY.matcher(cell.text()).find())))
                .filter(cell -> cell.number() == null)
                .map(Row.Cell::text)
                .toList();
        currency = new ListCurrency(columns, findings);
        // Commas between the cells suggest that those in amounts mark thousands, unless three decimals are usual.
        char separator =
                currency.mayHaveThousandths(amounts) ? 0 : columns.table().separator();
        prices = new Prices(amounts, decimalMark, separator);
        Stream<String> valueTexts = findings.rows().stream()
                .map(row -> columns.in(row, Meaning.VALUE))
                .filter(cell -> cell.number() == null)
                .map(Row.Cell::text);
        values = new Prices(Stream.concat(amounts.stream(), valueTexts).toList(), decimalMark, separator);
    }

    /**
     * Parses all rows.
     *
     * @param name names the file and its sheet
     */
    LotList list(String name, Reading reading) throws LotsFileException {
        List<Row> rows = findings.rows();
        Layout layout = new Layout(columns, rows, prices);
        List<Row> doubtful = new ArrayList<>();
        for (int index = 0; index < rows.size(); index++) {
            boolean inDoubt = layout.mayBeLotOrHeading(index, lots);
            if (inDoubt && loneTitles == null) {
                doubtful.add(rows.get(index));
            } else if (inDoubt ? loneTitles == LoneTitles.HEADINGS : !layout.isLot(index, lots)) {
                findings.skip(rows.get(index));
            } else if (lots.size() == LotList.LOTS_MAX) {
                throw new LotsFileException(
                        name + " has more than " + LotList.LOTS_MAX
                                + " lots, the limit for one sale; split it into several lists",
                        reading);
            } else {
                lots.add(lot(rows.get(index)));
            }
        }
        SplitAmounts.report(columns, findings);
        findings.requireNoMistakes(name, reading);
        if (!doubtful.isEmpty()) {
            throw new LotsFileException(name, List.of(questionOn(doubtful)), reading);
        }
        if (lots.isEmpty()) {
            throw new LotsFileException(name + " has no lots below its header row", reading);
        }
        return new LotList(
                lots,
                notes(),
                reading,
                currency.name(),
                unreadRows,
                prices.assumed().or(values::assumed));
    }

    private ListQuestion questionOn(List<Row> doubtful) {
        List<String> each = doubtful.stream()
                .map(row -> row.number() + " (" + findings.line(row, Meaning.TITLE) + ")")
                .toList();
        return new ListQuestion(
                ListQuestion.Topic.LONE_TITLES,
                "has nothing but a title in " + (each.size() == 1 ? "row " : "rows ") + Findings.listed(each, ", ")
                        + ", which may be " + (each.size() == 1 ? "a lot or a heading" : "lots or headings"),
                columns.advice().settleLoneTitles(columns.has(Meaning.LOT)),
                List.of());
    }

    private Lot lot(Row row) {
        currency.addStated(row);
        LotTexts texts = LotTexts.from(field -> text(row, field)).withoutEmpty();
        Long increment = cents(row, Meaning.STEP);
        String number = number(row);
        Long fixed = cents(row, Meaning.FIXED_PRICE);
        if (fixed != null && fixed > 0) {
            requireNoOtherPrice(row, fixed);
            return new Lot(
                    number, texts, null, null, null, row.number(), null, fixed, quantity(row), value(row, number));
        }
        String quantity = TableHeader.oneLine(columns.in(row, Meaning.QUANTITY).text());
        if (!quantity.matches("(?:[01](?:[.,]0+)?(?: ?\\p{L}+\\.?)?|-)?")) {
            quantities.add(number + " (" + quantity + ")");
        }
        Long start = cents(row, Meaning.START_PRICE);
        Long reserve = cents(row, Meaning.RESERVE);
        return new Lot(
                number,
                texts,
                start,
                increment != null && increment == 0 ? null : increment,
                reserve,
                row.number(),
                buyNow(row, start, reserve),
                null,
                null,
                value(row, number));
    }

    /** A start price or a buy-now price may repeat the fixed price. An increment is often filled down the list. */
    private void requireNoOtherPrice(Row row, long fixedCents) {
        for (Meaning meaning : List.of(Meaning.START_PRICE, Meaning.RESERVE, Meaning.BUY_NOW)) {
            Long cents = cents(row, meaning);
            if (cents != null && cents != 0 && (meaning == Meaning.RESERVE || cents != fixedCents)) {
                findings.mistake(
                        row,
                        meaning,
                        "must be empty, because a lot with a fixed price takes no bids; clear this cell or the one under '"
                                + columns.name(Meaning.FIXED_PRICE) + "'; to leave that column out, "
                                + columns.advice().make(List.of(columns.option(Meaning.FIXED_PRICE, Meaning.IGNORE))));
            }
        }
    }

    private Integer quantity(Row row) {
        try {
            return findings.isUsable(row, Meaning.QUANTITY)
                    ? Quantities.parse(findings.line(row, Meaning.QUANTITY), columns.isDefinite(Meaning.QUANTITY))
                    : null;
        } catch (IllegalArgumentException e) {
            findings.mistake(row, Meaning.QUANTITY, e.getMessage());
            return null;
        }
    }

    /** Returns the stated value, or null. A value such as 'priceless' is only noted, because the lot sells without. */
    private Long value(Row row, String number) {
        Row.Cell cell = columns.in(row, Meaning.VALUE);
        try {
            Long cents = values.cents(cell);
            if (cents == null || cents == 0) {
                return null;
            }
            currency.add(row, Meaning.VALUE);
            return cents;
        } catch (IllegalArgumentException e) {
            unreadValues.add(number + " (" + TableHeader.oneLine(cell.text()) + ")");
            leaveOut(row, Meaning.VALUE);
            return null;
        }
    }

    private String text(Row row, LotField field) {
        return switch (field) {
            case TITLE -> limited(row, Meaning.TITLE, field, title(row));
            case DESCRIPTION ->
                limited(row, Meaning.DESCRIPTION, field, PlainText.prose(findings.text(row, Meaning.DESCRIPTION)));
            case SELLER -> findings.line(row, Meaning.SELLER);
            case CATEGORY -> category(row);
            case PHOTO -> photo(row);
        };
    }

    /** An unusable category is only noted, because the lot sells without one. */
    private String category(Row row) {
        if (Findings.isReadable(columns.in(row, Meaning.CATEGORY))) {
            String category = findings.line(row, Meaning.CATEGORY);
            if (category.length() <= LotField.CATEGORY.charsMax()) {
                return Categories.orEmpty(category);
            }
        }
        leaveOut(row, Meaning.CATEGORY);
        return "";
    }

    private String photo(Row row) {
        if (hasPictureInCell(row)) {
            leaveOut(row, Meaning.PHOTO);
            return "";
        }
        return findings.line(row, Meaning.PHOTO);
    }

    private void leaveOut(Row row, Meaning meaning) {
        unreadRows.computeIfAbsent(meaning, any -> new TreeSet<>()).add(row.number());
    }

    private String title(Row row) {
        String title = findings.line(row, Meaning.TITLE);
        if (title.isEmpty()) {
            findings.mistake(row, Meaning.TITLE, "is empty; give the lot a title");
        }
        return title;
    }

    /** Returns the text of a column, and reports it if it is too long for its field. */
    private String limited(Row row, Meaning column, LotField field, String text) {
        if (text.length() > field.charsMax()) {
            findings.mistake(
                    row,
                    column,
                    "has " + text.length() + " characters, but the limit is " + field.charsMax() + "; shorten it");
        }
        return text;
    }

    private boolean hasPictureInCell(Row row) {
        return columns.in(row, Meaning.PHOTO).kind() == Row.Kind.PICTURE;
    }

    /** Returns the buy-now price, or null. A price of 0 means that the lot has none. */
    private Long buyNow(Row row, Long startPriceCents, Long reserveCents) {
        Long cents = cents(row, Meaning.BUY_NOW);
        if (cents == null || cents == 0) {
            return null;
        }
        PriceRules.checkBuyNow(
                        cents,
                        Objects.requireNonNullElse(startPriceCents, 0L),
                        Objects.requireNonNullElse(reserveCents, 0L))
                .ifPresent(fault -> findings.mistake(row, Meaning.BUY_NOW, fault.sentence()));
        return cents;
    }

    /** Returns the lot number from the list, or the lot's position if the list has no numbers. */
    private String number(Row row) {
        String number = columns.has(Meaning.LOT)
                ? Normalizer.normalize(findings.line(row, Meaning.LOT), Normalizer.Form.NFKC)
                        .replaceFirst("^(\\d+)[.,]0+$", "$1")
                : Integer.toString(lots.size() + 1);
        Integer before = number.isEmpty() ? null : rowOfLot.putIfAbsent(number.toLowerCase(Locale.ROOT), row.number());
        if (number.isEmpty()) {
            findings.mistake(row, Meaning.LOT, "is empty; give the lot a number");
        } else if (number.length() > LOT_CHARS_MAX) {
            findings.mistake(
                    row,
                    Meaning.LOT,
                    "'" + number + "' is not a valid lot number; use up to " + LOT_CHARS_MAX
                            + " characters, such as 12 or 12a");
        } else if (before != null) {
            findings.mistake(
                    row,
                    Meaning.LOT,
                    "'" + number + "' is already used in row " + before + "; give each lot its own number");
        }
        return number;
    }

    private Long cents(Row row, Meaning meaning) {
        Row.Cell cell = columns.in(row, meaning);
        try {
            Long cents = findings.isUsable(row, meaning)
                    ? prices.cents(meaning == Meaning.STEP ? withoutPlus(cell) : cell)
                    : null;
            if (cents != null) {
                currency.add(row, meaning);
            }
            return cents;
        } catch (IllegalArgumentException e) {
            findings.mistake(row, meaning, e.getMessage());
            return null;
        }
    }

    /** An increment is often written as +5. */
    private static Row.Cell withoutPlus(Row.Cell cell) {
        return cell.text().matches("\\+.+")
                ? new Row.Cell(cell.text().substring(1).strip(), cell.number(), cell.kind(), false)
                : cell;
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>(findings.notes("lot"));
        if (findings.rows().stream().anyMatch(this::hasPictureInCell)) {
            notes.add(
                    "pictures inside the workbook were left out; save them in a folder, named after their lots, such as 12.jpg");
        }
        prices.note().ifPresent(notes::add);
        long unpriced = lots.stream()
                .filter(lot -> lot.startPriceCents() == null && lot.fixedPriceCents() == null)
                .count();
        if (unpriced > 0) {
            notes.add(Plurals.count(unpriced, "lot has", "lots have") + " no start price");
        }
        if (!quantities.isEmpty()) {
            notes.add("each row is sold once, whatever its quantity: lot " + Findings.listed(quantities, ", ")
                    + "; to sell the pieces separately, give each its own row, or give the lot a fixed price");
        }
        List<String> unlimited = lots.stream()
                .filter(lot -> lot.fixedPriceCents() != null && lot.quantity() == null)
                .map(Lot::lot)
                .toList();
        if (!unlimited.isEmpty()) {
            notes.add("any number can be bought of lot " + Findings.listed(unlimited, ", ")
                    + "; a quantity sets a limit");
        }
        if (!unreadValues.isEmpty()) {
            notes.add("bills will show no value, because it is not an amount: lot "
                    + Findings.listed(unreadValues, ", "));
        }
        List<String> unreadCategoryRows = unreadRows.getOrDefault(Meaning.CATEGORY, Set.of()).stream()
                .map(String::valueOf)
                .toList();
        if (!unreadCategoryRows.isEmpty()) {
            notes.add("the category was left out in " + (unreadCategoryRows.size() == 1 ? "row " : "rows ")
                    + Findings.listed(unreadCategoryRows, ", ") + "; type a plain text of up to "
                    + LotField.CATEGORY.charsMax() + " characters");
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
                                    .map(lot -> lot.lot() + " (" + Money.format(lot.reserveCents()) + ")")
                                    .toList()));
        }
        return notes;
    }
}
