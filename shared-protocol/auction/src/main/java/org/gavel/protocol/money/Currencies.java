package org.gavel.protocol.money;

import java.util.Collections;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.UnicodeCharacters;

/**
 * Decides whether what stands beside a number is a spelling of a currency. A currency is kept as the organiser typed
 * it, so it may be a code, a symbol that several currencies share, or any word, such as "Tokens".
 */
public final class Currencies {
    /** Matches any currency symbol except the cent sign, which would divide the amount by 100. */
    private static final Pattern SIGN = Pattern.compile("[\\p{Sc}&&[^\u00a2]]");

    /** Gives the usual meaning of the names that bills have always been joined by. */
    private static final Map<String, String> KEYS = Map.of(
            "€", "EUR", "EURO", "EUR", "EUROS", "EUR", "£", "GBP", "¥", "JPY", "￥", "JPY", "円", "JPY", "YEN", "JPY",
            "₩", "KRW", "원", "KRW");

    /** Gives the meaning of a shared name if it is the currency of a sale. Bills are not joined by these. */
    private static final Map<String, String> USUAL = Map.of(
            "$", "USD", "dollar", "USD", "dollars", "USD", "c$", "CAD", "£", "GBP", "pound", "GBP", "pounds", "GBP",
            "¥", "JPY", "lei", "RON");
    /** These are names of currencies, but more often the first word of a text, as in "TOP prize" or "pound cake". */
    private static final Pattern OFTEN_WORD = Pattern.compile("(?i)all|top|cup|pen|mop|gel|bob|mad|sos|ron|pound");
    /** These are words in some language, unless they are in capitals. */
    private static final Pattern SOMETIMES_WORD =
            Pattern.compile("(?i)try|rub|cop|bam|yum|sit|dem|che|den|din|da|nu|um|ar");

    private static final int CODE_CHARS = 3;

    private Currencies() {}

    /**
     * Returns a key that is equal for the currencies whose amounts are on one bill, such as {@code €} and {@code eur}.
     */
    static String key(String currency) {
        String capitals = currency.strip().toUpperCase(Locale.ROOT);
        return KEYS.getOrDefault(capitals, capitals);
    }

    /**
     * Returns true if an amount with this name counts in this currency. The name may be vaguer than the currency, as
     * 'kr' is beside 'SEK'. It may be more exact only in the currency's usual meaning: '$' takes 'USD', but not 'MXN'.
     */
    public static boolean isSpelling(String name, String currency) {
        if (CurrencyNames.fold(name).equals(CurrencyNames.fold(currency))) {
            return true;
        }
        Set<String> named = CurrencyNames.codesOf(name);
        Set<String> meant = CurrencyNames.codesOf(USUAL.getOrDefault(CurrencyNames.fold(currency), currency));
        return !Collections.disjoint(named, meant) && (named.containsAll(meant) || !meant.containsAll(named));
    }

    /** Returns true if there is a currency that both names may mean. */
    public static boolean mayBeSame(String one, String other) {
        return CurrencyNames.fold(one).equals(CurrencyNames.fold(other))
                || !Collections.disjoint(CurrencyNames.codesOf(one), CurrencyNames.codesOf(other));
    }

    /** Returns true if both can only mean the same currency, as '₺' and 'TL' do. */
    public static boolean areSame(String one, String other) {
        return key(one).equals(key(other))
                || CurrencyNames.codesOf(one).size() == 1
                        && CurrencyNames.codesOf(one).equals(CurrencyNames.codesOf(other));
    }

    /** Returns what may stand beside a number in this currency, in the form of {@link CurrencyNames#fold}. */
    public static List<String> spellings(String currency) {
        Set<String> names = new TreeSet<>(CurrencyNames.namesOf(CurrencyNames.codesOf(currency)));
        names.add(CurrencyNames.fold(currency));
        names.removeIf(name -> name.isEmpty()
                || !isSpelling(name, currency)
                || isMultiplier(name) && !name.equals(CurrencyNames.fold(currency)));
        return List.copyOf(names);
    }

    /** A single letter beside a number may mean thousands or millions. */
    private static boolean isMultiplier(String name) {
        return name.matches("[a-zA-Z]");
    }

