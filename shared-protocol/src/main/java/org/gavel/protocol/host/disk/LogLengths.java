package org.gavel.protocol.host.disk;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How long each group's file was at the latest checkpoint, as facts in {@code node.log}. A file that has lost its end
 * looks like one whose last write was torn, and only this record tells them apart.
 */
final class LogLengths {
    private static final String PREFIX = "length-";

    private final Map<Long, Long> recorded = new HashMap<>();

    /** Takes in a stored fact, and returns false if it is not a length. */
    boolean load(String key, String value) {
        if (!key.startsWith(PREFIX)) {
            return false;
        }
        recorded.compute(
                Long.parseUnsignedLong(key.substring(PREFIX.length()), 16),
                (group, old) -> value == null ? null : Long.valueOf(value));
        return true;
    }

    boolean isCutShort(long group, long readableBytes) {
        return readableBytes < recorded.getOrDefault(group, 0L);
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
            if (group != FileStore.FACTS && recorded.getOrDefault(group, 0L) != journal.length()) {
                recorded.put(group, journal.length());
                changes.add(fact(group, Long.toString(journal.length())));
            }
        });
        return changes;
    }

    /** Returns the facts that must be durable before a group's file may shrink. */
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
