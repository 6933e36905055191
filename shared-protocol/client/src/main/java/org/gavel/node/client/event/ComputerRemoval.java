package org.gavel.node.client.event;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.RemovalException.Obstacle;
import org.gavel.protocol.client.Continuation;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.WebDirectory;

/**
 * A plan to remove computers from an event permanently, for the user to confirm.
 *
 * <p>A removal takes one of three forms.
 *
 * <p>A running computer is marked as leaving. Once its node is retired, it passes its photos on
 * ({@code PhotoHandover}), reads its {@code Departure} and removes itself.
 *
 * <p>A computer that is off while the event works is taken off the list.
 *
 * <p>Computers that the event is waiting for are given up, by continuing without them.
 *
 * @param computers the chosen computer; or, if the event has no quorum, all that do not answer, which may be none
 * @param continuation what the event keeps if it has no quorum
 * @param forgets whether a computer that hands over then forgets the event, instead of remaining a desk
 */
public record ComputerRemoval(Kind kind, List<Computer> computers, Optional<Plan> continuation, boolean forgets) {

    /** How the computers leave. */
    public enum Kind {
        /** The computer is running, and hands its replicas over by itself. */
        HAND_OVER,
        /** The computer is off, and the event has continued without it. */
        UNLIST,
        /** The event has no quorum. It continues from what the computers that answer can read. */
        GIVE_UP
    }

    /** The nodes that would continue the event, and what they have. */
    public record Plan(Continuation.Request request, Continuation outcome) {}

    private static ComputerRemoval of(Kind kind, Computer computer) {
        return new ComputerRemoval(kind, List.of(computer), Optional.empty(), false);
    }

    /** Returns true if the user's computer takes the place and the name of the one that is given up. */
    public boolean isReplacement() {
        return computers.size() == 1
                && continuation
                        .filter(plan -> plan.outcome.givenUp().size() == 1
                                && plan.request.copies().stream()
                                        .anyMatch(copy -> !copy.computer().isEmpty()
                                                && copy.computer().equals(plan.request.newcomer())))
                        .isPresent();
    }

    /** Returns the same plan with another choice for a computer that hands over. */
    public ComputerRemoval forgetting(boolean wanted) {
        return new ComputerRemoval(kind, computers, continuation, wanted);
    }

    /** Finds a computer by the name that {@link EventHealth} gives it, whatever the letter case. */
    public static CompletableFuture<Optional<Computer>> find(AuctionHouse house, String name) {
        return withComputers(
                house,
                (presence, all) -> completedFuture(Names.find(name, all, one -> Stream.of(one.name())).stream()
                        .findFirst()));
    }

    private static <T> CompletableFuture<T> withComputers(
            AuctionHouse house, BiFunction<Presence, List<Computer>, CompletableFuture<T>> then) {
        return house.census()
                .thenApply(Presence::of)
                .thenCompose(presence -> (presence.census().status().isEmpty()
                                ? completedFuture(presence.lastProfile())
                                : house.currentWebDirectory().thenApply(WebDirectory::event))
                        .thenCompose(profile -> then.apply(presence, presence.computers(profile))));
    }

    /**
     * Plans the removal of a computer. It fails with a {@link RemovalException} if the removal must wait.
     *
     * @param own the ID of the user's computer
     */
    public static CompletableFuture<ComputerRemoval> plan(AuctionHouse house, Computer chosen, Uid own) {
        return withComputers(house, (presence, all) -> {
            Predicate<Computer> answers =
                    one -> presence.isUp(one) || presence.copyOf(one).isPresent();
            if (answers.test(chosen)
                    && all.stream().filter(answers).allMatch(one -> one.id().equals(chosen.id()))) {
                throw new RemovalException(Obstacle.ONLY_COMPUTER, List.of(chosen));
            }
            if (!presence.lacksQuorum()) {
                return completedFuture(planWhileRunning(presence, all, chosen));
            }
            if (answers.test(chosen)) {
                List<Computer> off = all.stream().filter(answers.negate()).toList();
                throw off.isEmpty()
                        ? new RemovalException(
                                presence.isStuck() ? Obstacle.STRANDED : Obstacle.RECONNECTING, List.of(chosen))
                        : new RemovalException(Obstacle.PAUSED, off);
            }
            return giveUp(house, presence, all, own);
        });
    }

