package org.gavel.node.verification.modelcheck;

import static org.gavel.node.verification.modelcheck.TwoLogsGroup.NAMES;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.bestLog;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.counted;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.isMajority;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.serves;

import org.gavel.node.verification.modelcheck.TwoLogs.Entry;
import org.gavel.node.verification.modelcheck.TwoLogs.Fact;
import org.gavel.node.verification.modelcheck.TwoLogs.Field;
import org.gavel.node.verification.modelcheck.TwoLogs.RingEntry;

/** The invariants of {@link TwoLogsWorld}. */
final class TwoLogsRules {
    private TwoLogsRules() {}

    /** Checks the result that is reported to the ring. */
    static void checkResult(TwoLogs s) {
        if (s.get(Fact.ACCEPTED) != 0 && !s.anyKnowsCommitted(Entry.END, Entry.BID)) {
            throw new Broken("accepted-bid-kept", "the ring is told a result without the bid that was accepted");
        }
    }

    static void checkInvariants(TwoLogs s) {
        if (s.ringHas(RingEntry.LAPSE) && (s.get(Fact.ACCEPTED) != 0 || s.get(Fact.SOLD) == 1)) {
            throw new Broken(
                    "item-sold-once", "the item of an auction that was opened was released for other auctions");
        }
        for (int node = 0; node < TwoLogs.NODES; node++) {
            if (serves(s, node)
                    && s.get(Fact.ACCEPTED) != 0
                    && s.leads(node) > s.get(Fact.ACCEPTED)
                    && TwoLogs.find(s.log(node), Entry.BID) < 0) {
                throw new Broken("accepted-bid-kept", NAMES.charAt(node) + " serves without the bid that was accepted");
            }
        }
        checkProgress(s);
    }

    /** Checks that a leader can be elected whenever a majority of the newest configuration has its replicas. */
    private static void checkProgress(TwoLogs s) {
        int there = 0;
        for (int node = 0; node < TwoLogs.NODES; node++) {
            there |= s.get(node, Field.REPLICA) != 0 ? 1 << node : 0;
        }
        int newest = s.get(Fact.CONFIGURATION);
        if (!s.ringHas(RingEntry.ELECT) || !isMajority(newest, counted(s, newest, there))) {
            return;
        }
        for (int node = 0; node < TwoLogs.NODES; node++) {
            if ((there & 1 << node) != 0 && bestLog(s, node, there & ~(1 << node)) >= 0) {
                return;
            }
        }
        throw new Broken("goes-on-by-itself", "a majority of the replicas exists, but no node can become leader");
    }
}
