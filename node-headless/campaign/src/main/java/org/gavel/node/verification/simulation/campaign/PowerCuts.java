package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.campaign.Restarts.Comeback;
import org.gavel.node.verification.simulation.check.ResumeCheck;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;

/**
 * Cuts the power of all machines at once, of some, of one after another, or in the middle of a decision.
 *
 * <p>Each machine restarts with its disk after its own delay. Some restart only when the faults have ended, and a few
 * never do. This applies only to durable nodes, because the others make no guarantee about power cuts.
 */
final class PowerCuts {
    private static final long ARMED_MS = 20_000;
    private static final long OFF_MS_MAX = 12_000;
    private static final long SPREAD_MS_MAX = 8_000;
    private static final long GAP_MS_MAX = 5_000;
    private static final long SLOW_DISK_MS_MAX = 60;
    private static final Set<TraceKind> DECISIONS = Set.of(
            TraceKind.CANDIDATE,
            TraceKind.PROMISED,
            TraceKind.SERVING,
            TraceKind.LEARNER,
            TraceKind.ASSIGNED,
            TraceKind.FOLLOWS,
            TraceKind.NOMINATED);

    /** A power cut that waits for the next decision and then happens once. */
    private record Armed(long untilMs, SplittableRandom random) {}

    private final World world;
    private final Restarts restarts;
    private final Killer killer;
    private final Tolerance tolerance;
    private final ResumeCheck resumeCheck;
    private final Coverage coverage;
    private final long quietFromMs;
    private Armed armed;

    PowerCuts(World world, RunSpec spec, Restarts restarts, Killer killer, ResumeCheck resumeCheck, Coverage coverage) {
        this.world = world;
        this.restarts = restarts;
        this.killer = killer;
        this.tolerance = killer.tolerance();
        this.resumeCheck = resumeCheck;
        this.coverage = coverage;
        this.quietFromMs = spec.quietFromMs();
        world.traces(this::onTrace);
    }

    boolean inject(FaultKind kind, SplittableRandom random) {
        if (!world.settings().lasting()) {
            return false;
        }
        if (random.nextInt(3) == 0) { // Slow disks leave many writes in flight.
            world.livingNodes().forEach(n -> n.host().storeDelay(1 + random.nextLong(SLOW_DISK_MS_MAX)));
        }
        switch (kind) {
            case POWER_CUT_OF_ALL -> {
                resumeCheck.allGoOff();
                cut(1, 0, random);
            }
            case POWER_CUT_OF_SOME -> cut(0.3 + random.nextDouble(0.6), 0, random);
            case POWER_CUT_ROLLING -> cut(1, 1 + random.nextLong(GAP_MS_MAX), random);
            default -> armed = new Armed(world.nowMs() + ARMED_MS, random);
        }
        return true;
    }

    /** @param gapMs the delay between one machine and the next, in random order */
    private void cut(double share, long gapMs, SplittableRandom random) {
        long offMs = 20 + random.nextLong(OFF_MS_MAX);
        List<SimulatedNode> left = new ArrayList<>(world.livingNodes());
        long atMs = 0;
        while (!left.isEmpty()) {
            SimulatedNode victim = left.remove(random.nextInt(left.size()));
            SplittableRandom own = random.split();
            if (own.nextDouble() < share) {
                world.in(atMs, () -> powerOff(victim, offMs + own.nextLong(SPREAD_MS_MAX), own));
                atMs += gapMs;
            }
        }
    }

    private void powerOff(SimulatedNode victim, long offMs, SplittableRandom random) {
        if (!victim.isAlive() || world.nowMs() >= quietFromMs) {
            return;
        }
        boolean tolerated = killer.isTolerated(victim);
        if (!victim.self().process().isLasting() && !tolerated) {
            coverage.count("spared: beyond what is tolerated");
            return;
        }
        boolean returns = random.nextInt(12) > 0 || !tolerated || tolerance.isOnItsWayIn(victim);
        long afterMs = random.nextInt(8) == 0 ? quietFromMs : offMs;
        restarts.plan(victim, new Comeback(afterMs, random.nextBoolean(), Restarts.Disk.WHOLE, returns), random);
        coverage.count("met power cut");
        victim.powerOff();
    }

    private void onTrace(TraceEvent event) {
        if (armed != null && DECISIONS.contains(event.type()) && armed.random.nextInt(4) == 0) {
            Armed due = armed;
            armed = null;
            if (world.nowMs() < due.untilMs) {
                coverage.count("met power cut within a decision");
                world.in(due.random.nextLong(3), () -> cut(0.5 + due.random.nextDouble(0.5), 0, due.random));
            }
        }
    }
}
