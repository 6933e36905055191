package org.gavel.node.lists;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.gavel.node.lists.table.Row;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.Digits;

/** Judges from the cells of a column which meanings it can have. */
final class Content {
    private static final Pattern NUMBER = Pattern.compile(
            "(?:[A-Z]{0,3} ?\\p{Sc}|[A-Z]{3} )?\\h?\\d[\\d.,'\u066b\u066c\\h]{0,20}(?::?-)?\\h?(?:\\p{Sc}|[A-Z]{3}|円)?");
    private static final Pattern MONEY = Pattern.compile(".*(?:\\p{Sc}|円|[A-Z]{3}|[.,]\\d\\d$).*");
    private static final Pattern CODE = Pattern.compile(
            "[A-Z]|(?i:(?:lot|los|no|nr|live|silent)\\.?[- ]?|[a-z]{1,3}[-.]?)?#?\\d{1,8}(?:[-./]\\d{1,4})?[-.]?[a-zA-Z]?");
    private static final Pattern PLAIN_INTEGER = Pattern.compile("\\d{1,6}");
    private static final Pattern CONTACT = Pattern.compile("@|(?:\\d\\D{0,2}){5}");
    private static final Pattern WORDS = Pattern.compile("\\D*\\p{Ll}{2}\\D*");
    /** A form's 'Title' column may hold these. */
    private static final Pattern FORM_OF_ADDRESS =
            Pattern.compile("(?i)(?:mrs?|ms|mx|miss|dr|prof|rev|sir|herr|frau|mme|mlle|sra?|dhr|mevr)\\.?");

    private static final Pattern FLAG = Pattern.compile(
            "(?iu)true|false|yes|no|[ynjx01✓✔]|ja|nein|nee|nej|wahr|falsch|oui|non|vrai|faux|s[iíì]|verdadero|vero|falso");
    private static final Pattern FALSE = Pattern.compile("(?i)false|n|falsch|faux|falso|non|nee|nej");
    private static final Pattern IDENTIFIER = Pattern.compile("[\\p{L}\\d_.-]{1," + LotRows.LOT_CHARS_MAX + "}");

    private static final int CONTRADICTED = 45;
    private static final int DOUBTFUL = 20;
    private static final int UNUSED = 30;
    private static final int IMPOSSIBLE = 100;
    /** Fewer cells than this say nothing about repetition. */
    private static final int REPETITION_CELLS_MIN = 4;

    private final List<Row.Cell> cells;

    Content(List<Row> rows, int column) {
        cells = rows.stream()
                .map(row -> row.cell(column).withAsciiDigits())
                .filter(cell -> !cell.isEmpty())
                .toList();
    }

    /** Returns whether a cell holds a number, with or without a currency. */
    static boolean isNumber(Row.Cell cell) {
        return cell.number() != null
                || NUMBER.matcher(Digits.toAscii(cell.text())).matches()
                || Prices.SCIENTIFIC.matcher(cell.text()).matches();
    }

    /** Returns whether a cell holds an amount above zero, which may be followed by a remark such as 'each'. */
    static boolean isPrice(Row.Cell cell) {
        return isNumber(Prices.withoutUnit(cell)) && !Prices.isEmptyOrZero(cell);
    }

    /** Returns whether a cell has a digit other than zero, however the amount is written. */
    static boolean isAboveZero(Row.Cell cell) {
        return Digits.toAscii(cell.text()).chars().anyMatch(c -> c >= '1' && c <= '9');
    }

    /** Returns whether a cell is an unticked box, as a spreadsheet or a person writes it. */
    static boolean isFalse(Row.Cell cell) {
        return FALSE.matcher(cell.text()).matches();
    }

    /** Returns whether a cell looks like a lot number, such as 12, 12a or S-101. */
    static boolean isCode(Row.Cell cell) {
        return CODE.matcher(Digits.toAscii(cell.text())).matches();
    }

    /** Returns by how much the cells lower the score that the header gives to a meaning. */
    int penalty(Meaning meaning) {
        if (cells.isEmpty()) {
            return meaning.isAmount() || meaning.isFreeText() || meaning == Meaning.QUANTITY ? UNUSED : IMPOSSIBLE;
        }
        return switch (meaning) {
            case LOT, PADDLE -> (mostly(Content::isCode) && !isFlags() ? 0 : CONTRADICTED) + (repeats() ? DOUBTFUL : 0);
            case TITLE, NAME ->
                isFlags()
                        ? IMPOSSIBLE
                        : (isText() && !mostlyMatch(FORM_OF_ADDRESS) ? 0 : CONTRADICTED) + (repeats() ? DOUBTFUL : 0);
            case START_PRICE, STEP, RESERVE ->
                mostly(cell -> isNumber(cell) || Prices.isEmpty(cell)) ? 0 : DOUBTFUL / 2;
            case BUY_NOW, FIXED_PRICE -> hasDigits() || isBlank() ? 0 : IMPOSSIBLE;
            default -> meaning.isFreeText() && !isText() ? DOUBTFUL : 0;
        };
    }