    /**
     * Returns why an amount cannot count in a currency, if it cannot.
     *
     * @param name what stood beside the number, or an empty string
     * @param currency the currency in which it would count. If that is empty, any real currency is accepted.
     */
    public static Optional<String> objection(String name, String currency) {
        return objectionTo("the amount", "it", name, currency);
    }

    /** Does the same for the currency that a list's cells or headers name. */
    public static Optional<String> listObjection(String name, String currency) {
        return objectionTo("the list", "all its prices", name, currency);
    }

    private static Optional<String> objectionTo(String subject, String toCorrect, String name, String currency) {
        if (name.isBlank() || (currency.isBlank() ? isRecognised(name) : isSpelling(name, currency))) {
            return Optional.empty();
        }
        String expected = PlainText.line(currency.strip());
        if (mayBeSame(name, currency) && !USUAL.containsKey(CurrencyNames.fold(currency))) {
            return Optional.of(subject + " is in " + UnicodeCharacters.quoted(name) + ", but " + expected
                    + " may be another currency; if it is the same, give " + toCorrect + " in " + expected);
        }
        return Optional.of(
                currency.isBlank()
                        ? UnicodeCharacters.quoted(name) + " is not a currency; write the number alone"
                        : subject + " is not in " + expected + " but in " + UnicodeCharacters.quoted(name)
                                + "; Gavel does not convert currencies, so give " + toCorrect + " in " + expected);
    }

    /**
     * Returns the most exact of the names that one command or one list uses, or an empty string if all are empty.
     *
     * @throws IllegalArgumentException if they cannot mean one currency
     */
    public static String common(List<String> names) {
        List<String> used =
                names.stream().filter(name -> !name.isBlank()).distinct().toList();
        String exact = "";
        for (String name : used) {
            used.stream().filter(other -> !mayBeSame(name, other)).findFirst().ifPresent(other -> {
                throw new IllegalArgumentException(
                        PlainText.line("the prices are in both " + name + " and " + other + "; use one currency"));
            });
            if (exact.isEmpty()
                    || CurrencyNames.codesOf(name).size()
                            < CurrencyNames.codesOf(exact).size()) {
                exact = name;
            }
        }
        return exact;
    }

    /** Returns true if the text stands for money wherever it is written beside a number. */
    public static boolean isRecognised(String text) {
        return SIGN.matcher(text).matches() || CurrencyNames.isRecognised(text);
    }

    /** Returns true if a word after an amount is its currency, and not the start of a text such as "Top prize". */
    public static boolean isLikely(String word) {
        return isRecognised(word)
                && !OFTEN_WORD.matcher(word).matches()
                && (isInCapitals(word) || !SOMETIMES_WORD.matcher(word).matches());
    }

    /** Returns true if a word names a currency even without an amount. Most codes do so only in capitals. */
    public static boolean isUnmistakable(String word) {
        boolean isCode =
                word.length() == CODE_CHARS && CurrencyNames.codesOf(word).contains(word.toUpperCase(Locale.ROOT));
        return isLikely(word) && (!isCode || isInCapitals(word) || word.matches("(?i)eur|usd|gbp|chf"));
    }

    private static boolean isInCapitals(String word) {
        return word.equals(word.toUpperCase(Locale.ROOT));
    }

    /** Returns false if ISO 4217 gives no decimals to whatever the currency means. */
    static boolean hasDecimals(String currency) {
        Set<String> codes = CurrencyNames.codesOf(key(currency));
        return codes.isEmpty() || hasDigits(codes, digits -> digits != 0);
    }

    /** Returns true if the currency may have three decimals, so that 12,500 is no safe way to write thousands. */
    public static boolean mayHaveThousandths(String currency) {
        return hasDigits(CurrencyNames.codesOf(currency), digits -> digits == 3);
    }

    /** Returns true if versions before 0.10 rounded a premium in this currency to whole units. */
    public static boolean wasWhole(String currency) {
        return CurrencyNames.codesOf(key(currency)).contains(key(currency)) && !hasDecimals(currency);
    }

    private static boolean hasDigits(Set<String> codes, IntPredicate test) {
        return codes.stream()
                .mapToInt(code -> Currency.getInstance(code).getDefaultFractionDigits())
                .anyMatch(test);
    }

    static boolean endsWithSymbol(String currency) {
        return Character.getType(currency.codePointBefore(currency.length())) == Character.CURRENCY_SYMBOL;
    }
}
