package org.gavel.node.verification.simulation.events;

import java.util.List;
import java.util.SplittableRandom;
import org.gavel.node.client.event.Protection;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.InvariantNames;

/**
 * Checks throughout a run that the event works whenever a majority of its voters has been able to talk for ten seconds:
 * bids and a payment succeed, and none of these computers calls another one off or itself cut off.
 */
final class MajorityCheck {
    private static final long TALKING_MS = 10_000;

    /** A leader outside the majority may fail just as a trial begins. */
    private static final long TRIAL_MS = 10_000;

    private static final long TRIAL_PAUSE_MS = 5_000;
    private static final long LOOK_MS = 200;

    private final Venue venue;
    private final World world;
    private final Sales sales;
    private final SplittableRandom random;
    private long nextTrialMs;

    MajorityCheck(Venue venue, Sales sales, SplittableRandom random) {
        this.venue = venue;
        this.sales = sales;
        this.random = random;
        world = venue.world();
    }

    /** Checks now, and from now on. */
    void look() {
        world.in(LOOK_MS, this::look);
        sales.forgetLostSales();
        venue.computers(one -> !one.isWorking() || one.node().inside().isSuspended())
                .forEach(SimulatedComputer::onSilent);
        venue.electorate().update();
        venue.computers(SimulatedComputer::isWorking)
                .forEach(computer -> computer.overview().ifPresent(this::check));
        List<SimulatedComputer> majority = majoritySince(world.nowMs());
        if (world.nowMs() >= nextTrialMs && !majority.isEmpty()) {
            beginTrial(majority.get(random.nextInt(majority.size())));
        }
    }

    /** Returns the voters that had been talking for long enough at that time and still are, if they are a majority. */
    private List<SimulatedComputer> majoritySince(long atMs) {
        List<SimulatedComputer> talking =
                venue.computers(one -> one.isWorking() && one.silentAtMs() <= atMs - venue.stretched(TALKING_MS));
        return venue.electorate().wasMajority(talking, atMs)
                ? talking.stream().filter(venue.electorate()::votes).toList()
                : List.of();
    }

    private void check(SimulatedComputer.Report report) {
        List<SimulatedComputer> majority = majoritySince(report.askedAtMs());
        if (majority.contains(report.computer())
                && (report.protection().kind() == Protection.Kind.CUT_OFF
                        || !majority.stream().allMatch(report::showsConnected))) {
            throw venue.violation(InvariantNames.MAJORITY_WORKS, majority + " can talk, but " + report);
        }
    }

    private void beginTrial(SimulatedComputer desk) {
        long beganMs = world.nowMs();
        long limitMs = venue.stretched(TRIAL_MS);
        nextTrialMs = beganMs + TRIAL_PAUSE_MS;
        List<String> waiting = sales.beginBidsAndPayment(desk, limitMs);
        world.in(limitMs, () -> {
            List<SimulatedComputer> majority = majoritySince(beganMs);
            if (majority.contains(desk) && !waiting.isEmpty()) {
                throw venue.violation(
                        InvariantNames.MAJORITY_WORKS,
                        majority + " can talk, but " + desk + " has waited " + limitMs + " ms for " + waiting);
            } else if (majority.contains(desk)) {
                venue.count(
                        majority.containsAll(venue.computers(venue.electorate()::votes))
                                ? "trials with all voters"
                                : "trials with a voter missing");
            }
        });
    }
}
