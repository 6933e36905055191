package org.gavel.node.verification.modelcheck;

/**
 * One packed state of {@link TwoLogsWorld}. It holds the ring's log and, for each of four nodes, how far the node has
 * read that log and its replica of one auction's log.
 *
 * <p>Messages are not part of the state. An exchange between two nodes is one atomic step, which loses no outcome
 * because it can happen at any time. Only a message that may arrive late and still take effect is kept, as a
 * {@link Fact}.
 */
final class TwoLogs {
    static final int NODES = 4;
    static final int WIDTH = 2 + 3 * NODES;
    /** The most entries in a replica. The search does not explore longer logs. */
    static final int LOG_MAX = 6;

    private static final int RING_LOG_MAX = 8;
    private static final int FACTS = 1;
    private static final int NODE = 2;
    private static final int ENTRY_BITS = 5;

    /** An entry in the auction's log. */
    enum Entry {
        NONE,
        NO_OP,
        BID,
        /** Replaces node c with node d. */
        REPLACE,
        /** Replaces node d with node c again. */
        BACK,
        END
    }

    /** An entry about the auction in the ring's log. */
    enum RingEntry {
        NONE,
        CLAIM,
        ELECT,
        LAPSE,
        D_FOR_C,
        C_FOR_D,
        SETTLE,
        FREED
    }

    /** A bit field in a node's state. */
    enum Field {
        READ(1, 4),
        REPLICA(5, 2),
        PROMISED(7, 2),
        COMMIT(9, 3),
        /** The replicas that the node remembers having deleted: bit 1 for its first, bit 2 for its second. */
        LEFT(12, 2),
        /** Whether the current process has read, while it had this replica, that it belongs to the auction. */
        CONFIRMED(14, 1),
        /** Whether the node has lost its persistent state. The original assignment does not apply to it then. */
        STATE_LOST(15, 1);

        private final int shift;
        private final int mask;

        Field(int shift, int bits) {
            this.shift = shift;
            this.mask = (1 << bits) - 1;
        }
    }

    /** A global fact: a counter for the bounds, history for the invariants, or a message that may arrive late. */
    enum Fact {
        EPOCHS(0, 2),
        RESTARTS(2, 2),
        DISKS_LOST(4, 2),
        SOLD(6, 1),
        CONFIGURATION(7, 2),
        TOLD_TO_ELECT(9, 1),
        OVER_TO_C(10, 1),
        /** The epoch in which a bid was accepted, or 0 if none was. */
        ACCEPTED(11, 2);

        private final int shift;
        private final int mask;

        Fact(int shift, int bits) {
            this.shift = shift;
            this.mask = (1 << bits) - 1;
        }
    }

    final int[] row;

    TwoLogs(int[] row) {
        this.row = row;
    }

    TwoLogs copy() {
        return new TwoLogs(row.clone());
    }

    // ---------------------------------------------------------------- the ring's log

    int ringLength() {
        int size = 0;
        while (size < RING_LOG_MAX && ringEntry(size) != RingEntry.NONE) {
            size++;
        }
        return size;
    }

    RingEntry ringEntry(int at) {
        return RingEntry.values()[row[0] >>> 4 * at & 0xf];
    }

    void appendToRing(RingEntry ringEntry) {
        row[0] |= ringEntry.ordinal() << 4 * ringLength();
    }

    /** Returns whether this entry is among the first {@code read} entries of the ring's log. */
    boolean ringHas(RingEntry ringEntry, int read) {
        for (int i = 0; i < read; i++) {
            if (ringEntry(i) == ringEntry) {
                return true;
            }
        }
        return false;
    }

    boolean ringHas(RingEntry ringEntry) {
        return ringHas(ringEntry, ringLength());
    }

    // ---------------------------------------------------------------- facts and nodes

    int get(Fact fact) {
        return row[FACTS] >>> fact.shift & fact.mask;
    }

    void set(Fact fact, int value) {
        row[FACTS] = row[FACTS] & ~(fact.mask << fact.shift) | value << fact.shift;
    }

    int get(int node, Field field) {
        return row[NODE + 3 * node] >>> field.shift & field.mask;
    }

    void set(int node, Field field, int value) {
        int at = NODE + 3 * node;
        row[at] = row[at] & ~(field.mask << field.shift) | value << field.shift;
    }

    // ---------------------------------------------------------------- replicas

    int log(int node) {
        return row[NODE + 3 * node + 1];
    }

    void setLog(int node, int log) {
        row[NODE + 3 * node + 1] = log;
    }

    static int length(int log) {
        return (32 - Integer.numberOfLeadingZeros(log) + ENTRY_BITS - 1) / ENTRY_BITS;
    }

