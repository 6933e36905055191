package org.gavel.node.verification.modelcheck;

import static org.gavel.node.verification.modelcheck.TwoLogsGroup.COUNTED;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.NAMES;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.advance;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.append;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.bestLog;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.configuration;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.counted;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.failover;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.isMajority;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.lastChange;
import static org.gavel.node.verification.modelcheck.TwoLogsGroup.serves;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.gavel.node.verification.modelcheck.TwoLogs.Entry;
import org.gavel.node.verification.modelcheck.TwoLogs.Fact;
import org.gavel.node.verification.modelcheck.TwoLogs.Field;
import org.gavel.node.verification.modelcheck.TwoLogs.RingEntry;

/**
 * Models how the ring's log and an auction's log interact (docs/internals/model-checking.md). It is an abstract model
 * and does not run the production classes.
 *
 * <p>The auction runs on nodes a, b and c, with d as a spare. The model includes power cuts, a disk that loses its
 * replicas, and a configuration change and its reversal. Each rule between the logs can be turned off.
 * {@link TwoLogsGroup} has the rules within the auction's group.
 */
final class TwoLogsWorld implements World {
    /** The rules that the production code follows between the two logs. */
    enum Rule {
        /**
         * Nodes start an election when they read the permission in the ring's log, not when a manager tells them to.
         */
        ELECT_IS_READ,
        /** An assignment can lapse only before that permission is in the log. */
        LAPSE_COMES_FIRST,
        /** An initial replica that was deleted or lost is never created again, whoever requests it. */
        MADE_ONCE,
        /**
         * The auctioneer sends 'over' to a former acceptor only once a majority of the new ones knows the change is
         * committed.
         */
        OVER_ONCE_KNOWN,
        /** An 'over' message applies only to the replica that it names. */
        OVER_NAMES_THE_COPY,
        /** A node that the ring no longer lists keeps its replica while its own log counts it as an acceptor. */
        COUNTED_STAYS
    }

    private enum Move {
        RING_APPEND,
        TELL_TO_ELECT,
        READ,
        MAKE,
        JOIN,
        FAILOVER,
        APPEND,
        SEQUENCE,
        SEND_OVER,
        RECEIVE_OVER,
        LEAVE,
        RESTART,
        LOSE_LOG,
        LOSE_ALL
    }

    private static final int C = 2;
    private static final int D = 3;

    /**
     * @param begun whether the first auctioneer is serving and the members may change; otherwise the item is only
     *     claimed
     * @param epochs the most elections of an auctioneer, including the first
     * @param disksLost the most replicas that disks may lose
     */
    record Bounds(boolean begun, int epochs, int restarts, int disksLost) {}

    private final Set<Rule> rules;
    private final Bounds bounds;

    TwoLogsWorld(Set<Rule> without, Bounds bounds) {
        this.bounds = bounds;
        rules = EnumSet.allOf(Rule.class);
        rules.removeAll(without);
    }

    @Override
    public List<int[]> initials() {
        TwoLogs state = new TwoLogs(new int[TwoLogs.WIDTH]);
        state.appendToRing(RingEntry.CLAIM);
        if (bounds.begun()) {
            state.appendToRing(RingEntry.ELECT);
            for (int node = 0; node < TwoLogs.NODES; node++) {
                state.set(node, Field.READ, state.ringLength());
                state.set(node, Field.REPLICA, COUNTED[0][node]);
            }
            state.set(C, Field.CONFIRMED, 1);
            failover(state, 0, 0b110);
            append(state, 0, 1);
            append(state, 0, C);
        }
        return List.of(state.row);
    }

    // ---------------------------------------------------------------- moves

    private static int move(Move move, int node, int argument) {
        return move.ordinal() << 8 | node << 6 | argument;
    }

    @Override
    public void moves(int[] row, IntList out) {
        TwoLogs s = new TwoLogs(row);
        if (s.ringHas(RingEntry.SETTLE)) {
            return; // The ring has the checked result, so the replicas are no longer needed.
        }
        for (RingEntry ringEntry : RingEntry.values()) {
            if (mayAppendToRing(s, ringEntry)) {
                out.add(move(Move.RING_APPEND, 0, ringEntry.ordinal()));
            }
        }
        if (!rules.contains(Rule.ELECT_IS_READ) && s.get(Fact.TOLD_TO_ELECT) == 0) {
            out.add(move(Move.TELL_TO_ELECT, 0, 0));
        }
        for (int node = 0; node < TwoLogs.NODES; node++) {
            replicaMoves(s, node, out);
            faults(s, node, out);
            if (s.get(node, Field.REPLICA) != 0) {
                elections(s, node, out);
            }
        }
    }

