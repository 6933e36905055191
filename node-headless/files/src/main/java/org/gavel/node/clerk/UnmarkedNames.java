package org.gavel.node.clerk;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.gavel.node.text.Spelling;
import org.gavel.protocol.text.Digits;

/** Tells a name after a paddle, as in {@code 47 Anna}, from a mistyped command, which must not rename the guest. */
final class UnmarkedNames {
    /** The words that follow a paddle in a valid line. */
    private static final List<String> OFFERS = List.of("max", "maximum", "buy", "buynow", "undo");
    /** Clerks try these after a paddle, and they are nobody's name even with a capital letter. */
    private static final List<String> NO_NAMES = List.of("undo", "withdraw", "refund", "void", "cancel", "paid");

    private UnmarkedNames() {}

    /** @throws IllegalArgumentException if the text is more likely a command than a name */
    static void requireName(String paddle, String text) {
        if (ClerkSyntax.allWords().contains(text)) {
            throw new IllegalArgumentException("'" + text + "' is a command, so leave out the paddle before it");
        }
        List<String> words = List.of(text.split("\\s+"));
        if (ClerkSyntax.wordsAfterLot().contains(words.get(0))
                || NO_NAMES.contains(words.get(0).toLowerCase(Locale.ROOT))
                || words.contains("buy")
                || isMistypedOffer(text)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not understood; write '" + paddle + " 130', '" + paddle + " max 200' or '"
                            + paddle + " buy'; if it is a name, write 'name " + paddle + " " + text + "'");
        }
    }

    /** A capital letter marks a name such as Guy or May, unless an amount comes with it. */
    private static boolean isMistypedOffer(String text) {
        boolean mayBeOffer = Digits.toAscii(text).matches(".*\\d.*") || !Character.isUpperCase(text.codePointAt(0));
        String letters = text.toLowerCase(Locale.ROOT).replaceAll("\\P{L}", "");
        return mayBeOffer
                && letters.matches("[a-z]{0,8}")
                && Stream.concat(Stream.of(""), OFFERS.stream())
                        .anyMatch(word -> Spelling.distance(letters, word) <= 1);
    }
}
