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
    private static final String WESTERN = "äöüßéèêëàâáãçñôîïíìûùúóòõøåæœÄÖÜÉÈÊÀÂÁÇÑÓÔØÅÆŒÍÚÛÎ€£¥°\u00a0№„«»½";
    /** Word processors and spreadsheets put these into texts of any language. */
    private static final String PUNCTUATION = "‘’“”–—…•™®©";

    private static final String HEBREW = "אבגדהוזחטיךכלםמןנסעףפץצקרשת";
    /** These forms of Hebrew letters end a word. Their bytes are common Cyrillic and Greek letters. */
    private static final String HEBREW_FINALS = "ךםןףץ";
    /** The first code page wins a tie. They are ordered by likelihood, except that Hebrew has the strictest rules. */
    private static final Map<String, String> LETTERS = new LinkedHashMap<>();

    static {
        LETTERS.put("windows-1252", WESTERN);
        LETTERS.put("windows-1255", HEBREW + "₪€");
        LETTERS.put("windows-1250", "ąćęłńóśźżĄĆĘŁŃÓŚŹŻáčďéěíňřšťúůýžÁČĎÉĚÍŇŘŠŤÚŮÝŽäĺľôŕöőüűŐŰÄÖÜß€„");
        LETTERS.put("windows-1251", "абвгдежзийклмнопрстуфхцчшщъыьэюяёіїєАБВГДЕЖЗИЙКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯЁІЇЄ№«»€");
        LETTERS.put("windows-1253", "αβγδεζηθικλμνξοπρσςτυφχψωάέήίόύώϊϋΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩΆΈΉΊΌΎΏ€«»");
        LETTERS.put("windows-1254", "ğışçöüâîûĞİŞÇÖÜ€");
        LETTERS.put("x-MacRoman", WESTERN);
        LETTERS.put("IBM850", WESTERN);
    }

    /** These letters are words by themselves, in French and Italian. */
    private static final String WORDS = "àÀèÈ";

    private static final int LAST_ASCII = 127;
    private static final char DAMAGED = '\ufffd';

    /** A non-ASCII capital after a lower-case letter is a typical sign of the wrong code page. */
    private static final Pattern CAPITAL_WITHIN = Pattern.compile("\\p{Ll}[\\p{Lu}&&[^A-Z]]");

    /** No word of a western language consists of three or more accented letters alone. */
    private static final Pattern ONLY_ACCENTS = Pattern.compile("(?<!\\p{L})[\\p{L}&&[^a-zA-Z]]{3,}+(?!\\p{L})");

    /** Matches where punctuation stands between letters: in Ann’s, l’eau and O’Neill, and as a dash between words. */
    private static final Pattern JOINING = Pattern.compile("(?i:’(?:s|t|d|m|n|ll|re|ve)(?!\\p{L})"
            + "|(?<=(?<!\\p{L})(?:[cdjlmnost]|qu|un|all|dell|nell|sull))’)"
            + "|[’–—…]\\p{Lu}\\p{Ll}|(?<=\\p{L}{3})[–—…]\\p{L}{3}");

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
                String decoded = withoutImplausible(new String(text, charset), page.getValue());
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

    private static String withoutImplausible(String text, String expected) {
        String words = expected.equals(WESTERN) ? ONLY_ACCENTS.matcher(text).replaceAll("") : text;
        return CAPITAL_WITHIN.matcher(words).replaceAll("");
    }

    /**
     * Returns whether a character is plausible in its context. One code page's letters are another's symbols, but
     * letters occur next to letters, and symbols rarely occur between them.
     */
    private static boolean fits(String text, int at, String expected) {
        char c = text.charAt(at);
        boolean letterBefore = at > 0 && Character.isLetter(text.charAt(at - 1));
        boolean letterAfter = at + 1 < text.length() && Character.isLetter(text.charAt(at + 1));
        if (expected.indexOf(c) < 0 && PUNCTUATION.indexOf(c) < 0) {
            return false;
        }
        if (HEBREW.indexOf(c) >= 0) {
            return (letterBefore || letterAfter)
                    && (!letterBefore || text.charAt(at - 1) > LAST_ASCII)
                    && (!letterAfter || text.charAt(at + 1) > LAST_ASCII && HEBREW_FINALS.indexOf(c) < 0);
        }
        if (Character.isLetter(c)) {
            return letterBefore || letterAfter || WORDS.indexOf(c) >= 0;
        }
        return !(letterBefore && letterAfter)
                || JOINING.matcher(text)
                        .region(at, text.length())
                        .useTransparentBounds(true)
                        .lookingAt();
    }

    /** Returns whether the text is UTF-8 apart from a few stray bytes. */
    static boolean isDamagedUnicode(String decoded) {
        long damaged = decoded.chars().filter(c -> c == DAMAGED).count();
        return decoded.chars().filter(c -> c > LAST_ASCII && c != DAMAGED).count() > damaged;
    }
}
