package org.gavel.node.verification.simulation.check;

import org.gavel.protocol.auction.Recomputed;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.session.SecretAmounts;
import org.gavel.protocol.wire.LogEntry;

/** One entry that some node knew committed, and what its state machine made of it. */
record Committed(LogEntry entry, byte[] outcome) {
    /** Compares both as a client sees them: a client adds the sentence for a reason code, which the log does not hold. */
    boolean hasOutcome(ReportedOutcome received) {
        return reported().json().equals(received.json());
    }

    /** Compares the outcome with a watcher's event, from which the client has removed secret amounts. */
    boolean hasEvent(ReportedOutcome shown) {
        return SecretAmounts.inEvent(reported()).json().equals(shown.json());
    }

    private ReportedOutcome reported() {
        return ReportedOutcome.of(Recomputed.detachedFrom(outcome));
    }
}
