package org.gavel.node.verification.lab;

import java.util.List;

/**
 * What a round has shown.
 *
 * @param takeOverMs from a fault until the successor did its work: an accepted bid, the new INM's first word
 * @param healMs     from the end of a fault, or from a kill, until all was whole again and both clients were answered
 * @param waitMs     the wait of the bidder who waited longest, in the scenarios that measure it
 * @param notes      what was done to whom
 * @param complaints what was not as promised; empty: it held
 */
record RoundResult(String scenario, int number, List<Long> takeOverMs, List<Long> healMs, List<Long> waitMs, long sent, long accepted,
                   long rejected, List<String> notes, List<String> complaints) {
    RoundResult {
        takeOverMs = List.copyOf(takeOverMs);
        healMs = List.copyOf(healMs);
        waitMs = List.copyOf(waitMs);
        notes = List.copyOf(notes);
        complaints = List.copyOf(complaints);
    }

    boolean held() {
        return complaints.isEmpty();
    }
}
