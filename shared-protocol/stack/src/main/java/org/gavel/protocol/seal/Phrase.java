package org.gavel.protocol.seal;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntUnaryOperator;

/**
 * A cluster's passphrase of five words, such as {@code amber kite lemon otter wire}. The words are chosen at random
 * from a list of 1,024, which gives 50 bits. No single typo turns one word of the list into another, and the first four
 * letters of each word are unique.
 *
 * @param words the words as they are spelled in the list
 */
public record Phrase(List<String> words) {
    public static final int WORDS = 5;
    private static final List<String> LIST = read();

    public Phrase {
        words = List.copyOf(words);
    }

    /**
     * Generates a random passphrase.
     *
     * @param random returns an unpredictable number from 0 up to, but not including, its argument
     */
    public static Phrase draw(IntUnaryOperator random) {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < WORDS; i++) {
            words.add(LIST.get(random.applyAsInt(LIST.size())));
        }
        return new Phrase(words);
    }

    /** Returns the sorted word list. */
    public static List<String> list() {
        return LIST;
    }

    /** Splits a text into lower-case words at any characters that are not letters. */
    public static List<String> wordsOf(String text) {
        return List.of(text.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}]+", " ")
                .strip()
                .split(" "));
    }

    /**
     * Parses a passphrase that a user has typed.
     *
     * @throws IllegalArgumentException with a message for the user if the text is not five words of the list
     */
    public static Phrase parse(String text) {
        List<String> words = wordsOf(text);
        if (words.size() != WORDS || !LIST.containsAll(words)) {
            throw new IllegalArgumentException(
                    "a passphrase consists of five words, as printed by 'gavel-node phrase'");
        }
        return new Phrase(words);
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }

    private static List<String> read() {
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(Phrase.class.getResourceAsStream("words.txt"), StandardCharsets.UTF_8))) {
            return lines.lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the passphrase word list", e);
        }
    }
}
