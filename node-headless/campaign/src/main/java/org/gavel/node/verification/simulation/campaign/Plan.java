package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * What a seed makes of a run: how machines are shared, and which faults come when.
 *
 * @param nodes    machines at first
 * @param machines how nodes share machines, whose processes know each other's end for certain
 * @param founding whether faults of the network begin at once, and fall into the founding
 * @param joining  machines that faults may add to the first ones; further ones are spared
 * @param founders members that a ring must have had before it sells: above half of all machines, as protocol.md section 4 asks of the operator, or two rings of one
 *                 run may both sell, and stay apart
 * @param nodesPerMachine if positive, it overrides {@code machines}
 */
record Plan(int nodes, Machines machines, boolean founding, int joining, int founders, List<PlannedFault> faults, int nodesPerMachine) {
    private static final long STREAM = 0x51AB_1E5E_ED00_0001L;
    private static final long FIRST_AT_MS = 8_000;
    /** By then users have entered something that could be lost. */
    private static final long DISASTERS_FROM_MS = 15_000;
    private static final long GAP_MIN_MS = 2_500;
    private static final long GAP_MAX_MS = 16_000;

    /** Where nodes run. */
    enum Machines { OWN, PAIRS, ONE }

    static Plan of(RunSpec spec) {
        SplittableRandom dice = new SplittableRandom(spec.seed() ^ STREAM);
        Machines machines = Machines.values()[dice.nextInt(spec.mode() == Mode.LIVENESS ? 2 : 3)]; // One machine has no minority.
        // With a set number of nodes per machine, even seeds lose nothing but machines, and odd ones do so among other faults.
        boolean onlyMachines = spec.nodesPerMachine() > 0 && spec.seed() % 2 == 0 && !spec.disasters();
        boolean founding = dice.nextInt(3) == 0 && !onlyMachines;
        long gapMs = GAP_MIN_MS + dice.nextLong(GAP_MAX_MS - GAP_MIN_MS);
        List<PlannedFault> faults = new ArrayList<>();
        long atMs = founding ? 0 : FIRST_AT_MS;
        int joining = 0;
        for (int number = 1; ; number++) {
            atMs += number == 1 ? dice.nextLong(1_000) : 1 + dice.nextLong(2 * gapMs);
            FaultKind kind = FaultKind.drawn(dice);
            if (onlyMachines || spec.nodesPerMachine() > 0 && dice.nextInt(3) == 0) {
                kind = FaultKind.MACHINE_LOSS;
            }
            if (spec.disasters() && atMs >= DISASTERS_FROM_MS && dice.nextInt(3) == 0) {
                kind = FaultKind.DISASTER;
            }
            long seed = dice.nextLong();
            if (atMs >= spec.quietFromMs()) {
                joining = Math.min(joining, spec.nodes() / 2);
                return new Plan(spec.nodes(), machines, founding, joining, (spec.nodes() + joining) / 2 + 1, List.copyOf(faults), spec.nodesPerMachine());
            }
            joining += kind.addsMachine() ? 1 : 0; // also of those left out, so that a smaller run begins like the whole one
            if (spec.faults() == null || spec.faults().contains(number)) {
                faults.add(new PlannedFault(number, atMs, kind, seed));
            }
        }
    }

    /** Nodes of several machines keep their logs on disks; those of one do in every other run, else their memory ends with them, and the others see that. */
    boolean isLasting(long seed) {
        return nodesPerMachine > 0 || machines != Machines.ONE || seed % 2 == 0;
    }

    /** Those at first, and all that may come. */
    int machinesMax() {
        return nodes + joining;
    }

    /** Returns true if there are faults, and all are losses of a machine. */
    boolean losesOnlyMachines() {
        return !faults.isEmpty() && faults.stream().allMatch(fault -> fault.kind() == FaultKind.MACHINE_LOSS);
    }

    String machineOf(int node) {
        if (nodesPerMachine > 0) {
            return "machine-of-nodes-" + node / nodesPerMachine;
        }
        return switch (machines) {
            case OWN -> "machine-of-node-" + node;
            case PAIRS -> "machine-of-nodes-" + node / 2;
            case ONE -> "the-machine";
        };
    }
}