    boolean isEmpty() {
        return cells.isEmpty();
    }

    /** Returns whether every cell is empty or says that there is no amount. */
    boolean isBlank() {
        return cells.stream().allMatch(Prices::isEmpty);
    }

    /** Returns whether every cell is blank, zero or false. */
    boolean saysNo() {
        return cells.stream().allMatch(cell -> Prices.isEmptyOrZero(cell) || isFalse(cell));
    }

    boolean isText() {
        return !isFlags()
                && mostly(cell -> !isNumber(cell)
                        && !isCode(cell)
                        && cell.kind() != Row.Kind.DATE
                        && cell.kind() != Row.Kind.PICTURE);
    }

    /** Returns whether the cells say yes or no. Unless they repeat, X and Y or 0 and 1 may be lot numbers. */
    private boolean isFlags() {
        return cells.stream().allMatch(cell -> FLAG.matcher(cell.text()).matches())
                && !cells.stream().allMatch(cell -> cell.text().equals("1"))
                && (!isUnique() || cells.stream().noneMatch(Content::isCode));
    }

    /** Returns whether the cells are different short words, each of which could stand for a lot. */
    boolean isIdentifiers() {
        return isText()
                && isUnique()
                && cells.stream()
                        .allMatch(cell -> IDENTIFIER.matcher(cell.text()).matches());
    }

    private boolean isUnique() {
        return cells.stream()
                        .map(cell -> cell.text().toLowerCase(Locale.ROOT))
                        .distinct()
                        .count()
                == cells.size();
    }

    /** Returns the number of cells that are not empty. */
    int filled() {
        return cells.size();
    }

    double meanLength() {
        return cells.stream().mapToInt(cell -> cell.text().length()).average().orElse(0);
    }

    /** Returns whether the cells are words without any digit. */
    boolean isWords() {
        return mostlyMatch(WORDS);
    }

    boolean hasNumber() {
        return cells.stream().anyMatch(Content::isNumber);
    }

    boolean hasDigits() {
        return cells.stream().anyMatch(cell -> cell.text().chars().anyMatch(Character::isDigit));
    }

    /** Returns whether any cell could be a phone number or an e-mail address. */
    boolean hasContact() {
        return cells.stream().anyMatch(cell -> CONTACT.matcher(cell.text()).find());
    }

    boolean isNumbers() {
        return mostly(Content::isNumber);
    }

    /** Returns whether the cells are numbers that do not merely count the rows. */
    boolean isAmounts() {
        return isNumbers() && !isNumbering();
    }

    /** Returns whether at least half of the cells that say anything are amounts, and do not merely count the rows. */
    boolean mayBePrices() {
        List<Row.Cell> stated =
                cells.stream().filter(cell -> !Prices.isEmptyOrZero(cell)).toList();
        long amounts = stated.stream().filter(Content::isAmount).count();
        return amounts > 0 && amounts * 2 >= stated.size() && !isNumbering() && !isFlags();
    }

    /** Unlike {@link #isNumber}, this knows currencies that are written as words. */
    private static boolean isAmount(Row.Cell cell) {
        try {
            return isPrice(cell) || Money.parseFromFile(cell.text()) > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns whether the cells have a currency or two decimals. */
    boolean isMoney() {
        return mostly(cell -> isNumber(cell) && MONEY.matcher(cell.text()).matches());
    }

    /** Returns whether the cells mostly count up by one. */
    boolean isNumbering() {
        List<Integer> numbers = cells.stream()
                .map(Row.Cell::text)
                .filter(PLAIN_INTEGER.asMatchPredicate())
                .map(Integer::valueOf)
                .toList();
        long steps = IntStream.range(1, numbers.size())
                .filter(i -> numbers.get(i) == numbers.get(i - 1) + 1)
                .count();
        return steps > 0
                && steps * 2 >= cells.size() - 1
                && numbers.stream().distinct().count() == numbers.size();
    }

    private boolean repeats() {
        return cells.size() >= REPETITION_CELLS_MIN
                && cells.stream().map(Row.Cell::text).distinct().count() * 2 <= cells.size();
    }

    private boolean mostlyMatch(Pattern pattern) {
        return mostly(cell -> pattern.matcher(cell.text()).matches());
    }

    private boolean mostly(Predicate<Row.Cell> test) {
        return cells.stream().filter(test).count() * 2 > cells.size();
    }
}
