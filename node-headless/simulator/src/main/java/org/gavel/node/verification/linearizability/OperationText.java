package org.gavel.node.verification.linearizability;

import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;

/** Describes operations and answers in auction terms. */
record OperationText(LineDetails notes) {
    String name(Uid party) {
        return notes.name(party);
    }

    String name(Operation operation) {
        return notes.name(operation.client());
    }

    /** Returns text such as 'line 57: bo was told at 14:03:07'. */
    String told(Operation operation) {
        String time = notes.time(operation.returnedAt(), false);
        return notes.place(operation.returnedAt()) + ": " + name(operation) + " was told"
                + (time.isEmpty() ? "" : " at " + time);
    }

    /** Returns text such as 'lines 41 and 49'. */
    String places(Operation operation) {
        return notes.places(operation);
    }

    /** Returns the location of the answer, such as '(line 49)', or of the call if there is no answer. */
    String at(Operation operation) {
        return "(" + (operation.isAnswered() ? notes.place(operation.returnedAt()) : calledAt(operation)) + ")";
    }

    String calledAt(Operation operation) {
        return notes.place(operation.invokedAt());
    }

    /** Returns what the answer states, as a clause that can follow 'that'. */
    String claim(Operation operation) {
        Answer told = operation.answer();
        return switch (operation.op()) {
            case BID -> Money.format(operation.amountCents()) + (told.accepted() ? " was accepted" : " was rejected");
            case MAXIMUM, BUY_NOW ->
                (operation.op() == Op.MAXIMUM ? "the maximum " : "buying now for ")
                        + Money.format(operation.amountCents())
                        + (told.accepted() ? " was accepted" : " was rejected");
            case JOIN -> name(operation) + (told.accepted() ? " had joined" : " could no longer join");
            case LEAVE -> name(operation) + (told.accepted() ? " had left" : " was not a participant");
            case RESULT -> result(told);
            default -> "'" + operation.op().word() + "' was accepted";
        };
    }

    /** Returns text such as "ana's 15.00 had been accepted" or "cy had been told the price 15.00". */
    String reached(Operation operation) {
        return name(operation)
                + (operation.isAcceptedBid()
                        ? "'s " + Money.format(operation.amountCents()) + " had been accepted"
                        : " had been told the price " + Money.format(operation.reachedCents()));
    }

    String claimWithPrice(Operation operation) {
        return claim(operation) + priceBeyondTheAmount(operation);
    }

    /** Returns text such as ' at 15.00', unless the answer has no price or merely repeats an accepted amount. */
    private static String priceBeyondTheAmount(Operation operation) {
        Answer told = operation.answer();
        boolean shown = operation.op().isBid()
                && told.priceCents() != Answer.ABSENT
                && !(told.accepted() && told.priceCents() == operation.amountCents());
        return shown ? " at " + Money.format(told.priceCents()) : "";
    }

    private String result(Answer told) {
        if (told.cancelled()) {
            return "the auction was cancelled";
        }
        String price = told.priceCents() == Answer.ABSENT ? "" : Money.format(told.priceCents());
        if (!told.sold()) {
            return "the auction ended" + (told.leader() == null ? "" : " without a sale")
                    + (price.isEmpty() ? "" : " at " + price);
        }
        return (told.leader() == null ? "it was sold" : name(told.leader()) + " has won")
                + (price.isEmpty() ? "" : " with " + price);
    }

    /** Returns the request, such as 'bid 12.00'. */
    String asked(Operation operation) {
        return operation.op().word() + (operation.op().isBid() ? " " + Money.format(operation.amountCents()) : "");
    }

    /** Returns the answer, such as 'accepted', 'rejected at 15.00' or 'no answer yet'. */
    String answer(Operation operation) {
        Answer told = operation.answer();
        if (told == null) {
            return "no answer yet";
        }
        if (operation.op() == Op.RESULT) {
            return result(told);
        }
        return (told.accepted() ? "accepted" : "rejected") + priceBeyondTheAmount(operation);
    }
}
