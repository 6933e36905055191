package org.gavel.node.client;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.gavel.node.text.FileTrouble;
import org.gavel.node.text.SavedText;
import org.gavel.node.text.Spelling;
import org.gavel.node.text.SystemText;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.seal.Operators.Operator;
import org.gavel.protocol.seal.Phrase;

/**
 * Reads the passphrase of a secured cluster from a file or from typed text, and explains refusals. The terminal and the
 * desktop app share it.
 */
public final class Passphrases {
    private Passphrases() {}

    /**
     * Reads the passphrase from a file.
     *
     * @throws IllegalArgumentException with a message for the user, if the file is unreadable or holds something else
     */
    public static Phrase read(Path file) {
        return from(file, text -> parse(text.replaceAll("(?m)^\\s*operator .*$", "")));
    }

    /** Returns the operators that the passphrase file lists. Most files list none. */
    public static List<Operator> operators(Path file) {
        return from(file, Operators::parse);
    }

    private static <T> T from(Path file, Function<String, T> reader) {
        try {
            return reader.apply(SavedText.read(file));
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

    /** Returns the message for a node or client that a secured cluster does not admit. */
    public static String refusal(String cluster, boolean hasPassphrase) {
        return hasPassphrase
                ? "cluster '" + cluster
                        + "' is secured with a different passphrase; ask the person who set it up, or choose another --cluster"
                : "cluster '" + cluster
                        + "' is secured; give its passphrase with --passphrase-file FILE, or choose another --cluster";
    }
}
