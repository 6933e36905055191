package org.gavel.node.lists.workbook;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Shows a number of days as a date or time, by one section of a format code. Months and days get English names. */
final class DatePattern {
    private static final Pattern FIELD = Pattern.compile("(?i)y+|m+|d+|h+|s+|\\[(h+|m+|s+)]");
    private static final LocalDateTime EPOCH_1904 = LocalDateTime.of(1904, 1, 1, 0, 0);
    private static final LocalDateTime EPOCH_1900 = LocalDateTime.of(1899, 12, 30, 0, 0);
    /** Excel counts a 29 February 1900, which did not exist, as this day. */
    private static final int FALSE_LEAP_DAY = 60;
    /** This is the last day of the year 9999. */
    private static final int DAYS_MAX = 2_958_465;

    private static final int DAY_SECONDS = 86_400;

    private DatePattern() {}

    static boolean isDate(List<String> tokens) {
        return tokens.stream().noneMatch(token -> token.equals("#") || token.equalsIgnoreCase("general"))
                && tokens.stream().anyMatch(token -> FIELD.matcher(token).matches());
    }

    static String show(BigDecimal value, List<String> tokens, boolean dates1904) {
        double days = value.doubleValue();
        if (days < 0 || days > DAYS_MAX) {
            return "########";
        }
        long seconds = Math.round(days * DAY_SECONDS);
        LocalDateTime epoch = dates1904 ? EPOCH_1904 : EPOCH_1900.plusDays(days < FALSE_LEAP_DAY ? 1 : 0);
        LocalDateTime time = epoch.plusSeconds(seconds);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i).toLowerCase(Locale.ROOT);
            if (token.equals("am/pm") || token.equals("a/p")) {
                text.append(time.getHour() < 12 ? "AM" : "PM");
            } else if (!FIELD.matcher(token).matches()) {
                text.append(NumberFormats.literal(tokens.get(i)));
            } else if (token.startsWith("[")) {
                text.append(seconds / (token.contains("h") ? 3_600 : token.contains("m") ? 60 : 1));
            } else {
                text.append(DateTimeFormatter.ofPattern(javaPattern(tokens, i), Locale.ENGLISH)
                        .format(time));
            }
        }
        return text.toString();
    }

    private static String javaPattern(List<String> tokens, int index) {
        int length = Math.min(4, tokens.get(index).length());
        int digits = Math.min(2, length);
        boolean twelveHours = tokens.stream().anyMatch(token -> token.matches("(?i)am/pm|a/p"));
        return switch (Character.toLowerCase(tokens.get(index).charAt(0))) {
            case 'y' -> length > 2 ? "yyyy" : "yy";
            case 'd' -> (length > 2 ? "E" : "d").repeat(length);
            case 'h' -> (twelveHours ? "h" : "H").repeat(digits);
            case 's' -> "s".repeat(digits);
            default -> length <= 2 && isMinutes(tokens, index) ? "m".repeat(digits) : "M".repeat(length);
        };
    }

    /** An m means minutes after hours or before seconds, and otherwise the month. */
    private static boolean isMinutes(List<String> tokens, int index) {
        return neighbour(tokens, index, -1).contains("h")
                || neighbour(tokens, index, 1).contains("s");
    }

    private static String neighbour(List<String> tokens, int index, int step) {
        for (int i = index + step; i >= 0 && i < tokens.size(); i += step) {
            if (FIELD.matcher(tokens.get(i)).matches()) {
                return tokens.get(i).toLowerCase(Locale.ROOT);
            }
        }
        return "";
    }
}
