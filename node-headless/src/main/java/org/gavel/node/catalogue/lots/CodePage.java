package org.gavel.node.catalogue.lots;

import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Guesses the single-byte code page of a non-Unicode text, as spreadsheets still save it. It picks the code page in
 * which the most non-ASCII bytes are letters of the languages that use it. The guess is good enough only for a list
 * that the user reviews before it is used.
 */
final class CodePage {
    private static final String WESTERN = "äöüßéèêëàâáãçñôîïíìûùúóòõøåæœÄÖÜÉÈÊÀÂÁÇÑÓÔØÅÆŒÍÚÛÎ€£¥°\u00a0№–—„“”‘’«»½";
    /** The code pages are ordered by likelihood, and the first one wins a tie. */
    private static final Map<String, String> LETTERS = new LinkedHashMap<>();

    static {
        LETTERS.put("windows-1252", WESTERN);
        LETTERS.put("windows-1250", "ąćęłńóśźżĄĆĘŁŃÓŚŹŻáčďéěíňřšťúůýžÁČĎÉĚÍŇŘŠŤÚŮÝŽäĺľôŕöőüűŐŰÄÖÜß€–„“”");
        LETTERS.put("windows-1251", "абвгдежзийклмнопрстуфхцчшщъыьэюяёіїєАБВГДЕЖЗИЙКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯЁІЇЄ№–«»€");
        LETTERS.put("windows-1253", "αβγδεζηθικλμνξοπρσςτυφχψωάέήίόύώϊϋΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩΆΈΉΊΌΎΏ€–«»");
        LETTERS.put("windows-1254", "ğışçöüâîûĞİŞÇÖÜ€–“”");
        LETTERS.put("x-MacRoman", WESTERN);
        LETTERS.put("IBM850", WESTERN);
    }

    /** These letters are words by themselves, in French and Italian. */
    private static final String WORDS = "àÀèÈ";

    private static final int LAST_ASCII = 127;
    private static final char DAMAGED = '\ufffd';

    /** A non-ASCII capital after a lower-case letter is a typical sign of the wrong code page. */
    private static final Pattern CAPITAL_WITHIN = Pattern.compile("\\p{Ll}[\\p{Lu}&&[^A-Z]]");

    private CodePage() {}

    /**
     * Returns the likeliest code page, or empty if none explains nearly all bytes. The text may then be Chinese,
     * Japanese or Korean, which so short a sample cannot distinguish.
     */
    static Optional<Charset> of(byte[] text) {
        Charset likeliest = null;
        long most = -1;
        for (Map.Entry<String, String> page : LETTERS.entrySet()) {
            if (Charset.isSupported(page.getKey())) {
                Charset charset = Charset.forName(page.getKey());
                String decoded =
                        CAPITAL_WITHIN.matcher(new String(text, charset)).replaceAll("");
                long fitting = IntStream.range(0, decoded.length())
                        .filter(i -> fits(decoded, i, page.getValue()))
                        .count();
                if (fitting > most) {
                    most = fitting;
                    likeliest = charset;
                }
            }
        }
        long nonAscii = 0;
        for (byte each : text) {
            nonAscii += each < 0 ? 1 : 0;
        }
        return most * 10 >= nonAscii * 8 ? Optional.ofNullable(likeliest) : Optional.empty();
    }

    /**
     * Returns whether a character is plausible in its context. One code page's letters are another's symbols, but
     * letters occur next to letters, and symbols do not occur between them.
     */
    private static boolean fits(String text, int at, String expected) {
        char c = text.charAt(at);
        boolean letterBefore = at > 0 && Character.isLetter(text.charAt(at - 1));
        boolean letterAfter = at + 1 < text.length() && Character.isLetter(text.charAt(at + 1));
        return c > LAST_ASCII
                && expected.indexOf(c) >= 0
                && (Character.isLetter(c)
                        ? letterBefore || letterAfter || WORDS.indexOf(c) >= 0
                        : !(letterBefore && letterAfter));
    }

    /** Returns whether the text is UTF-8 apart from a few stray bytes. */
    static boolean isDamagedUnicode(String decoded) {
        long damaged = decoded.chars().filter(c -> c == DAMAGED).count();
        return decoded.chars().filter(c -> c > LAST_ASCII && c != DAMAGED).count() > damaged;
    }
}
