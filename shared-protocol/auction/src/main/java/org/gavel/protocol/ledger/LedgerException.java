package org.gavel.protocol.ledger;

import org.gavel.protocol.wire.Worded;

/** Reports that the ledger cannot do what was asked. The message gives the cause and the remedy. */
public final class LedgerException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    /** Why the ledger refuses. */
    public enum Kind implements Worded {
        UNKNOWN_SALE,
        UNKNOWN_LOT,
        NOT_SOLD,
        UNKNOWN_GUEST,
        AMBIGUOUS_GUEST,
        NOTHING_TO_DO,
        WRONG_CURRENCY,
        INVALID;

        /** Returns true if the refusal rests on something that the ledger does not have. */
        public boolean isAbsence() {
            return this != AMBIGUOUS_GUEST && this != WRONG_CURRENCY && this != INVALID;
        }
    }

    private final Kind kind;

    LedgerException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
