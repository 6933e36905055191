package org.gavel.protocol.money;

import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.protocol.text.UnicodeCharacters;

/**
 * Parses amounts of money in any common number format, with or without a currency.
 *
 * <pre>
 * amount    = [currency] number [",-"] [currency]
 * number    = whole | [whole] point one or two digits
 * whole     = digits | 1 to 3 digits, then groups of 3, each after the same mark (1 250 000) | the Indian way (12,50,000)
 * point     = "." or "," (not the mark of the groups before it), or the Arabic one
 * mark      = "." or ",", a space of any kind, an apostrophe, "_", or the Arabic one
 * </pre>
 *
 * <p>One or two digits after a single {@code .} or {@code ,} are decimals, because no group is that short. So
 * {@code 1.25} and {@code 125,5} are unambiguous. Three digits mean thousands in some countries and decimals in others.
 * The caller says which marks it rejects there, and any other marks thousands, unless the currency has three decimals.
 * A trailing separator is rejected too, because the amount may have been cut off.
 */
final class AmountGrammar {
    private static final String EXAMPLES = "write it like 125 or 125.50";
    private static final int CHARS_MAX = 100;
    private static final Pattern NUMBER = Pattern.compile(
            "(?<whole>\\d+|[1-9]\\d{0,2}(?<mark>[., '_\u066c])\\d{3}(?:\\k<mark>\\d{3})*|\\d{1,2}(?:,\\d\\d)+,\\d{3})?"
                    + "(?:(?<point>[.,\u066b])(?<decimals>\\d\\d?))?");
    private static final Pattern AMBIGUOUS = Pattern.compile("([1-9]\\d{0,2})[.,](\\d{3})");
    private static final Pattern TOO_MANY_DECIMALS = Pattern.compile("(?:[^.]*\\.|[^,]*,|[^\u066b]*\u066b)(\\d{3,})");

    private AmountGrammar() {}

    /**
     * Parses an amount.
     *
     * @param expected the currency in which the amount counts, which is empty if there is none and null if unknown
     * @param ambiguousMarks the marks that are rejected before a single group of three digits
     * @param limit writes the largest amount
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    static TypedAmount parse(String text, String expected, String ambiguousMarks, Supplier<String> limit) {
        String typed = UnicodeCharacters.plainDigits(text == null ? "" : text).strip();
        if (typed.isEmpty()) {
            throw new IllegalArgumentException("the amount is empty; " + EXAMPLES);
        }
        if (typed.length() > CHARS_MAX) {
            throw new IllegalArgumentException(
                    UnicodeCharacters.quoted(text) + " is too long for an amount; " + EXAMPLES);
        }
        rejectSigns(text, typed);
        AmountParts amount = AmountParts.of(typed, expected);
        String number = amount.number();
        Matcher parts = NUMBER.matcher(number);
        if (!parts.matches() || isMarkedTwice(parts)) {
            throw new IllegalArgumentException(UnicodeCharacters.quoted(text) + mistake(number));
        }
        String currency = amount.currency();
        if (expected != null && !expected.isBlank()) {
            Currencies.objection(currency, expected).ifPresent(message -> {
                throw new IllegalArgumentException(message);
            });
        }
        if (parts.group("decimals") == null
                && AMBIGUOUS.matcher(number).matches()
                && (ambiguousMarks.contains(parts.group("mark"))
                        || Currencies.mayHaveThousandths(
                                expected == null || expected.isBlank() ? currency : expected))) {
            throw new IllegalArgumentException(
                    UnicodeCharacters.quoted(text) + ambiguity(number, ambiguousMarks.charAt(0)));
        }
        String whole = parts.group("whole") == null ? "" : parts.group("whole").replaceAll("\\D", "");
        String decimals = parts.group("decimals") == null ? "" : parts.group("decimals");
        return new TypedAmount(cents(text, whole + (decimals + "00").substring(0, 2), limit), currency);
    }

    /** Returns true if the text is a number with one mark before its last three digits. */
    static boolean hasOneGroup(String text) {
        return AMBIGUOUS
                .matcher(AmountParts.of(UnicodeCharacters.plainDigits(text).strip(), null)
                        .number())
                .matches();
    }

    private static boolean isMarkedTwice(Matcher parts) {
        return parts.group("whole") != null
                && parts.group("point") != null
                && parts.group("whole").contains(parts.group("point"));
    }

    private static void rejectSigns(String text, String typed) {
        if (typed.charAt(0) == '-' || typed.charAt(0) == '\u2212') {
            throw new IllegalArgumentException(
                    UnicodeCharacters.quoted(text) + " is negative; an amount is 0 or more, " + EXAMPLES);
        }
        if (typed.charAt(0) == '+') {
            throw new IllegalArgumentException(UnicodeCharacters.quoted(text)
                    + " is an increase, not an amount; write the full amount, like 125 or 125.50");
        }
    }

    private static long cents(String text, String digits, Supplier<String> limit) {
        long cents = 0;
        for (int i = 0; i < digits.length(); i++) {
            cents = cents * 10 + digits.charAt(i) - '0';
            if (cents > Money.AMOUNT_CENTS_MAX) {
                throw new IllegalArgumentException(
                        UnicodeCharacters.quoted(text) + " is too large; an amount is at most " + limit.get());
            }
        }
        return cents;
    }

    /** Names both readings, with a decimal point that the reader cannot take for a mark of thousands. */
    private static String ambiguity(String number, char point) {
        Matcher parts = AMBIGUOUS.matcher(number);
        parts.matches();
        String thousands = parts.group(1) + parts.group(2);
        String small = parts.group(1) + point + parts.group(2);
        return " can mean " + thousands + " or " + small + "; type " + thousands + " or "
                + small.substring(0, small.length() - 1);
    }

    private static String mistake(String number) {
        if (number.matches("[\\d.]+[eE][+-]?\\d+")) {
            return " has an exponent; write all digits, like 125 or 125.50";
        }
        if (!number.matches("[\\d., '_\u066b\u066c]+")) {
            return number.matches(".*\\d.*")
                    ? " contains more than a number; write the full amount in digits, like 5000, 12.50 or 0.50"
                    : " is not a number; " + EXAMPLES;
        }
        Matcher decimals = TOO_MANY_DECIMALS.matcher(number);
        return decimals.matches()
                ? " has " + decimals.group(1).length() + " decimals, but at most 2 are allowed; " + EXAMPLES
                : " is not an amount: its separators are in the wrong places; " + EXAMPLES;
    }
}