    /** Plans to continue a paused event with the computers that answer. It fails like {@link #plan}. */
    public static CompletableFuture<ComputerRemoval> planContinuation(AuctionHouse house, Uid own) {
        return withComputers(house, (presence, all) -> {
            if (!presence.lacksQuorum()) {
                throw new RemovalException(presence.isPaused() ? Obstacle.RECONNECTING : Obstacle.RUNNING, List.of());
            }
            return giveUp(house, presence, all, own);
        });
    }

    private static ComputerRemoval planWhileRunning(Presence presence, List<Computer> all, Computer chosen) {
        List<Computer> others =
                all.stream().filter(one -> !one.id().equals(chosen.id())).toList();
        if (!presence.isWritable() || !presence.sales().stream().allMatch(presence::hasQuorum)) {
            throw new RemovalException(Obstacle.RECONNECTING, List.of(chosen));
        }
        if (!presence.isUp(chosen)) {
            return ComputerRemoval.of(Kind.UNLIST, chosen);
        }
        List<Computer> leaving = others.stream().filter(Computer::leaving).toList();
        if (!leaving.isEmpty()) {
            throw new RemovalException(Obstacle.OTHER_LEAVING, leaving);
        }
        List<Computer> voters = others.stream().filter(presence::isMember).toList();
        List<Computer> off = voters.stream()
                .filter(one -> presence.state(one) != ComputerState.CONNECTED)
                .toList();
        GroupAccount afterwards = GroupAccount.assuming(
                voters.stream().map(Computer::id).toList(),
                id -> off.stream().map(Computer::id).noneMatch(id::equals));
        if (afterwards.lacksQuorum()) {
            throw new RemovalException(Obstacle.PAUSED, off);
        }
        return ComputerRemoval.of(Kind.HAND_OVER, chosen);
    }

    private static CompletableFuture<ComputerRemoval> giveUp(
            AuctionHouse house, Presence presence, List<Computer> all, Uid own) {
        if (presence.census().copies().isEmpty()
                || all.stream()
                        .anyMatch(one ->
                                presence.isUp(one) && presence.copyOf(one).isEmpty())) {
            throw new RemovalException(Obstacle.RECONNECTING, List.of());
        }
        // The writer is the event's only voter for a moment, so it should be one that stays and has a sound disk.
        Comparator<CopyStatus> writerFirst = Comparator.<CopyStatus, Boolean>comparing(
                        copy -> all.stream().noneMatch(one -> one.votesWith(copy.nodeId())))
                .thenComparing(copy -> copy.computer().isEmpty())
                .thenComparing(CopyStatus::state);
        // A computer that has joined again with its data has a new ID, but is still listed by its node.
        boolean isListed = all.stream()
                .anyMatch(one -> one.id().equals(own)
                        || presence.copyOf(one)
                                .filter(copy -> copy.computer().equals(own.toString()))
                                .isPresent());
        Continuation.Request request = new Continuation.Request(
                presence.census().copies().stream().sorted(writerFirst).toList(),
                isListed ? "" : own.toString(),
                false);
        return house.continueEvent(request).thenApply(outcome -> {
            // The best log may already have unlisted a computer whose vote the event was waiting for.
            Stream<Computer> awaited = all.stream()
                    .filter(one -> presence.copyOf(one).isEmpty())
                    .filter(one -> outcome.givenUp().stream()
                            .noneMatch(known ->
                                    known.id().equals(one.id()) || !Collections.disjoint(known.nodes(), one.nodes())));
            return new ComputerRemoval(
                    Kind.GIVE_UP,
                    Stream.concat(outcome.givenUp().stream(), awaited).toList(),
                    Optional.of(new Plan(request, outcome)),
                    false);
        });
    }

    /**
     * Carries the plan out. It fails with a {@link RemovalException} if the event has not done so after a minute, or if
     * other computers answer by now.
     *
     * @param timer returns a future that completes after the given number of ms
     */
    public CompletableFuture<Void> run(AuctionHouse house, LongFunction<CompletableFuture<Void>> timer) {
        return new RemovalAttempts(this, house, timer).run();
    }
}
