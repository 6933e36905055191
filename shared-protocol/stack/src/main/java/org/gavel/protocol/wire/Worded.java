package org.gavel.protocol.wire;

import java.util.Locale;
import java.util.Optional;

/**
 * An enum whose constants are stored and sent in JSON under their lower-case names. Renaming a constant therefore
 * changes a format.
 */
public interface Worded {
    /** Returns the name of the enum constant. */
    String name();

    /** Returns the constant as it appears in JSON. */
    default String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Finds the constant with this {@link #word}. */
    static <E extends Enum<E> & Worded> Optional<E> find(Class<E> type, String word) {
        return Optional.ofNullable(findOr(type, word, null));
    }

    /** Returns the constant with this {@link #word}, or {@code otherwise} if there is none. */
    static <E extends Enum<E> & Worded> E findOr(Class<E> type, String word, E otherwise) {
        return type.cast(WordTable.ALL.get(type).getOrDefault(word, otherwise));
    }

    /** Returns the constant with this {@link #word}, which this program has written itself. */
    static <E extends Enum<E> & Worded> E of(Class<E> type, String word) {
        E found = findOr(type, word, null);
        if (found == null) {
            throw new IllegalArgumentException("'" + word + "' is not a " + type.getSimpleName());
        }
        return found;
    }
}
