package org.gavel.node.verification.simulation.events;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.ComputerRemoval;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.ComputerState;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.NextStep;
import org.gavel.node.client.event.RemovalException;
import org.gavel.node.server.NodeInspection;
import org.gavel.node.server.recovery.Difference;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.StoredLogs;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.protocol.client.Continuation;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.MalformedException;

/** Does what the Overview offers, and confirms every question. */
final class Organiser {
    /** Planning takes a few requests of up to 20 s each. */
    private static final long PLAN_MS = 60_000;

    /** A removal gives up by itself after a minute and one more attempt. */
    private static final long REMOVAL_MS = 120_000;

    private static final long WRITER_LOOK_MS = 50;

    private final Venue venue;

    /** Runs when a continuation has been confirmed, and may schedule a fault. It returns whether it has. */
    private BooleanSupplier interruption = () -> false;

    Organiser(Venue venue) {
        this.venue = venue;
    }

    void interruptWith(BooleanSupplier fault) {
        interruption = fault;
    }

    /** Tries to remove a computer. The event may refuse, but must complete a removal that it has offered. */
    void remove(SimulatedComputer desk, Computer chosen) {
        confirm(desk, house -> ComputerRemoval.plan(house, chosen, desk.id()));
    }

    /** Presses the button that a paused event shows. */
    void continueEvent(SimulatedComputer desk) {
        confirm(desk, house -> ComputerRemoval.planContinuation(house, desk.id()));
    }

    /** Follows one piece of advice on a computer's Overview, if it has any that can be followed. */
    void followAdvice(SimulatedComputer.Report report) {
        EventHealth health = report.health();
        for (EventHealth.Row row : health.computers()) {
            SimulatedComputer computer = venue.behind(row.computer());
            if (row.state() == ComputerState.NOT_STORING && computer.isAwake()) {
                venue.count("computers restarted as advised");
                computer.stop();
                venue.world().run(1_000);
            }
            if (row.state().needsHelp() && computer.canResume()) {
                computer.switchOn(); // This also installs the right version.
                venue.disturb(0);
                return;
            }
        }
        if (health.nextStep() != NextStep.NONE) {
            venue.count("steps taken: " + health.nextStep());
            continueEvent(report.computer());
        } else if (!health.protection().isBiddingPaused()) {
            health.computers().stream()
                    .filter(row -> row.state() == ComputerState.OFF
                            && !venue.behind(row.computer()).isOn())
                    .findFirst()
                    .ifPresent(row -> remove(report.computer(), row.computer()));
        }
    }

    /** Reads what a computer says about the logs that it no longer uses. Returns false if the event did not answer. */
    boolean readDifference(SimulatedComputer computer) {
        SimulatedHost disk = computer.node().host();
        List<Store.KeptLog> logs = computer.hasOldCopy()
                ? StoredLogs.of(disk)
                : disk.diskContents().readSetAside();
        if (logs.isEmpty()) {
            return true;
        }
        SimulatedComputer desk = computer.isOn()
                ? computer
                : venue.computers(SimulatedComputer::isOn).get(0);
        AuctionHouse house = desk.open("");
        CompletableFuture<EventSnapshot> event = house.eventSnapshot();
        venue.await(event::isDone, PLAN_MS);
        desk.close(house);
        if (!event.isDone() || event.isCompletedExceptionally()) {
            return false;
        }
        try {
            venue.losses().onShown(new Difference(logs, event.join()));
        } catch (MalformedException e) {
            throw violation("the event has sent a state that cannot be read: " + e.getMessage());
        }
        return true;
    }

    /** Presses Rejoin on a computer that has left the event with its copy. */
    void rejoin(SimulatedComputer desk, SplittableRandom random) {
        venue.count("computers that rejoined");
        desk.onOldCopyShown();
        venue.add(random, any -> {}); // It gets a new node ID, and so sets all that it has aside.
    }

