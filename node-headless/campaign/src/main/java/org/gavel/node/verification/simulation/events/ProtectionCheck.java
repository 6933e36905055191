package org.gavel.node.verification.simulation.events;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.EventProblem;
import org.gavel.node.client.event.Protection;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.node.verification.simulation.events.SimulatedComputer.Report;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;

/** Checks that the protection sentence is true, by trying what it promises. */
final class ProtectionCheck {
    /** A silent computer is presumed dead after three heartbeats, and the sales report that within one more. */
    static final long NOTICE_MS = 12_000;

    /**
     * A deaf node still sends, so it may be merely slow. Nodes that cannot replace it wait that much longer. To a mute
     * computer, all others seem deaf.
     */
    static final long DEAF_EXTRA_MS = 8_000;

    private final Venue venue;
    private final Sales sales;

    ProtectionCheck(Venue venue, Sales sales) {
        this.venue = venue;
        this.sales = sales;
    }

    /** Returns a current report that says "Protected", if there is one. */
    Optional<Report> promise() {
        return currentReports().stream()
                .filter(report -> report.protection().level() == Protection.Level.PROTECTED)
                .findFirst();
    }

    /** A report cannot be blamed for a failure that has only just happened, unless it already shows that failure. */
    private List<Report> currentReports() {
        return venue.computers(SimulatedComputer::isOn).stream()
                .flatMap(computer -> computer.report().stream())
                .filter(report -> isSettled(report)
                        || report.askedAtMs() > venue.disturbedAtMs()
                                && venue.computers(one ->
                                                (!one.isWorking() || one.isDamaged()) && report.showsConnected(one))
                                        .isEmpty())
                .toList();
    }

    private boolean isSettled(Report report) {
        return report.askedAtMs()
                >= venue.disturbedAtMs()
                        + venue.stretched(NOTICE_MS + (report.computer().canTalk() ? 0 : DEAF_EXTRA_MS));
    }

    /** Cuts the power of one computer at once, and requires that the event still takes bids and changes. */
    void challenge(Report promise, SplittableRandom random) {
        List<SimulatedComputer> working = venue.computers(SimulatedComputer::canTalk);
        SimulatedComputer victim = random.nextBoolean()
                ? working.get(random.nextInt(working.size()))
                : Collections.max(
                        working, Comparator.comparing(one -> one.node().inside().isActive()));
        victim.cutPower();
        venue.disturb(0);
        venue.count("computers cut off while protected");
        String claim = promise + ", but after the loss of " + victim;
        SimulatedComputer witness = venue.pick(one -> one.canTalk() && promise.showsConnected(one), random)
                .orElseThrow(() -> violation(claim + " none of these is left"));
        // A computer cannot tell that it is behind a firewall itself.
        if (promise.computer().fault().isEmpty()
                && venue.computers(SimulatedComputer::isWorking).isEmpty()) {
            throw violation(claim + " phones can reach no computer");
        }
        if (promise.showsConnected(victim) && !victim.page().isCopiedTo(promise::showsConnected)) {
            throw violation(claim + " a photo is missing");
        }
        requireBids(witness, claim);
        requireChange(witness, claim);
    }

    /** Checks the reports that have had time to notice everything. */
    void verify(SplittableRandom random) {
        List<Report> settled = currentReports().stream().filter(this::isSettled).toList();
        settled.stream().filter(report -> report.computer().isWorking()).forEach(this::requireNames);
        List<Report> bidding = settled.stream()
                .filter(report -> report.protection().level() != Protection.Level.PAUSED)
                .toList();
        if (!bidding.isEmpty()) {
            Report report = bidding.get(random.nextInt(bidding.size()));
            venue.count("bids tried on " + report.protection().kind());
            requireBids(bidder(report), report + ", but");
        }
    }

    /**
     * A simulated bidder is a new process without {@code --peer}. It searches by broadcast, and a firewall at either
     * end blocks that, so it starts where no firewall is in the way, or else beside the event's nodes.
     */
    private SimulatedComputer bidder(Report report) {
        List<SimulatedComputer> shown = venue.computers(one -> one.canTalk() && report.showsConnected(one));
        List<SimulatedComputer> staying =
                shown.stream().filter(one -> !one.isRemoved()).toList();
        // Computers that were given up carry the event if that continuation was lost.
        List<SimulatedComputer> connected = staying.isEmpty() ? shown : staying;
        SimulatedComputer own = report.computer();
        if (!own.canTalk()) {
            return own;
        }
        return connected.stream()
                .filter(SimulatedComputer::isWorking)
                .findFirst()
                .map(working -> own.isWorking() ? own : working)
                .orElse(connected.isEmpty() || connected.contains(own) ? own : connected.get(0));
    }

    /** A computer that others cannot reach must be shown as not connected, or as having a blocked page. */
    private void requireNames(Report report) {
        for (SimulatedComputer computer : venue.computers(one -> !one.isWorking() && report.showsConnected(one))) {
            boolean isNamed = computer.canTalk()
                    && report.health().problems().stream()
                            .anyMatch(problem -> problem instanceof EventProblem.PageBlocked blocked
                                    && computer.is(blocked.computer()));
            boolean hasNoPage = computer.canTalk() && (!computer.page().isServed() || cannotListPage(computer, report));
            if (!isNamed && !hasNoPage && computer.role() != ComputerRole.DESK) {
                throw violation(report + ", but " + computer + " has been out of reach for " + NOTICE_MS + " ms");
            }
        }
    }

    /** A paused event cannot list the address of a computer that has returned, so nobody is sent there. */
    private static boolean cannotListPage(SimulatedComputer computer, Report report) {
        return report.protection().isBiddingPaused()
                && !report.computer().page().hasSeenListed(computer.page());
    }

    void requireBids(SimulatedComputer computer, String claim) {
        List<String> silent = sales.bidFrom(computer);
        if (!silent.isEmpty()) {
            throw violation(claim + " " + computer + " could not bid in " + silent + " for " + Sales.BID_MS + " ms");
        }
    }

    /** A change of the event is committed by the ring, like a check-in or a payment. */
    private void requireChange(SimulatedComputer computer, String claim) {
        AuctionHouse house = computer.open("");
        EventChange change = new EventChange.SetField(
                EventField.GOAL, Long.toString(venue.world().nowMs()));
        CompletableFuture<Void> changed =
                house.changeEvent(change).exceptionallyCompose(failure -> house.changeEvent(change));
        venue.await(changed::isDone, Sales.BID_MS);
        if (computer.isOn() && (!changed.isDone() || changed.isCompletedExceptionally())) {
            throw violation(claim + " " + computer + " could not change the event");
        }
        computer.close(house);
    }

    private Violation violation(String sentence) {
        return venue.violation(InvariantNames.PROTECTION_TRUE, sentence);
    }
}
