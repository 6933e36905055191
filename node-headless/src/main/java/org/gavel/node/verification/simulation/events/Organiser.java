package org.gavel.node.verification.simulation.events;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.ComputerRemoval;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.RemovalException;
import org.gavel.node.client.event.StrandedSales;
import org.gavel.node.server.NodeInspection;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.web.Computer;

/** Removes computers as a careful organiser does, who gives up only those that run no node. */
final class Organiser {
    /** Planning takes a few requests of up to 15 s each. */
    private static final long PLAN_MS = 60_000;

    /** A removal gives up by itself after a minute and one more attempt. */
    private static final long REMOVAL_MS = 120_000;

    /**
     * A new manager refuses a release until the auctioneers have had time to report, and the removal may be followed by
     * several.
     */
    private static final int RELEASE_ATTEMPTS = 10;

    private static final long RELEASE_PAUSE_MS = 3_000;

    private final Venue venue;
    private final Sales sales;
    private final Runnable onGiveUp;

    /** Creates an organiser who runs the action before a removal that may lose acknowledged bids. */
    Organiser(Venue venue, Sales sales, Runnable onGiveUp) {
        this.sales = sales;
        this.venue = venue;
        this.onGiveUp = onGiveUp;
    }

    /** Tries to remove a computer. The event may refuse, but must complete a removal that it has offered. */
    void remove(SimulatedComputer desk, Computer chosen) {
        AuctionHouse house = desk.open("");
        List<ComputerRemoval> offer = new ArrayList<>();
        CompletableFuture<ComputerRemoval> planned = ComputerRemoval.plan(house, chosen, desk::timer);
        desk.whenDone(planned, offer::add, failure -> venue.count("removals refused: " + reason(failure)));
        venue.await(planned::isDone, PLAN_MS);
        venue.world().run(1);
        offer.stream().filter(this::isSensible).forEach(removal -> run(desk, house, removal));
        desk.close(house);
    }

    private static String reason(RuntimeException failure) {
        return failure instanceof RemovalException refusal ? refusal.obstacle().toString() : "no answer";
    }

    /** A sale needs its own log, and the ring's entry that began it. The question must warn if that is missing. */
    private boolean canContinue(String sale, ComputerRemoval removal) {
        List<NodeInspection> nodes = venue.computers(SimulatedComputer::canTalk).stream()
                .flatMap(computer -> computer.nodes().stream())
                .filter(SimulatedNode::isAlive)
                .map(SimulatedNode::inside)
                .toList();
        boolean isListed = nodes.stream()
                .anyMatch(node ->
                        node.view() != null && node.ringState().auction(sale).isPresent());
        boolean isWarnedOf = removal.sales().unlisted().stream()
                .anyMatch(replica -> replica.auctionId().equals(sale));
        return (isListed || !isWarnedOf)
                && nodes.stream()
                        .flatMap(node -> node.auction(sale).stream())
                        .anyMatch(replica -> replica.group().lastIndex() >= sales.openedAtIndex(sale));
    }

    private boolean isSensible(ComputerRemoval removal) {
        return removal.kind() != ComputerRemoval.Kind.GIVE_UP
                || removal.computers().stream()
                        .map(venue::behind)
                        .flatMap(one -> one.nodes().stream())
                        .noneMatch(SimulatedNode::isAlive);
    }

    private void run(SimulatedComputer desk, AuctionHouse house, ComputerRemoval removal) {
        List<SimulatedComputer> removed =
                removal.computers().stream().map(venue::behind).toList();
        String what = "the removal (" + removal.kind() + ") of " + removed + " on " + desk;
        venue.world().network().note(what + " is confirmed");
        removed.forEach(SimulatedComputer::markAsRemoved);
        if (removal.kind() == ComputerRemoval.Kind.GIVE_UP) {
            onGiveUp.run();
            venue.electorate().onRecovery();
            sales.keepOnly(sale -> canContinue(sale, removal));
            // Together they could run the event separately, and the question warns of that.
            removed.stream().skip(1).forEach(SimulatedComputer::lose);
        }
        CompletableFuture<StrandedSales> done = removal.run(house, desk::timer);
        desk.whenDone(done, nothing -> venue.count("removals done: " + removal.kind()), failure -> {
            // A failure or a lost log that the plan could not know of yet may take the quorum away.
            boolean lacksLogs = removal.kind() != ComputerRemoval.Kind.GIVE_UP
                    && !venue.computers(SimulatedComputer::isDamaged).isEmpty()
                    && !venue.electorate().isMajority(venue.computers(SimulatedComputer::isWorking));
            if (!lacksLogs
                    && venue.computers(one -> !one.isWorking() && one.role() != ComputerRole.DESK).stream()
                            .allMatch(
                                    one -> removal.kind() != ComputerRemoval.Kind.HAND_OVER && removed.contains(one))) {
                throw violation(what + " failed with " + failure);
            }
            venue.count("removals interrupted");
        });
        if (!venue.await(() -> done.isDone() || !desk.isOpen(house), REMOVAL_MS)) {
            throw violation(what + " did not end");
        }
        venue.world().run(1);
        venue.disturb(0);
        if (removal.kind() == ComputerRemoval.Kind.GIVE_UP && done.isDone() && !done.isCompletedExceptionally()) {
            removal.sales().survivors().forEach(shown -> requireLastBid(house, shown));
            done.join().lost().forEach(sale -> abandon(house, sale));
        }
    }

    /** The bid that the question has shown must stand. */
    private void requireLastBid(AuctionHouse house, SurvivingReplica shown) {
        venue.count("sales continued");
        long shownCents = shown.lastBid().map(Outcome::amountCents).orElse(0L);
        answer(house.sale(shown.auctionId())).ifPresent(sale -> {
            if (shownCents > 0 && sale.lots().stream().allMatch(lot -> lot.priceCents() < shownCents)) {
                throw violation(shown.auctionId() + " has lost a bid that was shown: " + shown.describe());
            }
        });
    }

    private void abandon(AuctionHouse house, AuctionInfo sale) {
        venue.count("sales without a replica");
        sales.keepOnly(other -> !other.equals(sale.auctionId()));
        for (int attempt = 0;
                attempt < RELEASE_ATTEMPTS
                        && answer(house.release(sale.itemId()).thenApply(nothing -> true))
                                .isEmpty();
                attempt++) {
            venue.world().run(RELEASE_PAUSE_MS);
        }
    }

    private <T> Optional<T> answer(CompletableFuture<T> call) {
        venue.await(call::isDone, PLAN_MS);
        return Optional.ofNullable(call.exceptionally(failure -> null).getNow(null));
    }

    private Violation violation(String sentence) {
        return venue.violation(InvariantNames.EVENT_SETTLES, sentence);
    }
}