    private void confirm(SimulatedComputer desk, Function<AuctionHouse, CompletableFuture<ComputerRemoval>> plan) {
        AuctionHouse house = desk.open("");
        List<ComputerRemoval> offer = new ArrayList<>();
        CompletableFuture<ComputerRemoval> planned = plan.apply(house);
        desk.whenDone(planned, offer::add, failure -> venue.count("removals refused: " + reason(failure)));
        venue.await(planned::isDone, PLAN_MS);
        venue.world().run(1);
        offer.stream().filter(removal -> desk.isOpen(house)).forEach(removal -> run(desk, house, removal));
        desk.close(house);
    }

    private static String reason(RuntimeException failure) {
        return failure instanceof RemovalException refusal ? refusal.obstacle().toString() : "no answer";
    }

    private void run(SimulatedComputer desk, AuctionHouse house, ComputerRemoval removal) {
        List<SimulatedComputer> removed =
                removal.computers().stream().map(venue::behind).toList();
        String what = "the removal (" + removal.kind() + ") of " + removed + " on " + desk;
        venue.world().network().note(what + " is confirmed");
        boolean continues = removal.kind() == ComputerRemoval.Kind.GIVE_UP;
        removal.continuation().filter(plan -> !venue.mayHaveLostEntries()).ifPresent(this::requireBestCopies);
        boolean isInterrupted = continues && interruption.getAsBoolean();
        Optional<SimulatedNode> writer = removal.continuation().flatMap(plan -> venue.world().livingNodes().stream()
                .filter(node -> node.uid().equals(plan.request().copies().get(0).nodeId()))
                .findFirst());
        if (continues) {
            venue.onContinuation();
            venue.electorate().onRecovery();
            writer.ifPresent(
                    node -> markOnceWritten(node, removed, venue.world().nowMs() + 2 * Continuation.REPLY_WAIT_MS));
        } else {
            removed.forEach(SimulatedComputer::markAsRemoved);
        }
        CompletableFuture<Void> done = removal.run(house, desk::timer);
        desk.whenDone(done, nothing -> venue.count("removals done: " + removal.kind()), failure -> {
            boolean hasChanged = failure instanceof RemovalException refusal
                    && refusal.obstacle() == RemovalException.Obstacle.CHANGED;
            boolean isOverruled = failure instanceof RemovalException refusal
                    && refusal.obstacle() == RemovalException.Obstacle.UNFINISHED
                    && removal.continuation()
                            .filter(this::missesLaterGeneration)
                            .isPresent();
            if (!isInterrupted && !hasChanged && !isOverruled && !isExcused(removal, removed)) {
                throw violation(what + " failed with " + failure);
            }
            venue.count("removals interrupted");
        });
        if (!venue.await(() -> done.isDone() || !desk.isOpen(house), REMOVAL_MS)) {
            throw violation(what + " did not end");
        }
        venue.world().run(1);
        venue.disturb(continues && !isSuccess(done) ? Continuation.REPLY_WAIT_MS : 0);
        if (isSuccess(done) && !isInterrupted) {
            removal.continuation().ifPresent(plan -> requireShownState(house, plan.outcome()));
        }
    }

    private static boolean isSuccess(CompletableFuture<?> call) {
        return call.isDone() && !call.isCompletedExceptionally();
    }

    /** The computers are given up in the moment in which the writer has stored the new state. */
    private void markOnceWritten(SimulatedNode writer, List<SimulatedComputer> removed, long deadlineMs) {
        if (writer.hasAskedForRestart() && writer.host().storedGroups().contains(Links.RING_GROUP)) {
            long epoch = writer.host()
                    .diskContents()
                    .recover(Links.RING_GROUP)
                    .orElseThrow()
                    .promisedEpoch();
            removed.forEach(computer -> computer.markAsGivenUp(epoch));
            venue.electorate().onRecovery();
        } else if (writer.isAlive() && venue.world().nowMs() < deadlineMs) {
            venue.world().in(WRITER_LOOK_MS, () -> markOnceWritten(writer, removed, deadlineMs));
        }
    }

