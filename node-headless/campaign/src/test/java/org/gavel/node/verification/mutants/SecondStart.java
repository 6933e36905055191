package org.gavel.node.verification.mutants;

import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;

/** Starts a frozen member a second time. The earlier incarnation must exit when it wakes (protocol.md section 1). */
final class SecondStart {
    private static final int NODES = 4;
    private static final long SETTLE_MS = 20_000;

    private SecondStart() {}

    /** Returns null if only the second process remains, or else a failure in the form of {@link Trial#run}. */
    static String[] run(long seed) {
        World world = new World(seed).startNodes(NODES);
        world.run(SETTLE_MS);
        SimulatedNode member = world.livingNodes().get(Math.floorMod(seed, NODES));
        member.pause(SETTLE_MS);
        SimulatedNode second = world.startNode(member.uid(), "another machine");
        world.run(3 * SETTLE_MS);
        return second.isAlive() && !member.isAlive()
                ? null
                : new String[] {
                    "replaced-process-exits", Long.toString(world.nowMs()), String.join("\n", world.states())
                };
    }
}
