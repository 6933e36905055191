package org.gavel.desktop.screens.checkout;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import org.gavel.desktop.model.items.SearchRule;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.text.Digits;

/** Finds guests by what a cashier types: a whole paddle number, parts of a name, or both. */
final class GuestSearch {

    private GuestSearch() {}

    /** Returns the guests that match every word. Letter case and accents make no difference. */
    static List<Guest> find(Ledger ledger, String typed) {
        if (typed.isBlank()) {
            return List.of();
        }
        List<String> words = Arrays.asList(
                Normalizer.normalize(typed, Normalizer.Form.NFKC).strip().split("\\s+"));
        List<Guest> candidates = words.stream()
                .flatMapToInt(word -> paddle(word).stream())
                .mapToObj(ledger::guests)
                .findFirst()
                .orElseGet(ledger::guests);
        return candidates.stream()
                .filter(guest -> words.stream().allMatch(word -> matches(guest, word)))
                .toList();
    }

    /** Returns the paddle if the text is nothing but a number. */
    static OptionalInt paddle(String typed) {
        return Digits.number(typed);
    }

    private static boolean matches(Guest guest, String word) {
        OptionalInt paddle = paddle(word);
        return paddle.isPresent()
                ? guest.paddles().contains(paddle.getAsInt())
                : SearchRule.finds(word, guest.allNames());
    }
}
