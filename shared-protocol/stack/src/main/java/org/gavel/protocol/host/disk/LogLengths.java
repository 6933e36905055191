package org.gavel.protocol.host.disk;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Where each group's file ended at the latest checkpoint, as facts in {@code node.log}. A file that has lost its end
 * looks like one whose last write was torn, and only the length tells them apart. An earlier generation of a rewritten
 * file may be longer than the present one, and only the checksum tells those apart.
 */
final class LogLengths {
    private static final String PREFIX = "length-";
    private static final String SEPARATOR = " ";

    /**
     * The recorded end of a file.
     *
     * @param checksum the chained checksum of the record that ends there, or null before log format 16
     */
    record Length(long bytes, Integer checksum) {
        private static Length parse(String text) {
            String[] words = text.split(SEPARATOR, 2);
            long bytes = Long.parseLong(words[0]);
            if (bytes < 0) {
                throw new IllegalArgumentException("a length must not be negative");
            }
            return new Length(bytes, words.length == 1 ? null : Integer.parseUnsignedInt(words[1], 16));
        }

        /** Returns whether the reader has just read the record that was the file's last. */
        boolean isReachedBy(JournalReader reader) {
            return checksum == null
                    ? reader.offset() >= bytes
                    : reader.offset() == bytes && reader.checksum() == checksum;
        }
    }

    private final Map<Long, Length> recorded = new HashMap<>();

    /**
     * Takes in a stored fact, and returns false if it is not a length.
     *
     * @throws IllegalArgumentException if it is a length that makes no sense
     */
    boolean load(String key, String value) {
        if (!key.startsWith(PREFIX)) {
            return false;
        }
        recorded.compute(
                Long.parseUnsignedLong(key.substring(PREFIX.length()), 16),
                (group, old) -> value == null ? null : Length.parse(value));
        return true;
    }

    Optional<Length> of(long group) {
        return Optional.ofNullable(recorded.get(group));
    }

    Set<Long> groups() {
        return Set.copyOf(recorded.keySet());
    }

    /** Returns the facts that bring the record up to date with these files. */
    List<JournalChange> update(Map<Long, Journal> journals) {
        List<JournalChange> changes = new ArrayList<>();
        for (long group : List.copyOf(recorded.keySet())) {
            if (!journals.containsKey(group)) {
                changes.addAll(forget(group));
            }
        }
        journals.forEach((group, journal) -> {
            Length length = new Length(journal.length(), journal.checksum());
            if (group != FileStore.FACTS && !length.equals(recorded.put(group, length))) {
                changes.add(fact(group, length.bytes + SEPARATOR + Integer.toHexString(length.checksum)));
            }
        });
        return changes;
    }

    /** Returns the facts that must be durable before a group's file may be replaced or deleted. */
    List<JournalChange> forget(long group) {
        return recorded.remove(group) == null ? List.of() : List.of(fact(group, null));
    }

    /** Forgets all lengths, because {@code node.log} is being replaced. */
    void clear() {
        recorded.clear();
    }

    private static JournalChange fact(long group, String value) {
        return JournalChange.fact(PREFIX + Long.toHexString(group), value);
    }
}
