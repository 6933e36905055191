package org.gavel.protocol.replication;

import java.util.ArrayList;
import java.util.List;

/** The newest configuration that is known to be committed, and the later ones in the log. It is empty in a joining node. */
final class ConfigurationHistory {
    private final List<Configuration> known = new ArrayList<>();

    /** Starts again from a committed configuration. */
    void reset(Configuration committed) {
        known.clear();
        known.add(committed);
    }

    boolean isEmpty() {
        return known.isEmpty();
    }

    /** Returns the newest configuration that is known to be committed, or null. */
    Configuration committed() {
        return known.isEmpty() ? null : known.get(0);
    }

    /** Returns the last configuration in the log, committed or not, or null. */
    Configuration latest() {
        return known.isEmpty() ? null : known.get(known.size() - 1);
    }

    /** Returns all of them, beginning with the committed one. */
    List<Configuration> all() {
        return known;
    }

    boolean isPending() {
        return known.size() > 1;
    }

    void append(Configuration configuration) {
        known.add(configuration);
    }

    /** The log was cut from {@code index} on. */
    void truncateFrom(long index) {
        known.removeIf(c -> c != known.get(0) && c.index() >= index);
    }

    /** The entry of {@code index} is committed: earlier configurations no longer matter. */
    void committed(long index) {
        while (known.size() > 1 && known.get(1).index() <= index) {
            known.remove(0);
        }
    }

    /** Returns the configuration whose acceptors commit that entry, which is the last one before it. */
    Configuration deciding(long index) {
        Configuration found = known.get(0);
        for (Configuration c : known) {
            if (c.index() < index) {
                found = c;
            }
        }
        return found;
    }

    /** Returns the last index that a configuration commits. That is the next configuration's entry, if there is one. */
    long decidesUpTo(Configuration configuration) {
        int next = known.indexOf(configuration) + 1;
        return next < known.size() ? known.get(next).index() : Long.MAX_VALUE;
    }
}
