package org.gavel.protocol.text;

import java.text.DecimalFormatSymbols;
import java.util.Collections;
import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Recognises currencies. A currency must be distinguished from a suffix that changes the amount, such as {@code 5k},
 * {@code 5 M€} or {@code 50 ct}, so this class uses fixed lists and never guesses.
 */
final class Currencies {
    /**
     * Currency names and abbreviations other than symbols and ISO 4217 codes. Single letters (K, L, R) are excluded,
     * because a letter after a number may mean thousands.
     */
    private static final Set<String> WORDS = Set.of(
            ("euro euros dollar dollars pound pounds franc francs franken us$ $us ca$ $ca au$ nz$ hk$ mop$ r$ gh₵ "
                            + "afl. ar b/. br bs bs.s cf da db dt fbu fc fcfa fcfp fdj fg fr fr. ft gs. kr kr. ksh kz kč km lei lekë ls mk mtn nfk nu. rf rm rp rs rs. s/ "
                            + "sfr sfr. soʻm sr tl tsh um ush vt zł đ den din din. грн грн. ден. км км. лв лв. руб руб. сом сом. сўм "
                            + "أ.م. ج.س. ج.م. د.أ. د.إ. د.ب. د.ت. د.ج. د.ع. د.ك. د.ل. د.م. ر.س. ر.ع. ر.ق. ر.ي. ل.س. ل.ل. ریال नेरू රු. ብር 𞤧𞤬𞤢 𞤬𞤧𞤬𞤢 円 元 원")
                    .split(" "));
    /**
     * Splits a text into a prefix, the number from its first digit to its last, an optional ",-" for zero cents, and a
     * suffix.
     */
    private static final Pattern AROUND = Pattern.compile(
            "(?<before>\\D*)(?<number>\\d(?:.*\\d)?)(?:[.,][-\u2013\u2014]{1,2})?(?<behind>\\D*)", Pattern.DOTALL);
    /** Matches any currency symbol except the cent sign, which would divide the amount by 100. */
    private static final Pattern SIGN = Pattern.compile("[\\p{Sc}&&[^\u00a2]]");
    /**
     * Matches a country code before a symbol. It is allowed only before the number, because such letters after a number
     * mean thousands or millions.
     */
    private static final Pattern COUNTRY_AND_SIGN = Pattern.compile("\\p{Lu}{1,3}" + SIGN);

    private static final Map<String, String> CODES = Map.of(
            "€", "EUR", "EURO", "EUR", "EUROS", "EUR", "£", "GBP", "¥", "JPY", "￥", "JPY", "円", "JPY", "YEN", "JPY",
            "₩", "KRW", "원", "KRW");

    /** Maps words to the name under which {@link Meanings} has their currencies. */
    private static final Map<String, String> SYNONYMS = Map.of(
            "DOLLAR", "$", "DOLLARS", "$", "POUND", "£", "POUNDS", "£", "FRANC", "FR", "FRANCS", "FR", "FRANKEN", "FR",
            "SFR", "CHF", "US$", "USD", "$US", "USD");

    /** Maps a name to the word that the JDK's English names of all its currencies contain. */
    private static final Map<String, String> FAMILIES = Map.of("$", "Dollar", "£", "Pound", "FR", "Franc");

    /** No abbreviation in {@link #WORDS} means one of these currencies without this class knowing it. */
    private static final Set<String> WELL_KNOWN = Set.of("EUR", "USD", "GBP", "CHF", "$", "£", "FR");

    /** No ordinary text starts with one of these, unlike "Pound cake", "Dollars for Scholars" or "TOP prize". */
    private static final Pattern UNMISTAKABLE =
            Pattern.compile(SIGN + "|(?i:US\\$|EUR|USD|GBP|CHF)|euros|dollars|pounds|francs");

    /** Loads the JDK's locales only when two names must be compared. */
    private static final class Meanings {
        /** Maps a symbol or an abbreviation, in capitals and without points, to the ISO codes that it may mean. */
        static final Map<String, Set<String>> CODES = new HashMap<>();

        static {
            for (Locale locale : Locale.getAvailableLocales()) {
                if (locale.getCountry().length() == 2) {
                    DecimalFormatSymbols symbols = DecimalFormatSymbols.getInstance(locale);
                    String symbol = symbols.getCurrencySymbol().replace(".", "").toUpperCase(Locale.ROOT);
                    add(symbol, symbols.getInternationalCurrencySymbol());
                    if (symbol.contains("$")) {
                        add("$", symbols.getInternationalCurrencySymbol());
                    }
                }
            }
            FAMILIES.forEach((name, word) -> Currency.getAvailableCurrencies().stream()
                    .filter(one -> one.getDisplayName(Locale.ENGLISH).contains(word))
                    .forEach(one -> add(name, one.getCurrencyCode())));
            // The JDK knows C$ only as Nicaragua's, and not that Panama's balboa circulates as a dollar.
            add("C$", "CAD");
            add("$", "PAB");
            add("B/", "USD");
        }