    /** A failure, a lost log or a retirement that the plan could not know of yet may take a node away that it needs. */
    private boolean isExcused(ComputerRemoval removal, List<SimulatedComputer> removed) {
        boolean lacksLogs = removal.kind() != ComputerRemoval.Kind.GIVE_UP
                && !venue.computers(SimulatedComputer::isDamaged).isEmpty()
                && !venue.electorate().isMajority(venue.computers(SimulatedComputer::isWorking));
        boolean lacksNode = removal.continuation().stream()
                .flatMap(plan -> plan.request().copies().stream())
                .anyMatch(copy ->
                        !venue.computers(one -> one.hasRetired(copy.nodeId())).isEmpty());
        return lacksLogs
                || lacksNode
                || !venue.computers(one -> !one.isWorking() && one.role() != ComputerRole.DESK).stream()
                        .allMatch(one -> removal.kind() != ComputerRemoval.Kind.HAND_OVER && removed.contains(one));
    }

    /** A computer that was cut off during the census may return with a generation that overrules the continuation. */
    private boolean missesLaterGeneration(ComputerRemoval.Plan plan) {
        List<CopyStatus> copies = plan.request().copies();
        return venue.computers(SimulatedComputer::isWorking).stream()
                .map(SimulatedComputer::node)
                .filter(node -> copies.stream().noneMatch(copy -> copy.nodeId().equals(node.uid())))
                .map(node -> node.inside().view())
                .anyMatch(view -> view != null
                        && copies.stream()
                                .allMatch(copy ->
                                        EpochGeneration.isHigher(view.id().epoch(), copy.epoch())));
    }

    /** As long as there is one history, the question must show all that any node of the plan has. */
    private void requireBestCopies(ComputerRemoval.Plan plan) {
        for (SimulatedNode node : venue.world().livingNodes()) {
            if (plan.request().copies().stream().noneMatch(copy -> copy.nodeId().equals(node.uid()))) {
                continue;
            }
            NodeInspection inside = node.inside();
            boolean lacksEntries = inside.ringState() != null
                    && inside.ringState().event().ledger().size()
                            > plan.outcome().ledgerEntries()
                    && !inside.ringGroup().isQuorumReachable();
            boolean lacksBids = plan.outcome().sales().stream().anyMatch(sale -> inside.auction(sale.auctionId())
                    .filter(own -> own.machine().state().standing().bids() > sale.bids()
                            && !own.group().isQuorumReachable())
                    .isPresent());
            if (lacksEntries || lacksBids) {
                throw violation(node + " has more than the continuation would keep");
            }
        }
    }

    /** The event must continue with at least the bids and the ledger that the question has shown. */
    private void requireShownState(AuctionHouse house, Continuation shown) {
        for (SurvivingReplica sale : shown.sales()) {
            venue.count("sales continued");
            long shownCents = sale.lastBid().map(ReportedOutcome::amountCents).orElse(0L);
            answer(house.sale(sale.auctionId())).ifPresent(now -> {
                if (shownCents > 0 && now.lots().stream().allMatch(lot -> lot.priceCents() < shownCents)) {
                    throw violation(sale.auctionId() + " has lost a bid that was shown: " + sale.describe());
                }
            });
        }
        answer(house.ledger())
                .filter(ledger -> ledger.entries().size() < shown.ledgerEntries())
                .ifPresent(ledger -> {
                    throw violation("the ledger has lost entries that were shown");
                });
    }

    private <T> Optional<T> answer(CompletableFuture<T> call) {
        venue.await(call::isDone, PLAN_MS);
        return Optional.ofNullable(call.exceptionally(failure -> null).getNow(null));
    }

    private Violation violation(String sentence) {
        return venue.violation(InvariantNames.EVENT_SETTLES, sentence);
    }
}
