package org.gavel.node.verification.simulation.events;

import java.util.List;
import java.util.SplittableRandom;
import org.gavel.node.client.event.Protection;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.node.verification.simulation.events.SimulatedComputer.Report;

/**
 * Ends a run. The organiser resumes the event wherever that is possible, and removes the other computers. The event
 * must then take bids, list exactly the computers that run it, with one node and one vote each, and be as protected as
 * their number allows.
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
        venue.computers(one -> one.fault().isPresent()).forEach(SimulatedComputer::lose);
        venue.computers(SimulatedComputer::canResume).forEach(SimulatedComputer::switchOn);
        venue.disturb(0);
        long endMs = venue.world().nowMs() + SETTLED_MS;
        while (!venue.await(this::isSettled, LOOK_MS)) {

            if (venue.world().nowMs() > endMs) {
                throw violation("the event has not settled in " + SETTLED_MS + " ms");
            }
            venue.pick(SimulatedComputer::isStaying, random)
                    .flatMap(SimulatedComputer::report)
                    .ifPresent(this::removeLostComputer);
        }
        SimulatedComputer desk = venue.pick(SimulatedComputer::isOn, random).orElseThrow();
        List<String> silent = sales.bidFrom(desk);
        if (!silent.isEmpty()) {
            throw violation(desk + " could not bid in " + silent + " at the end");
        }
    }

    private void removeLostComputer(Report report) {
        report.health().computers().stream()
                .filter(row -> !row.connected() && !venue.behind(row.computer()).isOn())
                .findFirst()
                .ifPresent(row -> organiser.remove(report.computer(), row.computer()));
    }

    private boolean isSettled() {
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
