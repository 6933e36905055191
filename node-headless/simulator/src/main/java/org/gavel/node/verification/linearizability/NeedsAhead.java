package org.gavel.node.verification.linearizability;

import java.util.List;

/**
 * The least of what the answered operations without a place still need: a step that goes beyond it would leave one of them without any.
 */
final class NeedsAhead<P> {
    private final SequentialObject<P> rules;
    private final int kinds;
    private final long[][] needOf;
    /** [kind][i]: the least need of the operations called at or after the i-th call. */
    private final long[][] fromCallOn;
    /** The least among the open calls, whose it is, and the least without that one. */
    private final long[] least;
    private final int[] leastOf;
    private final long[] second;

    NeedsAhead(SequentialObject<P> rules, List<Operation> operations) {
        this.rules = rules;
        int count = operations.size();
        kinds = rules.reached(rules.opening()).length;
        least = new long[kinds];
        leastOf = new int[kinds];
        second = new long[kinds];
        needOf = new long[kinds][count];
        fromCallOn = new long[kinds][count + 1];
        for (int i = 0; i < count; i++) {
            long[] needs = rules.needs(operations.get(i));
            for (int kind = 0; kind < kinds; kind++) {
                needOf[kind][i] = needs[kind];
            }
        }
        for (int kind = 0; kind < kinds; kind++) {
            fromCallOn[kind][count] = SequentialObject.ANY;
            for (int i = count - 1; i >= 0; i--) {
                fromCallOn[kind][i] = Math.min(needOf[kind][i], fromCallOn[kind][i + 1]);
            }
        }
    }

    /**
     * Gathers the needs of the open calls, and of those that were not called yet.
     *
     * @param behind how many were called so far, with a place or without
     */
    void gather(int[] calls, int count, int behind) {
        for (int kind = 0; kind < kinds; kind++) {
            least[kind] = fromCallOn[kind][behind];
            leastOf[kind] = -1;
            second[kind] = least[kind];
            for (int i = 0; i < count; i++) {
                long need = needOf[kind][calls[i]];
                if (need < least[kind]) {
                    second[kind] = least[kind];
                    least[kind] = need;
                    leastOf[kind] = calls[i];
                } else if (need < second[kind]) {
                    second[kind] = need;
                }
            }
        }
    }

    /** True if no other operation is shut out when this one leads to {@code after}. */
    boolean allow(int operation, P after) {
        long[] reached = rules.reached(after);
        for (int kind = 0; kind < kinds; kind++) {
            if (reached[kind] > leastWithout(kind, operation)) {
                return false;
            }
        }
        return true;
    }

    private long leastWithout(int kind, int operation) {
        return leastOf[kind] == operation ? second[kind] : least[kind];
    }
}
