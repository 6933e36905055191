package org.gavel.desktop.model.items;

import java.text.Normalizer;
import java.util.Map;
import java.util.regex.Pattern;
import org.gavel.protocol.text.Names;

/**
 * Decides whether a typed word occurs in a name or a lot's text. Letter case and accents make no difference, and a
 * letter such as ä is found as a and as ae. The rule is too loose to decide whether two names are the same.
 */
public final class SearchRule {
    private static final Pattern MARKS = Pattern.compile("\\p{M}");

    /** Unicode does not decompose these letters. */
    private static final Map<String, String> PLAIN_LETTERS = Map.of("æ", "ae", "œ", "oe", "ø", "o", "ł", "l", "đ", "d");

    private static final Map<String, String> TWO_LETTERS =
            Map.of("ä", "ae", "ö", "oe", "ü", "ue", "ø", "oe", "å", "aa");

    private SearchRule() {}

    public static boolean finds(String word, String text) {
        String wanted = lowerCase(word);
        String searched = lowerCase(text);
        return plain(searched).contains(plain(wanted))
                || plain(replaced(searched, TWO_LETTERS)).contains(plain(replaced(wanted, TWO_LETTERS)));
    }

    private static String lowerCase(String text) {
        return Normalizer.normalize(Names.key(text), Normalizer.Form.NFC);
    }

    private static String plain(String text) {
        return replaced(
                MARKS.matcher(Normalizer.normalize(text, Normalizer.Form.NFD)).replaceAll(""), PLAIN_LETTERS);
    }

    private static String replaced(String text, Map<String, String> letters) {
        String result = text;
        for (Map.Entry<String, String> letter : letters.entrySet()) {
            result = result.replace(letter.getKey(), letter.getValue());
        }
        return result;
    }
}
