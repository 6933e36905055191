package org.gavel.node.verification.linearizability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds a small set of answers that contradict each other on their own.
 *
 * <p>It removes one answer at a time, as if the outcome were unknown, and leaves it out if the rest still has no valid
 * order. This is deletion filtering, as used to find irreducible inconsistent sets of constraints (Chinneck and
 * Dravnieks, 1991).
 *
 * @param isImpossible tests whether a history has no valid order; false if that is too expensive to decide
 */
record MinimalConflict(Predicate<AuctionHistory> isImpossible) {
    /** Only this many recent answers are tried. Older ones are always kept. */
    private static final int TRIED_MAX = 60;
    /** Longer histories are skipped, because every trial searches all operations. */
    private static final int OPERATIONS_MAX = 3_000;

    /**
     * Returns the operations that the conflict needs besides the wrong one, in answer order; empty if that is too
     * expensive to decide.
     */
    List<Operation> against(AuctionHistory failing, Operation wrong) {
        if (failing.operations().size() > OPERATIONS_MAX) {
            return List.of();
        }
        List<Operation> recent = failing.operations().stream()
                .filter(o -> o.isAnswered() && o != wrong)
                .sorted(Comparator.comparingInt(Operation::returnedAt).reversed())
                .limit(TRIED_MAX)
                .toList();
        AuctionHistory rest = failing;
        List<Operation> needed = new ArrayList<>();
        for (int i = recent.size() - 1; i >= 0; i--) {
            AuctionHistory without = withoutAnswer(rest, recent.get(i));
            if (isImpossible.test(without)) {
                rest = without;
            } else {
                needed.add(recent.get(i));
            }
        }
        return needed;
    }

    private static AuctionHistory withoutAnswer(AuctionHistory history, Operation answered) {
        return history.with(history.operations().stream()
                .map(o -> o == answered ? o.asOf(0) : o)
                .filter(o -> o.op() != Op.RESULT || o.isAnswered())
                .toList());
    }
}