    private boolean mayAppendToRing(TwoLogs s, RingEntry ringEntry) {
        if (s.ringHas(ringEntry) || s.ringHas(RingEntry.LAPSE)) {
            return false;
        }
        return switch (ringEntry) {
            case NONE, CLAIM, FREED -> false;
            case ELECT -> s.haveAccepted() == 3;
            case LAPSE -> !s.ringHas(RingEntry.ELECT) || !rules.contains(Rule.LAPSE_COMES_FIRST);
            case D_FOR_C -> bounds.begun();
            case C_FOR_D -> s.ringHas(RingEntry.D_FOR_C);
            case SETTLE -> !bounds.begun() && s.anyKnowsCommitted(Entry.END, Entry.END);
        };
    }

    private void replicaMoves(TwoLogs s, int node, IntList out) {
        if (s.get(node, Field.READ) < s.ringLength()) {
            out.add(move(Move.READ, node, 0));
        }
        boolean mayMake = (s.get(node, Field.LEFT) & 1) == 0 || !rules.contains(Rule.MADE_ONCE);
        if (s.get(node, Field.REPLICA) == 0
                && node != D
                && s.get(node, Field.STATE_LOST) == 0
                && mayMake
                && !s.ringHas(RingEntry.LAPSE)) {
            out.add(move(Move.MAKE, node, 0)); // An isolated manager may send a stale assignment.
        }
        boolean joins = node == D && s.ringHas(RingEntry.D_FOR_C) && s.get(D, Field.LEFT) == 0
                || node == C && s.ringHas(RingEntry.C_FOR_D) && (s.get(C, Field.LEFT) & 2) == 0;
        if (s.get(node, Field.REPLICA) == 0 && joins) {
            out.add(move(Move.JOIN, node, 0));
        }
        if (node == C && s.get(Fact.OVER_TO_C) == 1 && believesOver(s)) {
            out.add(move(Move.RECEIVE_OVER, C, 0));
        }
        if (node == C && leavesByTheRing(s)) {
            out.add(move(Move.LEAVE, C, 0));
        }
    }

    /**
     * Adds the fault moves. A node that is down just takes no steps. A restart loses only its read position in the
     * ring's log, which matters only for c.
     */
    private void faults(TwoLogs s, int node, IntList out) {
        if (node == C && s.get(Fact.RESTARTS) < bounds.restarts()) {
            out.add(move(Move.RESTART, C, 0));
        }
        if (s.get(Fact.DISKS_LOST) < bounds.disksLost() && s.get(node, Field.REPLICA) != 0) {
            out.add(move(Move.LOSE_LOG, node, 0));
            out.add(move(Move.LOSE_ALL, node, 0));
        }
    }

    private void elections(TwoLogs s, int node, IntList out) {
        if (s.get(Fact.EPOCHS) < bounds.epochs() && mayBeCandidate(s, node)) {
            for (int others = 0; others < 1 << TwoLogs.NODES; others++) {
                if ((others & 1 << node) == 0
                        && s.allHaveReplicas(others)
                        && bestLog(s, node, others) >= 0
                        && areAllNeeded(s, node, others)) {
                    out.add(move(Move.FAILOVER, node, others));
                }
            }
        }
        if (s.leads(node) == 0) {
            return;
        }
        for (int other = 0; other < TwoLogs.NODES; other++) {
            if (other != node && s.get(other, Field.REPLICA) != 0 && needsAppend(s, node, other)) {
                out.add(move(Move.APPEND, node, other));
            }
        }
        for (Entry entry : Entry.values()) {
            if (maySequence(s, node, entry)) {
                out.add(move(Move.SEQUENCE, node, entry.ordinal()));
            }
        }
        if (s.get(Fact.OVER_TO_C) == 0 && s.ringHas(RingEntry.D_FOR_C) && isDoneWithoutC(s, node)) {
            out.add(move(Move.SEND_OVER, node, 0));
        }
    }

