package org.gavel.node.client.event;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventProfile;

/**
 * Carries a confirmed removal out. Each attempt reads the event's state and does what is still missing, because an
 * election can outlast any one request, and a node that has been told to forget the others may itself restart.
 */
final class RemovalAttempts {
    private static final long TIMEOUT_MS = 60_000;
    private static final long PAUSE_MS = 1_000;

    private final ComputerRemoval removal;
    private final AuctionHouse house;
    private final LongFunction<CompletableFuture<Void>> timer;
    private final CompletableFuture<Void> deadline;
    private final Map<String, SurvivingReplica> continued = new LinkedHashMap<>();
    private List<AuctionInfo> lost = List.of();
    private List<SurvivingReplica> unlisted = List.of();
    private List<Computer> removed;

    RemovalAttempts(ComputerRemoval removal, AuctionHouse house, LongFunction<CompletableFuture<Void>> timer) {
        this.removal = removal;
        this.house = house;
        removed = removal.computers();
        this.timer = timer;
        deadline = timer.apply(TIMEOUT_MS);
    }

    CompletableFuture<StrandedSales> run() {
        return attempt()
                .thenApply(nothing -> new StrandedSales(List.copyOf(continued.values()), lost, unlisted))
                .exceptionallyCompose(failure -> {
                    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                    if (!(cause instanceof ClientException)) {
                        return CompletableFuture.failedFuture(cause);
                    }
                    if (deadline.isDone()) {
                        throw new RemovalException(RemovalException.Obstacle.UNFINISHED, removal.computers());
                    }
                    return timer.apply(PAUSE_MS).thenCompose(nothing -> run());
                });
    }

    private CompletableFuture<Void> attempt() {
        return switch (removal.kind()) {
            case HAND_OVER -> house.currentWebDirectory().thenCompose(directory -> markAsLeaving(directory.event()));
            case UNLIST -> unlist().thenCompose(nothing -> writable()).thenAccept(this::requireVoteGone);
            case GIVE_UP ->
                house.status()
                        .thenCompose(status -> forget(new Presence(status)))
                        .thenCompose(nothing -> continueSales())
                        .thenCompose(nothing -> unlist());
        };
    }

    private void requireVoteGone(Presence presence) {
        if (removal.computers().stream().anyMatch(presence::isMember)) {
            throw new NoAnswerException("the computer still has its vote");
        }
    }

    /** The computer may have left while the user was reading the question, and must not be listed again. */
    private CompletableFuture<Void> markAsLeaving(EventProfile profile) {
        return profile.computer(removal.computers().get(0).id())
                .filter(listed -> listed.departure() != Departure.KEEP_COPIES) // Only its own user may delete those.
                .map(listed -> house.changeEvent(
                        listed.depart(removal.forgets() ? Departure.FORGET_EVENT : Departure.DELETE_COPIES)))
                .orElse(completedFuture(null));
    }

    /** Forgets all nodes at once, so that the ring starts only one new generation. */
    private CompletableFuture<Void> forget(Presence presence) {
        return CompletableFuture.allOf(removal.computers().stream()
                .flatMap(computer -> presence.missing(computer).stream())
                .map(node -> house.forget(node.uid()))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** This comes before the computers are unlisted, so that a removal that is interrupted can be asked for again. */
    private CompletableFuture<Void> continueSales() {
        return writable()
                .thenCompose(before -> StrandedSales.find(house, timer))
                .thenCompose(found -> house.currentWebDirectory()
                        .thenCompose(directory -> writable().thenCompose(presence -> {
                            // An earlier attempt may have cancelled a sale.
                            lost = Stream.concat(
                                            removal.sales().lost().stream().filter(presence::hasEnded),
                                            found.lost().stream())
                                    .toList();
                            unlisted = removal.sales().unlisted().stream()
                                    .filter(replica -> presence.status().auctions().stream()
                                            .noneMatch(sale -> sale.auctionId().equals(replica.auctionId())))
                                    .toList();
                            identify(directory.event());
                            return recover(found, isAnotherOff(presence, directory.event()));
                        })));
    }

    /** Until the ring has a manager, a computer that has just returned may answer with what it knew long ago. */
    private CompletableFuture<Presence> writable() {
        return house.status().thenApply(status -> {
            if (!status.quorums().writable()) {
                throw new NoAnswerException("the ring has no manager yet");
            }
            return new Presence(status);
        });
    }

    private boolean isAnotherOff(Presence presence, EventProfile profile) {
        return profile.computers().stream()
                .filter(one -> !presence.isUp(one))
                .anyMatch(one -> removed.stream().map(Computer::id).noneMatch(one.id()::equals));
    }

    /** A sale that the user was not asked about keeps waiting as long as a computer that stays might restore it. */
    private CompletableFuture<Void> recover(StrandedSales found, boolean isAnotherOff) {
        CompletableFuture<Void> done = completedFuture(null);
        for (SurvivingReplica replica : found.survivors()) {
            Optional<SurvivingReplica> confirmed = removal.sales().survivors().stream()
                    .filter(shown -> shown.auctionId().equals(replica.auctionId()))
                    .findFirst();
            if (confirmed.isPresent() && replica.bids() < confirmed.get().bids()) {
                throw new NoAnswerException("the copy that the user was shown is not reachable");
            }
            if (!isAnotherOff || confirmed.isPresent()) {
                done = done.thenCompose(nothing -> recover(replica));
            }
        }
        for (AuctionInfo sale : isAnotherOff ? List.<AuctionInfo>of() : found.lost()) {
            done = done.thenCompose(nothing -> house.release(sale.itemId()));
        }
        return done;
    }

    /** A request without an answer may still take effect, so only a refusal means that the sale was not recovered. */
    private CompletableFuture<Void> recover(SurvivingReplica replica) {
        continued.put(replica.auctionId(), replica);
        return house.recover(replica).whenComplete((nothing, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause instanceof RefusedException) {
                continued.remove(replica.auctionId());
            }
        });
    }

    private CompletableFuture<Void> unlist() {
        return house.currentWebDirectory().thenCompose(directory -> {
            identify(directory.event());
            CompletableFuture<Void> done = house.changeEvent(StrayCopies.adding(directory.event(), removed));
            for (Computer computer : removed) {
                done = done.thenCompose(nothing -> house.changeEvent(new EventChange.RemoveComputer(computer.id())));
            }
            return done;
        });
    }

    /** A plan that was made from an outdated profile knows a computer only by its node. */
    private void identify(EventProfile profile) {
        removed = removed.stream()
                .map(planned -> profile.computers().stream()
                        .filter(one -> !Collections.disjoint(one.nodes(), planned.nodes()))
                        .findFirst()
                        .orElse(planned))
                .toList();
    }
}
