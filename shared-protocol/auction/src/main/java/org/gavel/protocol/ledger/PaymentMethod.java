package org.gavel.protocol.ledger;

import org.gavel.protocol.wire.Worded;

/** How a guest paid. */
public enum PaymentMethod implements Worded {
    CASH,
    CARD,
    OTHER
}
