package org.gavel.node.credentials;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.files.SavedText;
import org.gavel.node.system.SystemText;
import org.gavel.node.text.Spelling;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.seal.Operators.Operator;
import org.gavel.protocol.seal.Phrase;

/**
 * Reads the passphrase of a secured cluster from a file or from typed text. The terminal and the desktop app share it.
 */
public final class Passphrases {
    private Passphrases() {}

    /**
     * What a passphrase file holds.
     *
     * @param operators most files list none
     */
    public record Contents(Phrase phrase, List<Operator> operators) {
        /** Parses the text of a passphrase file. */
        public static Contents parse(String text) {
            return new Contents(Passphrases.parse(text.replaceAll("(?m)^\\s*operator .*$", "")), Operators.parse(text));
        }

        /** Returns a text from which {@link #parse} gives the same contents. */
        public String text() {
            return Stream.concat(Stream.of(phrase), operators.stream())
                    .map(Object::toString)
                    .collect(Collectors.joining("\n"));
        }
    }

    /**
     * Reads a passphrase file once, so it may be a pipe.
     *
     * @throws IllegalArgumentException with a message for the user, if the file is unreadable or holds something else
     */
    public static Contents read(Path file) {
        try {
            return Contents.parse(SavedText.read(file));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the passphrase file " + SystemText.name(file) + " cannot be read (" + FileTrouble.reason(e) + ")",
                    e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(SystemText.name(file) + ": " + e.getMessage(), e);
        }
    }

    /**
     * Parses a typed passphrase.
     *
     * @throws IllegalArgumentException with a message that names a misspelt word and suggests a correction
     */
    public static Phrase parse(String text) {
        return parse(text, "the passphrase word list");
    }

    /** Parses a typed passphrase, and calls the word list by this name if a word is not in it. */
    public static Phrase parse(String text, String listName) {
        List<String> known = Phrase.list();
        List<String> words = Phrase.wordsOf(text);
        if (words.size() == Phrase.WORDS) {
            words.stream().filter(word -> !known.contains(word)).findFirst().ifPresent(word -> {
                throw new IllegalArgumentException("'" + word + "' is not in " + listName
                        + Spelling.nearest(word, known)
                                .map(near -> "; did you mean '" + near + "'?")
                                .orElse(""));
            });
        }
        return Phrase.parse(text);
    }
}
