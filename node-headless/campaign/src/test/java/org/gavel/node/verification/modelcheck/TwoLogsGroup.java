package org.gavel.node.verification.modelcheck;

import java.util.Arrays;
import org.gavel.node.verification.modelcheck.TwoLogs.Entry;
import org.gavel.node.verification.modelcheck.TwoLogs.Fact;
import org.gavel.node.verification.modelcheck.TwoLogs.Field;

/**
 * The auction's replicated group in {@link TwoLogsWorld}. It assumes the rules of protocol.md, section 7, which
 * {@link GroupWorld} checks.
 */
final class TwoLogsGroup {
    static final String NAMES = "abcd";
    /** The replica that counts towards the quorum, by configuration and node. */
    static final int[][] COUNTED = {{1, 1, 1, 0}, {1, 1, 0, 1}, {1, 1, 2, 0}};

    private TwoLogsGroup() {}

    static int lastChange(int log, int before) {
        for (int i = before - 1; i >= 0; i--) {
            if (TwoLogs.entry(log, i) == Entry.REPLACE || TwoLogs.entry(log, i) == Entry.BACK) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the configuration for the entry at {@code index}, which the last change before it determines. */
    static int configuration(int log, int index) {
        int change = lastChange(log, index);
        return change < 0 ? 0 : TwoLogs.entry(log, change) == Entry.REPLACE ? 1 : 2;
    }

    static boolean isMajority(int configuration, int nodes) {
        int count = 0;
        for (int node = 0; node < TwoLogs.NODES; node++) {
            count += COUNTED[configuration][node] != 0 && (nodes & 1 << node) != 0 ? 1 : 0;
        }
        return count >= 2;
    }

    /** Returns those of the given nodes whose replica counts in the configuration. */
    static int counted(TwoLogs s, int configuration, int nodes) {
        int counted = 0;
        for (int node = 0; node < TwoLogs.NODES; node++) {
            counted |= (nodes & 1 << node) != 0 && s.get(node, Field.REPLICA) == COUNTED[configuration][node]
                    ? 1 << node
                    : 0;
        }
        return counted;
    }

    /** Returns whether the node is a leader whose no-op entry is committed. */
    static boolean serves(TwoLogs s, int node) {
        return s.leads(node) != 0 && s.get(node, Field.COMMIT) > noOpIndex(s, node);
    }

    private static int noOpIndex(TwoLogs s, int leader) {
        int log = s.log(leader);
        int at = 0;
        while (TwoLogs.epoch(log, at) != s.leads(leader)) {
            at++;
        }
        return at;
    }

    /**
     * Returns the log that a candidate adopts if these nodes promise, or -1 if they are no quorum (protocol.md, section
     * 7).
     */
    static int bestLog(TwoLogs s, int candidate, int others) {
        int replies = others | 1 << candidate;
        int committed = 0;
        for (int node = 0; node < TwoLogs.NODES; node++) {
            int known = (replies & 1 << node) == 0 ? 0 : TwoLogs.first(s.log(node), s.get(node, Field.COMMIT));
            committed = TwoLogs.length(known) > TwoLogs.length(committed) ? known : committed;
        }
        int length = TwoLogs.length(committed);
        int known = configuration(committed, length);
        int best = committed;
        for (int node = 0; node < TwoLogs.NODES; node++) {
            int log = s.log(node);
            int copy = s.get(node, Field.REPLICA);
            boolean counts =
                    COUNTED[known][node] == copy || COUNTED[configuration(log, TwoLogs.length(log))][node] == copy;
            best = (replies & 1 << node) != 0
                            && counts
                            && TwoLogs.first(log, length) == committed
                            && isBetter(log, best)
                    ? log
                    : best;
        }
        boolean enough = isMajority(known, counted(s, known, replies));
        for (int i = length; i < TwoLogs.length(best); i++) {
            if (lastChange(best, i + 1) == i) {
                enough &= isMajority(configuration(best, i + 1), counted(s, configuration(best, i + 1), replies));
            }
        }
        return enough ? best : -1;
    }

    private static boolean isBetter(int log, int than) {
        int length = TwoLogs.length(log);
        int other = TwoLogs.length(than);
        int epoch = length == 0 ? 0 : TwoLogs.epoch(log, length - 1);
        int otherEpoch = other == 0 ? 0 : TwoLogs.epoch(than, other - 1);
        return epoch != otherEpoch ? epoch > otherEpoch : length > other;
    }

    static void failover(TwoLogs s, int candidate, int others) {
        int best = bestLog(s, candidate, others);
        int epoch = s.get(Fact.EPOCHS) + 1;
        s.set(Fact.EPOCHS, epoch);
        for (int node = 0; node < TwoLogs.NODES; node++) {
            if (((others | 1 << candidate) >>> node & 1) == 1) {
                s.set(node, Field.PROMISED, epoch);
                s.lead(node, 0);
            }
        }
        s.setLog(candidate, best);
        if (TwoLogs.length(best) < TwoLogs.LOG_MAX) {
            s.setLog(candidate, TwoLogs.with(best, Entry.NO_OP, epoch));
            s.lead(candidate, epoch);
        }
    }

    static void append(TwoLogs s, int leader, int other) {
        if (s.get(other, Field.PROMISED) > s.leads(leader)) {
            s.lead(leader, 0);
            return;
        }
        int log = s.log(leader);
        int committed = s.get(other, Field.COMMIT);
        if (TwoLogs.first(s.log(other), committed) != TwoLogs.first(log, committed)) {
            throw new Broken(
                    "committed-logs-agree",
                    NAMES.charAt(leader) + " would replace what " + NAMES.charAt(other) + " knows committed");
        }
        s.set(other, Field.PROMISED, s.leads(leader));
        s.lead(other, 0);
        s.setLog(other, log);
        s.set(other, Field.COMMIT, Math.max(committed, s.get(leader, Field.COMMIT)));
        s.setAcknowledged(leader, other, TwoLogs.length(log), s.get(other, Field.REPLICA));
        advance(s, leader);
    }

    /**
     * Commits what a quorum has, one configuration at a time. Entries of earlier epochs commit only with the leader's
     * no-op.
     */
    static void advance(TwoLogs s, int leader) {
        int log = s.log(leader);
        int length = TwoLogs.length(log);
        for (int committed = s.get(leader, Field.COMMIT); committed < length; committed = s.get(leader, Field.COMMIT)) {
            int configuration = configuration(log, committed);
            int end = committed + 1;
            while (end < length && configuration(log, end) == configuration) {
                end++;
            }
            int level = level(s, leader, configuration);
            if (level <= noOpIndex(s, leader) || Math.min(level, end) <= committed) {
                return;
            }
            s.set(leader, Field.COMMIT, Math.min(level, end));
            for (int i = committed; i < Math.min(level, end); i++) {
                onCommitted(s, log, i, s.leads(leader));
            }
        }
    }

    /** Returns the number of entries that a majority has acknowledged. */
    private static int level(TwoLogs s, int leader, int configuration) {
        int[] acknowledged = new int[TwoLogs.NODES];
        for (int node = 0; node < TwoLogs.NODES; node++) {
            int counted = COUNTED[configuration][node];
            boolean own = node == leader && s.get(node, Field.REPLICA) == counted;
            acknowledged[node] = counted == 0
                    ? 0
                    : own
                            ? TwoLogs.length(s.log(leader))
                            : s.acknowledgedReplica(leader, node) == counted ? s.acknowledged(leader, node) : 0;
        }
        Arrays.sort(acknowledged);
        return acknowledged[TwoLogs.NODES - 2];
    }

    /** Records the effects of a committed entry that clients can see. */
    private static void onCommitted(TwoLogs s, int log, int index, int epoch) {
        Entry entry = TwoLogs.entry(log, index);
        if (entry == Entry.REPLACE || entry == Entry.BACK) {
            s.set(Fact.CONFIGURATION, entry == Entry.REPLACE ? 1 : 2);
        }
        if (entry == Entry.BID && s.get(Fact.ACCEPTED) == 0) {
            s.set(Fact.ACCEPTED, epoch);
        } else if (entry == Entry.END) {
            s.set(Fact.SOLD, 1);
            if (s.get(Fact.ACCEPTED) != 0 && TwoLogs.find(TwoLogs.first(log, index), Entry.BID) < 0) {
                throw new Broken("accepted-bid-kept", "the auction ends without the bid that was accepted");
            }
        }
    }
}
