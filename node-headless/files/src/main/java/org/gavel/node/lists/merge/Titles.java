package org.gavel.node.lists.merge;

import java.text.Normalizer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.gavel.protocol.text.Names;

/** Decides whether two titles name the same thing. In doubt, they do not. */
public final class Titles {
    /** One letter often turns a shorter word into another, as in horse and house. */
    private static final int CORRECTED_WORD_CHARS_MIN = 6;

    private static final Pattern GAP = Pattern.compile("[\\p{P}\\s]+");

    private Titles() {}

    /** Returns the title without differences of letter case, punctuation and spacing. */
    public static String key(String title) {
        String plain = Normalizer.normalize(Names.key(title), Normalizer.Form.NFC);
        return GAP.matcher(plain.replace("'", "")).replaceAll(" ").strip();
    }

    /** Returns whether the titles differ at most by one typing error in each long word. */
    static boolean isRespelt(String before, String after) {
        String[] old = key(before).split(" ");
        String[] words = key(after).split(" ");
        return old.length == words.length
                && IntStream.range(0, old.length).allMatch(i -> old[i].equals(words[i]) || isTypo(old[i], words[i]));
    }

    /** Returns whether one letter is missing, or two neighbouring letters are swapped, after the first letter. */
    private static boolean isTypo(String one, String other) {
        String longer = one.length() >= other.length() ? one : other;
        String shorter = one.length() >= other.length() ? other : one;
        if (longer.length() < CORRECTED_WORD_CHARS_MIN || !(one + other).chars().allMatch(Character::isLetter)) {
            return false;
        }
        return IntStream.range(1, longer.length() - 1).anyMatch(i -> {
            String head = longer.substring(0, i);
            return shorter.equals(head + longer.substring(i + 1))
                    || shorter.equals(head + longer.charAt(i + 1) + longer.charAt(i) + longer.substring(i + 2));
        });
    }
}
