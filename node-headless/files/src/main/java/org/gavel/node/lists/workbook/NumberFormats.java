package org.gavel.node.lists.workbook;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.node.lists.table.Row.Cell;
import org.gavel.node.lists.table.Row.Kind;

/** Applies a spreadsheet's format code, such as {@code #,##0.00 "EUR";[Red]-0.00}, to a number. */
final class NumberFormats {
    private static final String GENERAL = "General";
    /** Excel accepts no longer code. */
    private static final int CODE_CHARS_MAX = 255;
    /** A spreadsheet shows 15 digits at most, which hides the error of binary fractions. */
    private static final MathContext SHOWN_DIGITS = new MathContext(15);

    private static final Pattern TOKEN =
            Pattern.compile("(?is)\"[^\"]*\"|\\[[^]]*]|[\\\\_*].|general|am/pm|a/p|e[+-]|y+|m+|d+|h+|s+|.");
    private static final Pattern CONDITION = Pattern.compile("\\[([<>=]{1,2})(-?\\d+(?:\\.\\d+)?)]");

    private NumberFormats() {}

    /** Returns the code of a predefined format. Those that depend on the computer's region get a neutral code. */
    static String builtIn(int id) {
        return switch (id) {
            case 1 -> "0";
            case 2 -> "0.00";
            case 3, 5, 6, 37, 38, 41, 42 -> "#,##0";
            case 4, 7, 8, 39, 40, 43, 44 -> "#,##0.00";
            case 9 -> "0%";
            case 10 -> "0.00%";
            case 15 -> "d-mmm-yy";
            case 16 -> "d-mmm";
            case 17 -> "mmm-yy";
            case 18 -> "h:mm AM/PM";
            case 19 -> "h:mm:ss AM/PM";
            case 20 -> "h:mm";
            case 21 -> "h:mm:ss";
            case 22 -> "yyyy-mm-dd h:mm";
            case 45, 47 -> "mm:ss";
            case 46 -> "[h]:mm:ss";
            default ->
                id == 14 || id >= 27 && id <= 36 || id >= 50 && id <= 58 || id >= 71 && id <= 81
                        ? "yyyy-mm-dd"
                        : GENERAL;
        };
    }

    /**
     * Returns the cell that shows a number. A formula's result is rounded as it is shown. So is a pasted result, which
     * has more decimals than anybody types for a price. Any other number keeps the value that was typed.
     */
    static Cell show(BigDecimal stored, String code, boolean calculated, boolean dates1904) {
        BigDecimal value = stored.round(SHOWN_DIGITS).stripTrailingZeros();
        List<List<String>> sections = sections(code.length() > CODE_CHARS_MAX ? GENERAL : code);
        List<String> section = section(sections, value);
        if (DatePattern.isDate(section)) {
            return new Cell(DatePattern.show(value, section, dates1904).strip(), null, Kind.DATE, false);
        }
        DigitPattern pattern = new DigitPattern(section);
        String text = pattern.show(value.abs()).strip();
        if (text.isEmpty()) {
            return Cell.of(value.toPlainString(), value);
        }
        boolean needsSign = value.signum() < 0 && !text.contains("-") && !text.contains("(");
        return new Cell(
                needsSign ? "-" + text : text,
                calculated || value.scale() > 2 ? pattern.round(value) : value,
                section.contains("%") ? Kind.PERCENT : Kind.NUMBER,
                false);
    }

    private static List<List<String>> sections(String code) {
        List<List<String>> sections = new ArrayList<>(List.of(new ArrayList<>()));
        for (Matcher token = TOKEN.matcher(code); token.find(); ) {
            if (token.group().equals(";")) {
                sections.add(new ArrayList<>());
            } else {
                sections.get(sections.size() - 1).add(token.group());
            }
        }
        return sections;
    }

    /** Chooses a section by its condition. Without conditions, they are for positive numbers, negative ones and 0. */
    private static List<String> section(List<List<String>> sections, BigDecimal value) {
        if (sections.get(0).stream()
                .anyMatch(token ->
                        token.startsWith("[") && CONDITION.matcher(token).matches())) {
            return sections.stream()
                    .filter(section -> section.stream().allMatch(token -> allows(token, value)))
                    .findFirst()
                    .orElse(List.of(GENERAL));
        }
        int index = value.signum() > 0 ? 0 : value.signum() < 0 ? 1 : 2;
        return sections.get(index < sections.size() && !sections.get(index).contains("@") ? index : 0);
    }

    private static boolean allows(String token, BigDecimal value) {
        Matcher condition = CONDITION.matcher(token);
        if (!condition.matches()) {
            return true;
        }
        int order = value.compareTo(new BigDecimal(condition.group(2)));
        return condition.group(1).contains(order < 0 ? "<" : order > 0 ? ">" : "=");
    }

    /** Returns the text of a token that stands for no part of the value. Colours and padding have none. */
    static String literal(String token) {
        return switch (token.charAt(0)) {
            case '"' -> token.replace("\"", "");
            case '\\' -> token.substring(1);
            case '_', '*' -> "";
            case '[' -> token.startsWith("[$") ? token.substring(2).split("[-\\]]", 2)[0] : "";
            default -> token;
        };
    }
}
