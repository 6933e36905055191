package org.gavel.protocol.money;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Says how an event writes its numbers. Gavel has its own table, because the locale data of Java versions and browsers
 * disagree, and all desks and phones must write one bill alike. Phones get this record from their web node.
 *
 * @param group the mark between thousands
 * @param decimal the mark before the cents
 * @param currencyFirst whether a currency's symbol or code comes before the number
 * @param spaced whether a space separates a symbol from the number
 */
public record NumberStyle(String group, String decimal, boolean currencyFirst, boolean spaced) {
    /** Each line has an example, and the languages and regions that follow it. */
    private static final String TABLE =
            """
            ¤1,234.56  | en es-419 es-BR es-BZ es-CU es-DO es-GT es-HN es-MX es-NI es-PA es-PR es-SV es-US
            ¤ 1,234.56 | es-PE mn ne sw
            1,234.56 ¤ | ar bn he my
            1.234,56 ¤ | az bs ca da de el es eu fo gl hr is it ku lb ln lu mk rn ro sc sl sr vi fr-LU fr-MA
            1.234,56 ¤ | ast dsb fur hsb km
            1.234,56 ¤ | en-BE en-DE en-DK en-ES en-GR en-HR en-IS en-IT en-LU en-RO en-RS en-SI en-VN
            ¤1.234,56  | id kl lo sg su tr ms-ID en-CL en-ID en-TR es-BO es-CL es-EC es-GQ es-VE
            ¤ 1.234,56 | fy nl pt de-AT en-AR en-AT en-BR en-CO en-NL es-AR es-CO es-PY es-UY
            ¤ 1.234,56 | ia jv rw wo ar-DZ ar-LY ar-MA ar-TN ms-BN qu-BO sw-CD
            1 234,56 ¤ | be bg br cs cv eo et ff fi fr ht hu hy ka kk ky lt lv nn oc pl ru se sk sq sv tg tk tt uk uz
            1 234,56 ¤ | en-BG en-CZ en-EE en-FI en-FR en-HU en-LT en-LV en-NO en-PL en-PT en-SE en-SK en-UA
            1 234,56 ¤ | kab kea sah smn pt-AO pt-CH pt-CV pt-GQ pt-GW pt-LU pt-MO pt-MZ pt-PT pt-ST pt-TL
            ¤1 234,56  | af en-ZA es-CR
            ¤ 1 234,56 | ie nb no os
            1 234.56 ¤ | fr-CH
            ¤ 1’234.56 | de-CH de-LI en-CH en-LI it-CH
            1’234.56 ¤ | gsw rm
            """;

    private static final Map<String, NumberStyle> BY_TAG = readTable();

    /** Returns the style of a language in a region, or else that of the language, or else the English one. */
    public static NumberStyle of(Locale locale) {
        NumberStyle ofLanguage = BY_TAG.getOrDefault(locale.getLanguage(), BY_TAG.get("en"));
        return BY_TAG.getOrDefault(locale.getLanguage() + "-" + locale.getCountry(), ofLanguage);
    }

    /** Returns the languages and regions that the table names. */
    public static Stream<Locale> locales() {
        return BY_TAG.keySet().stream().map(Locale::forLanguageTag);
    }

    private static Map<String, NumberStyle> readTable() {
        Map<String, NumberStyle> styles = new HashMap<>();
        for (String line : TABLE.split("\n")) {
            String[] columns = line.split(" +\\| ");
            String example = columns[0];
            String[] marks = example.replace(' ', '\u00a0').split("\\d+");
            NumberStyle style = new NumberStyle(
                    marks[1], marks[2], example.startsWith("¤"), example.contains("¤ ") || example.contains(" ¤"));
            for (String tag : columns[1].split(" ")) {
                styles.put(tag, style);
            }
        }
        return Map.copyOf(styles);
    }
}
