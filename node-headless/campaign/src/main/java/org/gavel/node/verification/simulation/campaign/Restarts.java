package org.gavel.node.verification.simulation.campaign;

import java.util.List;
import java.util.SplittableRandom;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;

/** Decides when a crashed node restarts, at which address, and what is left on its disk. */
final class Restarts {
    private static final long DELAY_MS_MAX = 15_000;
    private static final long RETRY_MS = 100;

    /** The state of the disk at the restart. */
    enum Disk {
        WHOLE,
        DAMAGED,
        EMPTY
    }

    /**
     * The randomly chosen restart of a node that is about to crash.
     *
     * @param sameMachine if false, the node never returns and a new machine replaces it, so the cluster does not die
     *     out
     */
    record Comeback(long afterMs, boolean sameAddress, Disk disk, boolean sameMachine) {}

    private final World world;
    private final Coverage coverage;
    private final Tolerance tolerance;
    private final long quietFromMs;

    Restarts(World world, RunSpec spec, Tolerance tolerance, Coverage coverage) {
        this.world = world;
        this.coverage = coverage;
        this.tolerance = tolerance;
        this.quietFromMs = spec.quietFromMs();
    }

    Comeback drawn(SplittableRandom random) {
        long afterMs = 20 + (random.nextBoolean() ? random.nextLong(1_000) : random.nextLong(DELAY_MS_MAX));
        boolean sameAddress = random.nextBoolean();
        Disk disk = random.nextBoolean()
                ? Disk.EMPTY
                : world.settings().lasting() && random.nextInt(6) == 0 ? Disk.DAMAGED : Disk.WHOLE;
        return new Comeback(afterMs, sameAddress, disk, random.nextInt(8) > 0);
    }

    /**
     * Returns whether the node restarts with its replicas. Such a node may crash at any time, because the others wait
     * for it.
     */
    boolean keepsCopies(SimulatedNode victim, Comeback restart) {
        return victim.self().process().isLasting() && restart.disk() == Disk.WHOLE && restart.sameMachine();
    }

    /** Schedules the restart. Call this before the node crashes. */
    void plan(SimulatedNode victim, Comeback restart, SplittableRandom random) {
        if (!restart.sameMachine()) {
            world.in(
                    restart.afterMs(),
                    () -> world.startNode(
                            freshUid(random),
                            "machine-of-replacement-" + world.nodes().size()));
            return;
        }
        boolean awaited = keepsCopies(victim, restart);
        if (awaited) {
            tolerance.awaits(victim);
        }
        long untilQuietMs = Math.max(1, quietFromMs - world.nowMs());
        world.in(
                awaited ? Math.min(restart.afterMs(), untilQuietMs) : restart.afterMs(),
                () -> restartWhenDead(victim, restart, random));
    }

    private void restartWhenDead(SimulatedNode victim, Comeback restart, SplittableRandom random) {
        if (victim.isAlive()) { // A frozen node that was told to shut down does so only when it resumes.
            world.in(RETRY_MS, () -> restartWhenDead(victim, restart, random));
        } else if (world.nodes().contains(victim)) {
            coverage.count(restart.disk() == Disk.EMPTY ? "restart without its disk" : "restart with its disk");
            if (restart.disk() == Disk.DAMAGED) {
                damage(victim.host(), random);
            }
            world.restart(victim, restart.sameAddress(), restart.disk() != Disk.EMPTY);
        }
    }

    /** Removes one file from the store: a log that the node's metadata lists, or the metadata while logs remain. */
    private void damage(SimulatedHost crashed, SplittableRandom random) {
        List<Long> groups = List.copyOf(crashed.storedGroups());
        int file = random.nextInt(groups.size() + 1);
        if (file < groups.size()) {
            crashed.loseLog(groups.get(file));
        } else {
            crashed.loseFacts();
        }
        coverage.count(file < groups.size() ? "restart without one of its logs" : "restart without its facts");
    }

    static Uid freshUid(SplittableRandom random) {
        return new Uid(0x0080L << 48 | random.nextLong(1L << 48));
    }
}
