package org.gavel.protocol.money;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A typed amount, split into its number and the currencies before and after it. A suffix that changes the amount, as in
 * {@code 5k}, {@code 5 M€} or {@code 50 ct}, is no currency, and stays a part of the number.
 */
record AmountParts(String number, String before, String behind) {
    /** Matches a prefix, the number from its first digit to its last, an optional ",-" for zero cents, and a suffix. */
    private static final Pattern AROUND = Pattern.compile(
            "(?<before>\\D*)(?<number>\\d(?:.*\\d)?)(?:[.,][-\u2013\u2014]{1,2})?(?<behind>\\D*)", Pattern.DOTALL);
    /** Matches what could be an event's own unit. Shorter suffixes are abbreviations of factors. */
    private static final Pattern WORD = Pattern.compile("\\p{L}[\\p{L}\\p{M}]{2,7}");
    /** Matches a country code before a symbol. After a number, such letters mean thousands or millions. */
    private static final Pattern COUNTRY_AND_SIGN = Pattern.compile("\\p{Lu}{1,3}[\\p{Sc}&&[^\u00a2]]");

    /** @param expected the currency in which the amount counts, which is empty if there is none and null if unknown */
    static AmountParts of(String amount, String expected) {
        Matcher parts = AROUND.matcher(amount);
        if (!parts.matches()) {
            return new AmountParts(amount, "", "");
        }
        Predicate<String> isCurrency = text -> text.isEmpty() || isCurrency(text, expected);
        String before = parts.group("before").strip();
        String behind = parts.group("behind").strip();
        String point = "";
        if (before.matches(".*[.,\u066b]")
                && amount.charAt(parts.start("number") - 1) == before.charAt(before.length() - 1)
                && !(before.matches(".*[\\p{L}/]\\.") && isCurrency.test(before))) {
            point = before.substring(before.length() - 1);
            before = before.substring(0, before.length() - 1).strip();
        }
        boolean arePlain = !behind.matches("[.,].*")
                && (isCurrency.test(before) || COUNTRY_AND_SIGN.matcher(before).matches())
                && isCurrency.test(behind);
        return arePlain
                ? new AmountParts(point + parts.group("number"), before, behind)
                : new AmountParts(amount, "", "");
    }

    private static boolean isCurrency(String text, String expected) {
        if (Currencies.isRecognised(text)) {
            return true;
        }
        if (expected == null) {
            return WORD.matcher(text).matches();
        }
        return !expected.isBlank() && Currencies.spellings(expected).contains(CurrencyNames.fold(text));
    }

    /** @throws IllegalArgumentException if the two sides name different currencies */
    String currency() {
        return Currencies.common(List.of(before, behind));
    }
}
