package org.gavel.node.verification.linearizability;

import java.util.List;
import org.gavel.protocol.money.Money;

/**
 * Finds contradictions in the answers' sequence numbers: two answers with the same number, a later answer with a lower
 * number, or a price that falls as the numbers rise.
 */
final class NumberContradictions {
    private final Terms terms;
    private final OperationText text;
    private final Operation wrong;
    private final long number;
    private final List<Operation> numbered;

    NumberContradictions(Terms terms, OperationText text, Operation wrong, List<Operation> others) {
        this.terms = terms;
        this.text = text;
        this.wrong = wrong;
        number = wrong.answer().seq();
        numbered = wrong.op() == Op.RESULT || number < 1
                ? List.of()
                : others.stream()
                        .filter(o -> o.isAnswered()
                                && o.op() != Op.RESULT
                                && o.answer().seq() > 0)
                        .toList();
    }

    /** Returns a conflict between the wrong answer and one other, or null if there is none. */
    Conflict find() {
        for (Operation other : numbered) {
            boolean same = other.answer().seq() == number;
            if (same || other.returnedAt() < wrong.invokedAt() && other.answer().seq() > number) {
                return conflictWith(other, same ? "" : " before " + text.name(wrong) + " asked");
            }
        }
        for (Operation other : numbered) {
            boolean later = other.answer().seq() > number;
            if (falls(later ? wrong : other, later ? other : wrong)) {
                return conflictWith(other, "");
            }
        }
        return null;
    }

    private Conflict conflictWith(Operation other, String when) {
        return new Conflict(
                wrong,
                List.of(other),
                text.told(wrong) + " that " + claim(wrong) + ", but " + text.name(other) + " had been told that "
                        + claim(other) + when + " " + text.at(other));
    }

    /** Returns text such as 'number 67 is the bid 15.00' or, for a rejection, 'the price at number 67 is 15.00'. */
    private String claim(Operation o) {
        boolean price = !o.isAcceptedBid() && o.reachedCents() != Answer.ABSENT;
        return price
                ? "the price at number " + o.answer().seq() + " is " + Money.format(o.reachedCents())
                : "number " + o.answer().seq() + " is the " + text.asked(o);
    }

    /** Returns whether the sequence numbers put one operation after the other. */
    boolean isAfter(Operation later, Operation earlier) {
        return later.answer().seq() > earlier.answer().seq() && earlier.answer().seq() > 0;
    }

    private boolean falls(Operation earlier, Operation later) {
        long from = earlier.reachedCents();
        long to = later.reachedCents();
        if (from == Answer.ABSENT || to == Answer.ABSENT) {
            return false;
        }
        boolean raised = later.op() == Op.BID && later.answer().accepted() && from > terms.startPriceCents();
        return to < from + (raised ? terms.incrementCents() : 0);
    }
}
