package org.gavel.node.client.event;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.RemovalException.Obstacle;
import org.gavel.protocol.client.Census;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.Continuation;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventProfile;

/** Carries a confirmed removal out. It repeats what gets no answer, because an election can outlast any one request. */
final class RemovalAttempts {
    private static final long TIMEOUT_MS = 60_000;
    private static final long PAUSE_MS = 1_000;

    private final ComputerRemoval removal;
    private final AuctionHouse house;
    private final LongFunction<CompletableFuture<Void>> timer;
    private final CompletableFuture<Void> deadline;

    RemovalAttempts(ComputerRemoval removal, AuctionHouse house, LongFunction<CompletableFuture<Void>> timer) {
        this.removal = removal;
        this.house = house;
        this.timer = timer;
        deadline = timer.apply(TIMEOUT_MS);
    }

    CompletableFuture<Void> run() {
        return switch (removal.kind()) {
            case HAND_OVER ->
                repeat(() -> house.currentWebDirectory().thenCompose(directory -> markAsLeaving(directory.event())));
            case UNLIST ->
                repeat(() -> unlist().thenCompose(nothing -> house.status()).thenAccept(this::requireVoteGone));
            case GIVE_UP -> continueEvent(removal.continuation().orElseThrow().request());
        };
    }

    private CompletableFuture<Void> repeat(Supplier<CompletableFuture<Void>> attempt) {
        return attempt.get().exceptionallyCompose(failure -> {
            if (!(cause(failure) instanceof ClientException)) {
                return CompletableFuture.failedFuture(cause(failure));
            }
            if (deadline.isDone()) {
                throw new RemovalException(Obstacle.UNFINISHED, removal.computers());
            }
            return timer.apply(PAUSE_MS).thenCompose(nothing -> repeat(attempt));
        });
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    /** The computer may have left while the user was reading the question, and must not be listed again. */
    private CompletableFuture<Void> markAsLeaving(EventProfile profile) {
        return profile.computer(removal.computers().get(0).id())
                .filter(listed -> listed.departure() != Departure.KEEP_COPIES) // Only its own user may delete those.
                .map(listed -> house.changeEvent(
                        listed.depart(removal.forgets() ? Departure.FORGET_EVENT : Departure.DELETE_COPIES)))
                .orElse(completedFuture(null));
    }

    private CompletableFuture<Void> unlist() {
        return house.currentWebDirectory()
                .thenCompose(
                        directory -> house.changeEvent(directory.event().notingRemovedWhileOff(removal.computers())))
                .thenCompose(nothing -> house.changeEvent(new EventChange.RemoveComputer(
                        removal.computers().get(0).id())));
    }

    /** Until the ring has a manager, a computer that has just returned may answer with what it knew long ago. */
    private void requireVoteGone(ClusterStatus status) {
        if (!status.quorums().writable()
                || removal.computers().stream().anyMatch(Presence.of(Census.of(status))::isMember)) {
            throw new NoAnswerException("the computer still has its vote");
        }
    }

    /** The request is sent once. The writer restarts right after it, so only a refusal is a sure answer. */
    private CompletableFuture<Void> continueEvent(Continuation.Request planned) {
        long epoch =
                planned.copies().stream().mapToLong(CopyStatus::epoch).max().orElseThrow();
        return house.census().thenCompose(census -> {
            if (!Presence.of(census).isPaused() || !peers(census.copies()).equals(peers(planned.copies()))) {
                throw new RemovalException(Obstacle.CHANGED, removal.computers());
            }
            CompletableFuture<Boolean> refused = house.continueEvent(
                            new Continuation.Request(planned.copies(), planned.newcomer(), true))
                    .handle((outcome, failure) -> cause(failure) instanceof RefusedException);
            return repeat(() -> house.census().thenAccept(now -> {
                if (refused.getNow(false)) {
                    throw new RemovalException(Obstacle.UNFINISHED, removal.computers());
                }
                requireContinued(now, epoch);
            }));
        });
    }

    private static Set<PeerId> peers(List<CopyStatus> copies) {
        return copies.stream().map(copy -> copy.node().ref().peer()).collect(Collectors.toSet());
    }

    private static void requireContinued(Census census, long epochBefore) {
        if (Presence.of(census).isPaused()
                || census.copies().stream().noneMatch(copy -> EpochGeneration.isHigher(copy.epoch(), epochBefore))) {
            throw new NoAnswerException("the event has not continued yet");
        }
    }
}
