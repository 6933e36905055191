package org.gavel.node.lists;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.lists.table.Row;

/** Tells lots from the other rows of a list: section headings, totals, unused numbers and continuation lines. */
final class Layout {
    private static final Set<String> TOTALS = Set.of(("total totals subtotal subtotals sum summe gesamt gesamtsumme "
                    + "zwischensumme insgesamt totale totaal subtotaal totaux suma somme summa toplam")
            .split(" "));
    /** These words accompany a total. Any other word may belong to a title, as in 'Total body workout'. */
    private static final Set<String> BESIDE_TOTALS = Set.of(("grand sub sous general generale of all the so far raised "
                    + "value values amount item items lot lots start starting opening minimum bid bids price prices "
                    + "live silent auction last this year guests bidders paddles attendees people number count gaste bieter anzahl invites genel ara")
            .split(" "));

    private static final Pattern DECORATED = Pattern.compile("[-=*_~#\u2013\u2014]{2}.*|.*:");
    private static final List<Meaning> AMOUNTS =
            Meaning.OF_LOTS.stream().filter(Meaning::isAmount).toList();

    private final Columns columns;
    private final Prices prices;
    private final List<Row> rows;
    private final boolean mostRowsHaveMore;
    private final boolean lotsFillSeveralCells;
    private final boolean titlesInCapitals;

    Layout(Columns columns, List<Row> rows, Prices prices) {
        this.columns = columns;
        this.rows = rows;
        this.prices = prices;
        List<Row> full = rows.stream().filter(row -> row.filled() > 1).toList();
        mostRowsHaveMore = full.size() * 2 >= rows.size();
        lotsFillSeveralCells = mostRowsHaveMore
                && full.stream().filter(row -> row.filled() > 2).count() * 3 >= full.size() * 2L;
        titlesInCapitals = (full.isEmpty() ? rows : full)
                                .stream()
                                        .filter(row -> isInCapitals(
                                                columns.in(row, Meaning.TITLE).text()))
                                        .count()
                        * 2
                > (full.isEmpty() ? rows : full).size();
    }

    /**
     * Returns whether a row is meant as a lot, although it may have mistakes.
     *
     * @param above the lots above the row
     */
    boolean isLot(int index, List<Lot> above) {
        Row row = rows.get(index);
        boolean titled = isOwn(row, Meaning.TITLE);
        boolean numbered = isOwn(row, Meaning.LOT);
        if (titled && numbered && Content.isCode(columns.in(row, Meaning.LOT))) {
            return true;
        }
        if (isTotal(row, above)) {
            return false;
        }
        if (titled) {
            return numbered || row.filled() > 1 || !columns.has(Meaning.LOT) && !isHeading(index);
        }
        boolean priced = AMOUNTS.stream()
                .anyMatch(meaning -> isOwn(row, meaning)
                        && !Prices.isEmpty(columns.in(row, meaning))
                        && !Objects.equals(amount(row, meaning), 0L));
        return row.filled() > 1 && (priced || numbered && isOwn(row, Meaning.DESCRIPTION))
                || numbered && columns.in(row, Meaning.TITLE).merged();
    }

    /**
     * Returns whether a row has nothing but a title, and could be a heading as well as a lot without a price. It is
     * clearly a lot if most rows are like it, or if it ends a list in which lots need no more than a title and a price.
     */
    boolean mayBeLotOrHeading(int index, List<Lot> above) {
        Row row = rows.get(index);
        return isOwn(row, Meaning.TITLE)
                && row.filled() == 1
                && !isTotal(row, above)
                && !isHeading(index)
                && (columns.has(Meaning.LOT) || lotsFillSeveralCells || mostRowsHaveMore && index + 1 < rows.size());
    }

    /** Returns whether a cell has a value that is not merely merged down from the row above. */
    private boolean isOwn(Row row, Meaning meaning) {
        return !columns.in(row, meaning).isEmpty() && !columns.in(row, meaning).merged();
    }

    /** Returns whether a title that is alone in its row is marked as a heading by its place or its spelling. */
    private boolean isHeading(int index) {
        String title = columns.in(rows.get(index), Meaning.TITLE).text();
        boolean startsBlock = index > 0
                && rows.get(index).number() - rows.get(index - 1).number() > 1
                && index + 1 < rows.size()
                && rows.get(index + 1).number() == rows.get(index).number() + 1
                && rows.get(index + 1).filled() > 1;
        return startsBlock
                || isInCapitals(title) && !titlesInCapitals
                || DECORATED.matcher(title).matches();
    }

    private static boolean isInCapitals(String text) {
        return text.equals(text.toUpperCase(Locale.ROOT)) && !text.equals(text.toLowerCase(Locale.ROOT));
    }

    private boolean isTotal(Row row, List<Lot> above) {
        Row.Cell title = columns.in(row, Meaning.TITLE);
        Row.Cell number = columns.in(row, Meaning.LOT);
        List<List<String>> labels = (title.isEmpty() ? row.cells().stream() : Stream.of(title, number))
                .map(cell -> Vocabulary.words(cell.text()))
                .filter(words -> words.stream().anyMatch(TOTALS::contains))
                .toList();
        Long start = amount(row, Meaning.START_PRICE);
        if (labels.isEmpty()) {
            return title.isEmpty() && number.isEmpty() && isSum(start, above);
        }
        if (title.isEmpty()) {
            return !Content.isCode(number);
        }
        boolean onlyText = row.cells().stream()
                        .filter(cell -> !cell.isEmpty() && !Content.isNumber(cell))
                        .count()
                == 1;
        return labels.stream().anyMatch(words -> words.stream().allMatch(Layout::belongsToTotal))
                || !number.isEmpty() && labels.contains(Vocabulary.words(number.text()))
                || onlyText && (columns.has(Meaning.LOT) && number.isEmpty() || isSum(start, above));
    }

    /** Returns whether a text is the label of a total and nothing else, as 'Total guests' is. */
    static boolean isTotalLabel(String text) {
        List<String> words = Vocabulary.words(text);
        return words.stream().anyMatch(TOTALS::contains) && words.stream().allMatch(Layout::belongsToTotal);
    }

    private static boolean belongsToTotal(String word) {
        return TOTALS.contains(word)
                || BESIDE_TOTALS.contains(word)
                || word.chars().allMatch(Character::isDigit);
    }

    /** Returns whether an amount is the sum of the start prices of all lots, or of the last few. */
    private static boolean isSum(Long amount, List<Lot> above) {
        long sum = 0;
        for (int count = 1; amount != null && count <= above.size(); count++) {
            sum += Objects.requireNonNullElse(above.get(above.size() - count).startPriceCents(), 0L);
            if (sum == amount && (count > 1 || above.size() == 1)) {
                return true;
            }
        }
        return false;
    }

    private Long amount(Row row, Meaning meaning) {
        try {
            return prices.cents(columns.in(row, meaning));
        } catch (IllegalArgumentException e) {
            return null; // The invalid amount is reported if the row is read as a lot.
        }
    }
}