        private static void add(String name, String code) {
            CODES.computeIfAbsent(name, first -> new HashSet<>()).add(code);
        }
    }

    /** Loads the JDK's table of currencies only when a bill needs it. */
    private static final class WithoutDecimals {
        static final Set<String> CODES = Currency.getAvailableCurrencies().stream()
                .filter(one -> one.getDefaultFractionDigits() == 0)
                .map(Currency::getCurrencyCode)
                .collect(Collectors.toUnmodifiableSet());
    }

    private Currencies() {}

    static String key(String currency) {
        String capitals = currency.strip().toUpperCase(Locale.ROOT);
        return CODES.getOrDefault(capitals, capitals);
    }

    /** Returns false only if both are known and have no meaning in common. 'kr' may be 'SEK', but not '€'. */
    static boolean mayBeSame(String one, String other) {
        if (key(one).equals(key(other))) {
            return true;
        }
        Set<String> first = codesOf(one);
        Set<String> second = codesOf(other);
        return first.isEmpty() || second.isEmpty() || !Collections.disjoint(first, second);
    }

    /**
     * Returns true only beyond doubt. An abbreviation such as 'Rs' has more meanings than the JDK knows, so it differs
     * only from a well-known currency.
     */
    static boolean areDifferent(String one, String other) {
        List<String> both = List.of(one, other);
        boolean isAbbreviated =
                both.stream().anyMatch(name -> WORDS.contains(key(name).toLowerCase(Locale.ROOT)));
        return !both.contains("")
                && (!isAbbreviated || both.stream().map(Currencies::usualName).anyMatch(WELL_KNOWN::contains))
                && !mayBeSame(one, other);
    }

    static boolean isUnmistakable(String word) {
        return UNMISTAKABLE.matcher(word).matches();
    }

    private static String usualName(String currency) {
        // The key of a sign is only its most common meaning.
        String typed = (currency.length() == 1 ? currency.replace("￥", "¥") : key(currency))
                .replace(".", "")
                .toUpperCase(Locale.ROOT);
        return typed.equals("€") ? "EUR" : SYNONYMS.getOrDefault(typed, typed);
    }

    /** Returns the ISO codes that this name may mean, or none if it is unknown. */
    private static Set<String> codesOf(String currency) {
        String name = usualName(currency);
        if (Currency.getAvailableCurrencies().stream()
                .anyMatch(one -> one.getCurrencyCode().equals(name))) {
            return Set.of(name);
        }
        return Meanings.CODES.getOrDefault(name, name.contains("$") ? Meanings.CODES.get("$") : Set.of());
    }

    static boolean hasDecimals(String currency) {
        return !WithoutDecimals.CODES.contains(key(currency));
    }

    static boolean endsWithSymbol(String currency) {
        return Character.getType(currency.codePointBefore(currency.length())) == Character.CURRENCY_SYMBOL;
    }

    /** Returns the number without its currency, or the unchanged text if the number is surrounded by anything else. */
    static String without(String amount) {
        return split(amount).number();
    }

    /** An amount's number, and the currency before or else after it, which may be empty. */
    record Parts(String number, String currency) {}

    static Parts split(String amount) {
        Matcher parts = AROUND.matcher(amount);
        if (!parts.matches()) {
            return new Parts(amount, "");
        }
        String before = parts.group("before").strip();
        String point = "";
        if (!isCurrency(before)
                && before.matches(".*[.,\u066b]")
                && amount.charAt(parts.start("number") - 1) == before.charAt(before.length() - 1)) {
            point = before.substring(before.length() - 1);
            before = before.substring(0, before.length() - 1).strip();
        }
        boolean currencies =
                (isCurrency(before) || COUNTRY_AND_SIGN.matcher(before).matches())
                        && isCurrency(parts.group("behind").strip());
        return currencies
                ? new Parts(
                        point + parts.group("number"),
                        before.isEmpty() ? parts.group("behind").strip() : before)
                : new Parts(amount, "");
    }

    private static boolean isCurrency(String text) {
        String word = text.replace(" ", "").toLowerCase(Locale.ROOT);
        return word.isEmpty()
                || SIGN.matcher(word).matches()
                || WORDS.contains(word)
                || Currency.getAvailableCurrencies().stream()
                        .anyMatch(currency -> currency.getCurrencyCode().equalsIgnoreCase(word));
    }
}