    static Entry entry(int log, int at) {
        return Entry.values()[log >>> ENTRY_BITS * at & 7];
    }

    static int epoch(int log, int at) {
        return log >>> ENTRY_BITS * at + 3 & 3;
    }

    static int with(int log, Entry entry, int epoch) {
        return log | (epoch << 3 | entry.ordinal()) << ENTRY_BITS * length(log);
    }

    static int first(int log, int entries) {
        return entries >= LOG_MAX ? log : log & (1 << ENTRY_BITS * entries) - 1;
    }

    /** Returns the index of an entry, or -1. */
    static int find(int log, Entry entry) {
        for (int i = 0; i < length(log); i++) {
            if (entry(log, i) == entry) {
                return i;
            }
        }
        return -1;
    }

    /** Returns whether a single node knows that both entries are committed. */
    boolean anyKnowsCommitted(Entry one, Entry other) {
        for (int node = 0; node < NODES; node++) {
            int known = first(log(node), get(node, Field.COMMIT));
            if (get(node, Field.REPLICA) != 0 && find(known, one) >= 0 && find(known, other) >= 0) {
                return true;
            }
        }
        return false;
    }

    boolean allHaveReplicas(int nodes) {
        for (int node = 0; node < NODES; node++) {
            if ((nodes & 1 << node) != 0 && get(node, Field.REPLICA) == 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Counts how many of the first three nodes have created their replica. One that has deleted it may have accepted
     * earlier.
     */
    int haveAccepted() {
        int accepted = 0;
        for (int node = 0; node < NODES - 1; node++) {
            accepted += get(node, Field.REPLICA) == 1 || get(node, Field.LEFT) != 0 ? 1 : 0;
        }
        return accepted;
    }

    /** Deletes a node's replica and ends its leadership. */
    void deleteReplica(int node) {
        set(node, Field.LEFT, get(node, Field.LEFT) | get(node, Field.REPLICA));
        for (Field field : new Field[] {Field.REPLICA, Field.PROMISED, Field.COMMIT, Field.CONFIRMED}) {
            set(node, field, 0);
        }
        setLog(node, 0);
        lead(node, 0);
    }

    // ---------------------------------------------------------------- leader state

    /** Returns the epoch that the node leads, or 0. */
    int leads(int node) {
        return row[NODE + 3 * node + 2] & 3;
    }

    void lead(int node, int epoch) {
        row[NODE + 3 * node + 2] = epoch;
    }

    /** Returns how many entries the leader knows another node to have acknowledged. */
    int acknowledged(int node, int by) {
        return row[NODE + 3 * node + 2] >>> 2 + 5 * by & 7;
    }

    /** Returns which of that node's replicas sent the acknowledgement. */
    int acknowledgedReplica(int node, int by) {
        return row[NODE + 3 * node + 2] >>> 5 + 5 * by & 3;
    }

    void setAcknowledged(int node, int by, int entries, int copy) {
        int at = NODE + 3 * node + 2;
        row[at] = row[at] & ~(31 << 2 + 5 * by) | (entries | copy << 3) << 2 + 5 * by;
    }

    /** Applies symmetry reduction. Nodes a and b are interchangeable, so only one of two mirrored states is kept. */
    void canonicalize() {
        int[] other = row.clone();
        System.arraycopy(row, NODE, other, NODE + 3, 3);
        System.arraycopy(row, NODE + 3, other, NODE, 3);
        for (int node = 0; node < NODES; node++) {
            int at = NODE + 3 * node + 2;
            int leading = other[at];
            other[at] = leading & ~(0x3ff << 2) | (leading >>> 2 & 31) << 7 | (leading >>> 7 & 31) << 2;
        }
        if (java.util.Arrays.compare(other, row) < 0) {
            System.arraycopy(other, 0, row, 0, row.length);
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("ring:");
        for (int i = 0; i < ringLength(); i++) {
            text.append(' ').append(ringEntry(i));
        }
        for (int node = 0; node < NODES; node++) {
            text.append("; ")
                    .append(TwoLogsGroup.NAMES.charAt(node))
                    .append(leads(node) == 0 ? "" : " leads " + leads(node));
            if (get(node, Field.REPLICA) != 0) {
                text.append(" copy ").append(get(node, Field.REPLICA)).append(" [");
                for (int i = 0; i < length(log(node)); i++) {
                    text.append(i == 0 ? "" : " ")
                            .append(epoch(log(node), i))
                            .append(entry(log(node), i))
                            .append(i < get(node, Field.COMMIT) ? "+" : "");
                }
                text.append(']');
            }
        }
        return text.toString();
    }
}
