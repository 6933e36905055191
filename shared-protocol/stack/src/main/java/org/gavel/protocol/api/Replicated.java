package org.gavel.protocol.api;

/**
 * The state that a ring replicates. Each node has its own, and applies the same commands in the same order. The result
 * must therefore depend on the commands alone, and not on a clock or a random number.
 */
public interface Replicated {
    /** Applies a committed command. If it throws, every node stops, so check a command before submitting it. */
    void apply(String command);

    /** Returns the whole state as text. A node that joins late gets it in place of the oldest commands. */
    String snapshot();

    /** Replaces the whole state with that of a {@link #snapshot}. */
    void restore(String snapshot);
}