    /**
     * Returns whether every promise affects the outcome. Any other node can just as well learn of the leader from its
     * first append.
     */
    private static boolean areAllNeeded(TwoLogs s, int candidate, int others) {
        int best = bestLog(s, candidate, others);
        for (int node = 0; node < TwoLogs.NODES; node++) {
            if ((others & 1 << node) != 0 && bestLog(s, candidate, others & ~(1 << node)) == best) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a node may be a candidate: it needs permission to open the auction, or a non-empty log. */
    private boolean mayBeCandidate(TwoLogs s, int node) {
        return s.log(node) != 0
                || s.ringHas(RingEntry.ELECT, s.get(node, Field.READ))
                || s.get(Fact.TOLD_TO_ELECT) == 1;
    }

    private static boolean needsAppend(TwoLogs s, int leader, int other) {
        return s.get(other, Field.PROMISED) > s.leads(leader)
                || s.log(other) != s.log(leader)
                || s.get(other, Field.COMMIT) < s.get(leader, Field.COMMIT)
                || s.acknowledged(leader, other) < TwoLogs.length(s.log(leader))
                || s.acknowledgedReplica(leader, other) != s.get(other, Field.REPLICA);
    }

    private boolean maySequence(TwoLogs s, int node, Entry entry) {
        int log = s.log(node);
        int length = TwoLogs.length(log);
        boolean changing = lastChange(log, length) >= s.get(node, Field.COMMIT);
        boolean out = entry == Entry.NONE
                || entry == Entry.NO_OP
                || TwoLogs.find(log, entry) >= 0
                || TwoLogs.find(log, Entry.END) >= 0;
        if (!serves(s, node) || changing || length >= TwoLogs.LOG_MAX || out) {
            return false;
        }
        return switch (entry) {
            case END -> !bounds.begun(); // A leader without the bid is already a violation.
            case REPLACE -> node != C && s.acknowledged(node, D) == length && s.acknowledgedReplica(node, D) == 1;
            case BACK ->
                node != D
                        && TwoLogs.find(log, Entry.REPLACE) >= 0
                        && s.acknowledged(node, C) == length
                        && s.acknowledgedReplica(node, C) == 2;
            default -> true;
        };
    }

    // ---------------------------------------------------------------- deleting a replica

    private boolean isDoneWithoutC(TwoLogs s, int leader) {
        int change = TwoLogs.find(s.log(leader), Entry.REPLACE);
        if (!serves(s, leader)
                || change < 0
                || TwoLogs.find(s.log(leader), Entry.BACK) >= 0
                || s.get(leader, Field.COMMIT) <= change) {
            return false;
        }
        int know = 0;
        for (int node = 0; node < TwoLogs.NODES; node++) {
            know |= s.get(node, Field.COMMIT) > change && s.get(node, Field.REPLICA) == COUNTED[1][node]
                    ? 1 << node
                    : 0;
        }
        return isMajority(1, know) || !rules.contains(Rule.OVER_ONCE_KNOWN);
    }

    /**
     * Returns whether c obeys 'over': the ring's log no longer lists it, and its own log has no later configuration.
     */
    private boolean believesOver(TwoLogs s) {
        int copy = s.get(C, Field.REPLICA);
        boolean itsOwn = copy == 1 || copy == 2 && !rules.contains(Rule.OVER_NAMES_THE_COPY);
        int known = configuration(s.log(C), s.get(C, Field.COMMIT));
        return itsOwn && !isNamed(s) && (known == 0 || known == 1);
    }

    private static boolean isNamed(TwoLogs s) {
        int read = s.get(C, Field.READ);
        return !s.ringHas(RingEntry.D_FOR_C, read) || s.ringHas(RingEntry.C_FOR_D, read);
    }

    /**
     * Returns whether c deletes its replica unasked. It does so only if the replica is empty, because any other may be
     * needed.
     */
    private boolean leavesByTheRing(TwoLogs s) {
        int copy = s.get(C, Field.REPLICA);
        if (copy == 0 || isNamed(s) || s.get(C, Field.CONFIRMED) == 0 || s.leads(C) != 0) {
            return false;
        }
        boolean counted = false;
        for (int at = s.get(C, Field.COMMIT); at <= TwoLogs.length(s.log(C)); at++) {
            counted |= COUNTED[configuration(s.log(C), at)][C] == copy;
        }
        return !rules.contains(Rule.COUNTED_STAYS) || s.log(C) == 0 && !counted;
    }

    // ---------------------------------------------------------------- effects of moves

    @Override
    public int[] after(int[] row, int move) {
        TwoLogs s = new TwoLogs(row).copy();
        int node = move >>> 6 & 3;
        int argument = move & 63;
        switch (Move.values()[move >>> 8]) {
            case RING_APPEND -> appendToRing(s, RingEntry.values()[argument]);
            case TELL_TO_ELECT -> s.set(Fact.TOLD_TO_ELECT, 1);
            case READ -> read(s, node);
            case MAKE -> s.set(node, Field.REPLICA, 1);
            case JOIN -> s.set(node, Field.REPLICA, node == D ? 1 : 2);
            case FAILOVER -> failover(s, node, argument);
            case APPEND -> append(s, node, argument);
            case SEQUENCE -> {
                s.setLog(node, TwoLogs.with(s.log(node), Entry.values()[argument], s.leads(node)));
                advance(s, node);
            }
            case SEND_OVER -> s.set(Fact.OVER_TO_C, 1);
            case RECEIVE_OVER, LEAVE -> s.deleteReplica(node);
            case RESTART -> {
                s.set(Fact.RESTARTS, s.get(Fact.RESTARTS) + 1);
                restart(s, node);
            }
            case LOSE_LOG, LOSE_ALL -> {
                s.set(Fact.DISKS_LOST, s.get(Fact.DISKS_LOST) + 1);
                s.deleteReplica(node);
                restart(s, node);
                s.set(
                        node,
                        Field.STATE_LOST,
                        Move.values()[move >>> 8] == Move.LOSE_ALL ? 1 : s.get(node, Field.STATE_LOST));
            }
        }
        for (int reader = 0; reader < TwoLogs.NODES; reader++) {
            while (s.get(reader, Field.READ) < s.ringLength()
                    && !concerns(s.ringEntry(s.get(reader, Field.READ)), reader)) {
                s.set(reader, Field.READ, s.get(reader, Field.READ) + 1);
            }
        }
        TwoLogsRules.checkInvariants(s);
        s.canonicalize();
        return s.row;
    }

    /** Returns whether the time at which a node reads this entry matters. If not, the node reads it at once. */
    private static boolean concerns(RingEntry ringEntry, int node) {
        return ringEntry == RingEntry.ELECT && node != D
                || ringEntry == RingEntry.LAPSE
                || (ringEntry == RingEntry.D_FOR_C || ringEntry == RingEntry.C_FOR_D) && node == C;
    }

    /** Restarts a node. Its read position is saved with a delay, so the new process may start from any earlier one. */
    private static void restart(TwoLogs s, int node) {
        s.set(node, Field.READ, 0);
        s.set(node, Field.CONFIRMED, 0);
        s.lead(node, 0);
    }

    private static void appendToRing(TwoLogs s, RingEntry ringEntry) {
        if (ringEntry == RingEntry.SETTLE) {
            TwoLogsRules.checkResult(s);
        }
        s.appendToRing(ringEntry);
    }

    private static void read(TwoLogs s, int node) {
        RingEntry ringEntry = s.ringEntry(s.get(node, Field.READ));
        s.set(node, Field.READ, s.get(node, Field.READ) + 1);
        if (ringEntry == RingEntry.LAPSE) {
            s.deleteReplica(node);
        }
        if (node == C && s.get(C, Field.REPLICA) != 0 && isNamed(s)) {
            s.set(C, Field.CONFIRMED, 1);
        }
    }

    @Override
    public End end(int[] row) {
        return End.REACHED;
    }

    @Override
    public boolean everyPathEnds() {
        return false;
    }

    // ---------------------------------------------------------------- descriptions

    @Override
    public String describe(int[] row, int move) {
        int argument = move & 63;
        char name = NAMES.charAt(move >>> 6 & 3);
        TwoLogs s = new TwoLogs(row);
        return switch (Move.values()[move >>> 8]) {
            case RING_APPEND -> "the ring's log says " + RingEntry.values()[argument];
            case TELL_TO_ELECT -> "a manager tells the nodes to elect";
            case READ -> name + " reads " + s.ringEntry(s.get(move >>> 6 & 3, Field.READ));
            case MAKE -> name + " creates its initial replica";
            case JOIN -> name + " joins with an empty replica";
            case FAILOVER -> name + " becomes leader with the promises of " + names(argument | 1 << (move >>> 6 & 3));
            case APPEND -> name + " appends to " + NAMES.charAt(argument);
            case SEQUENCE -> name + " appends " + Entry.values()[argument];
            case SEND_OVER -> name + " sends 'over' to c";
            case RECEIVE_OVER -> "c receives 'over' and deletes its replica";
            case LEAVE -> "c reads that it has left the auction and deletes its replica";
            case RESTART -> name + " restarts";
            case LOSE_LOG -> name + " restarts, and its disk has lost the replica";
            case LOSE_ALL -> name + " restarts, and its disk has lost everything";
        };
    }

    private static String names(int nodes) {
        StringBuilder names = new StringBuilder();
        for (int node = 0; node < TwoLogs.NODES; node++) {
            names.append((nodes & 1 << node) != 0 ? NAMES.charAt(node) : "");
        }
        return names.toString();
    }

    @Override
    public String describe(int[] row) {
        return new TwoLogs(row).toString();
    }

    @Override
    public String figures() {
        return "rules " + rules.size() + " of " + Rule.values().length;
    }
}
