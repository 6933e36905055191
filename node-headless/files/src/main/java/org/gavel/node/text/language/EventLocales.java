package org.gavel.node.text.language;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.gavel.protocol.money.NumberStyle;
import org.gavel.protocol.text.PlainText;

/** The languages and regions that an event can have, which are those that {@link NumberStyle} or Java knows. */
public final class EventLocales {
    private EventLocales() {}

    /** Returns a language without a region, followed by its regions in alphabetical order. */
    public static List<Locale> ofLanguage(String code) {
        return Stream.concat(NumberStyle.locales(), Stream.of(Locale.getAvailableLocales()))
                .filter(locale -> !code.isEmpty() && locale.getLanguage().equals(code))
                .map(EventLocales::plain)
                .distinct()
                .sorted(Comparator.comparing(locale -> locale.getDisplayCountry(Locale.ENGLISH)))
                .toList();
    }

    /** Returns the closest match for a computer's regional setting. */
    public static Locale closestTo(Locale setting) {
        List<Locale> known = ofLanguage(setting.getLanguage());
        return known.contains(plain(setting))
                ? plain(setting)
                : known.stream().findFirst().orElse(Locale.ENGLISH);
    }

    /**
     * Reads a tag such as {@code de}, {@code de-CH} or {@code de_CH}. An empty text means English.
     *
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    public static Locale parse(String typed) {
        String tag = typed.isBlank() ? "en" : typed.strip().replace('_', '-');
        return ofLanguage(Locale.forLanguageTag(tag).getLanguage()).stream()
                .filter(locale -> locale.toLanguageTag().equalsIgnoreCase(tag))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + PlainText.line(typed)
                        + "' is not a known language and region; give one of " + String.join(", ", Languages.codes())
                        + ", alone or with a region that speaks it, such as de-CH or en-GB"));
    }

    /** Names a language and region for the organiser. */
    public static String name(Locale locale) {
        return locale.getDisplayName(Locale.ENGLISH)
                + (Languages.codes().contains(locale.getLanguage()) ? "" : " formats with English texts");
    }

    private static Locale plain(Locale locale) {
        return Locale.forLanguageTag(locale.getLanguage() + "-" + locale.getCountry());
    }
}
