package org.gavel.node.lists.workbook;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Shows a number by one section of a format code. Fractions and scientific notation are shown as plain decimals. */
final class DigitPattern {
    private final List<String> whole = new ArrayList<>();
    private final List<String> fraction = new ArrayList<>();
    private final boolean plain;
    /** The power of ten by which the number is shown: 2 for a percentage, and -3 for thousands. */
    private int shift;

    private boolean grouped;

    DigitPattern(List<String> tokens) {
        plain = tokens.stream().anyMatch(token -> token.equalsIgnoreCase("e+") || token.equalsIgnoreCase("e-"))
                || tokens.contains("/") && tokens.contains("?");
        List<String> part = whole;
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i);
            if (token.equals(".") && part == whole) {
                part = fraction;
                part.add(token);
            } else if (token.equals(",") && places(whole) > 0) {
                boolean betweenDigits = places(tokens.subList(i, tokens.size())) > 0;
                grouped |= betweenDigits;
                shift -= betweenDigits ? 0 : 3;
            } else {
                shift += token.equals("%") ? 2 : 0;
                part.add(token);
            }
        }
    }

    private static boolean isPlace(String token) {
        return token.equals("0") || token.equals("#") || token.equals("?");
    }

    private static int places(List<String> tokens) {
        return (int) tokens.stream().filter(DigitPattern::isPlace).count();
    }

    /** Rounds a number to the last digit that is shown. */
    BigDecimal round(BigDecimal value) {
        return plain || places(whole) + places(fraction) == 0
                ? value
                : value.setScale(places(fraction) + shift, RoundingMode.HALF_UP);
    }

    /** Shows a number that is not negative. */
    String show(BigDecimal value) {
        if (plain) {
            return value.toPlainString();
        }
        String[] digits = round(value).scaleByPowerOfTen(shift).toPlainString().split("\\.");
        return showWhole(digits[0].equals("0") ? "" : digits[0], value)
                + showFraction(digits.length > 1 ? digits[1].replaceFirst("0+$", "") : "");
    }

    /** Fills the places from the right. The leftmost place takes all remaining digits. */
    private String showWhole(String significant, BigDecimal value) {
        int required = whole.contains("0") ? places(whole.subList(whole.indexOf("0"), whole.size())) : 0;
        String digits = "0".repeat(Math.max(0, required - significant.length())) + significant;
        StringBuilder text = new StringBuilder(places(whole) == 0 && places(fraction) > 0 ? digits : "");
        int placesLeft = places(whole);
        int next = digits.length() - 1;
        for (int i = whole.size() - 1; i >= 0; i--) {
            String token = whole.get(i);
            if (!isPlace(token)) {
                boolean general = List.of("general", "@").contains(token.toLowerCase(Locale.ROOT));
                text.insert(0, general ? value.toPlainString() : NumberFormats.literal(token));
                continue;
            }
            placesLeft--;
            for (int last = placesLeft == 0 ? 0 : Math.max(0, next); next >= last; next--) {
                int toTheRight = digits.length() - 1 - next;
                text.insert(0, digits.charAt(next) + (grouped && toTheRight > 0 && toTheRight % 3 == 0 ? "," : ""));
            }
        }
        return text.toString();
    }

    private String showFraction(String significant) {
        StringBuilder text = new StringBuilder();
        int next = 0;
        for (String token : fraction) {
            if (!isPlace(token)) {
                text.append(NumberFormats.literal(token));
            } else if (next < significant.length()) {
                text.append(significant.charAt(next++));
            } else if (token.equals("0")) {
                text.append('0');
            }
        }
        return text.toString();
    }
}
