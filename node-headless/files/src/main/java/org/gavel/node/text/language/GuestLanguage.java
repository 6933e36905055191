package org.gavel.node.text.language;

import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.gavel.node.text.Markup;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.money.AmountFormat;
import org.gavel.protocol.money.NumberStyle;

/**
 * Words what guests read on paper and on the projector. Java has no plural rules, so these messages use none.
 *
 * @param locale decides the formats, even if its language has no file and the messages are English
 */
public record GuestLanguage(Locale locale, Map<String, String> messages) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");
    private static final Set<String> MONTH_FIRST_REGIONS = Set.of("", "US", "CA", "PH", "PR");

    public static GuestLanguage of(Locale locale) {
        return new GuestLanguage(locale, Languages.messages(locale.getLanguage()));
    }

    /** Returns the code of the language that the messages are in. */
    public String code() {
        return Languages.codes().contains(locale.getLanguage()) ? locale.getLanguage() : "en";
    }

    /** Returns a message. The name of each placeholder is followed by its value. */
    public String text(String key, Object... namesAndValues) {
        return filled(message(key), namesAndValues);
    }

    /** Returns a message as HTML. The values must already be HTML. */
    public String html(String key, Object... namesAndValues) {
        return filled(Markup.escaped(message(key)), namesAndValues);
    }

    private String message(String key) {
        return Objects.requireNonNull(messages.get(key), key);
    }

    private static String filled(String message, Object... namesAndValues) {
        Map<Object, Object> values = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            values.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return PLACEHOLDER
                .matcher(message)
                .replaceAll(found ->
                        Matcher.quoteReplacement(Objects.requireNonNull(values.get(found.group(1)), found.group())
                                .toString()));
    }

    public AmountFormat amounts() {
        return new AmountFormat(locale);
    }

    public String percent(int permille) {
        String tenths = permille % 10 == 0 ? "" : NumberStyle.of(locale).decimal() + permille % 10;
        return text("percent", "number", permille / 10 + tenths);
    }

    /** Writes a date with the name of its month, so that day and month cannot be confused. */
    public String date(LocalDate day) {
        if (locale.getLanguage().equals("en")) {
            // Java versions differ in the regions for which they know English.
            String pattern = MONTH_FIRST_REGIONS.contains(locale.getCountry()) ? "MMMM d, y" : "d MMMM y";
            return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(day);
        }
        return DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG)
                .withLocale(locale)
                .format(day);
    }

    /** Writes a time of day, with its date unless that is today. */
    public String time(ZonedDateTime at, LocalDate today) {
        DateTimeFormatter format = at.toLocalDate().equals(today)
                ? DateTimeFormatter.ofLocalizedTime(FormatStyle.SHORT)
                : DateTimeFormatter.ofLocalizedDateTime(FormatStyle.MEDIUM, FormatStyle.SHORT);
        return format.withLocale(locale).format(at);
    }

    /** Returns a guest's name with their paddles, or only the paddles of a guest without a name. */
    public String guest(Guest guest) {
        return guest.name().isEmpty() && !guest.paddles().isEmpty()
                ? text("paddle", "paddle", paddles(guest))
                : guest.label();
    }

    /** Returns the numbers of a guest's paddles. */
    public static String paddles(Guest guest) {
        return guest.paddles().stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
