package org.gavel.node.verification.linearizability;

/**
 * A sequential specification: it defines the correct answer to each operation in a given state, and the next state.
 *
 * @param <P> the state at one position in an order; the search treats equal states as one configuration
 */
interface SequentialObject<P> {
    /** Stands for no upper bound in {@link #needs}. */
    long ANY = Long.MAX_VALUE;

    P opening();

    /** Returns the state after the operation, or null if its answer cannot be correct in this state. */
    P step(P at, Operation operation);

    /** Returns whether the operation's answer shows that it changed the state. */
    boolean changes(Operation answered);

    /**
     * Returns, for each of several counters that never decrease, the highest value at which this operation can still
     * take effect, or {@link #ANY}.
     */
    long[] needs(Operation operation);

    /** Returns the values of the same counters in this state. */
    long[] reached(P at);

    String describe(P at, OperationText text);
}
