package org.gavel.node.verification.simulation.events;

import java.util.List;
import java.util.SplittableRandom;
import org.gavel.node.client.event.Protection;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.node.verification.simulation.check.Violation;

/**
 * Ends a run. The organiser does only what the Overviews advise, so a dead end fails the run. The event must then take
 * bids, list exactly the computers that run it, with one node and one vote each, and be as protected as their number
 * allows. Last, each computer shows what only it has.
 */
final class Settlement {
    /** A computer may sleep for two minutes, and several computers may have to leave in turn. */
    private static final long SETTLED_MS = 240_000;

    private static final long LOOK_MS = 2_000;

    private final Venue venue;
    private final Organiser organiser;
    private final Sales sales;

    Settlement(Venue venue, Organiser organiser, Sales sales) {
        this.venue = venue;
        this.organiser = organiser;
        this.sales = sales;
    }

    void require(SplittableRandom random) {
        organiser.interruptWith(() -> false);
        boolean isReachable = discardFaultyComputers();
        // No Overview names a computer that was removed or has not joined yet, so its user resumes it unasked.
        venue.computers(one -> one.canResume() && !one.runsOtherVersion()).forEach(SimulatedComputer::switchOn);
        venue.disturb(0);
        settle(random);
        venue.computers(SimulatedComputer::canResume).forEach(SimulatedComputer::switchOn);
        settle(random);
        for (SimulatedComputer computer : venue.computers(one -> one.isOn() || one.hasOldCopy())) {
            if (!organiser.readDifference(computer)) {
                throw violation(computer + " could not compare its copy with the event");
            }
        }
        venue.losses().judge();
        if (venue.invariants().judgeHistories(node -> true) > 0) {
            venue.count("events whose histories were compared");
        }
        venue.pick(SimulatedComputer::hasOldCopy, random)
                .filter(desk -> isReachable)
                .ifPresent(desk -> {
                    organiser.rejoin(desk, random);
                    settle(random);
                });
        SimulatedComputer desk = venue.pick(SimulatedComputer::isOn, random).orElseThrow();
        List<String> silent = sales.bidFrom(desk);
        if (!silent.isEmpty()) {
            throw violation(desk + " could not bid in " + silent + " at the end");
        }
    }

    /** Returns false if a faulty computer must continue alone, because a rollback has made all the sound ones leave. */
    private boolean discardFaultyComputers() {
        List<SimulatedComputer> remaining = venue.computers(one -> one.isOn() || one.canResume());
        boolean hasSoundOne = remaining.stream().anyMatch(one -> one.fault().isEmpty());
        venue.computers(one -> one.fault().isPresent() && (hasSoundOne || one != remaining.get(0)))
                .forEach(SimulatedComputer::lose);
        return hasSoundOne;
    }

    private void settle(SplittableRandom random) {
        if (isSettled()) {
            return;
        }
        venue.disturb(0);
        long endMs = venue.world().nowMs() + SETTLED_MS;
        while (!venue.await(this::isSettled, LOOK_MS)) {
            if (venue.world().nowMs() > endMs) {
                throw violation("the event has not settled in " + SETTLED_MS + " ms");
            }
            venue.pick(SimulatedComputer::isWorking, random)
                    .or(() -> venue.pick(SimulatedComputer::isAwake, random))
                    .flatMap(SimulatedComputer::overview)
                    .filter(report -> report.askedAtMs() > venue.disturbedAtMs())
                    .ifPresent(organiser::followAdvice);
        }
    }

    private boolean isSettled() {
        venue.electorate().update();
        List<SimulatedComputer> on = venue.computers(SimulatedComputer::isOn);
        Protection.Kind expected = on.size() >= Protection.COMPUTERS_MIN
                ? Protection.Kind.PROTECTED
                : on.size() == 1 ? Protection.Kind.ONLY_HERE : Protection.Kind.TWO_COMPUTERS;
        return on.stream()
                                .flatMap(one -> one.nodes().stream())
                                .filter(SimulatedNode::isAlive)
                                .count()
                        == on.size()
                && on.stream()
                        .allMatch(one -> one.isRemoved() || venue.electorate().votes(one))
                && on.stream().allMatch(one -> one.cable().isSteady())
                && on.stream().allMatch(computer -> computer.report()
                        .filter(report -> report.askedAtMs() > venue.disturbedAtMs())
                        .filter(report -> report.protection().kind() == expected)
                        .filter(report -> report.health().computers().size() == on.size())
                        .filter(report -> on.stream().allMatch(report::showsConnected))
                        .isPresent());
    }

    private Violation violation(String sentence) {
        return venue.violation(InvariantNames.EVENT_SETTLES, sentence);
    }
}
