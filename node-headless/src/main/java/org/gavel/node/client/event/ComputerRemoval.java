package org.gavel.node.client.event;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.RemovalException.Obstacle;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.Computer;

/**
 * A plan to remove computers from an event permanently, for the user to confirm.
 *
 * @param computers the chosen computer, and any others without which the event cannot continue either
 * @param sales the sales that have no quorum without them
 * @param alsoOff the computers that stay although they are off, and that may have better replicas of those sales
 * @param forgets whether a computer that hands over then forgets the event, instead of remaining a desk
 */
public record ComputerRemoval(
        Kind kind, List<Computer> computers, StrandedSales sales, List<Computer> alsoOff, boolean forgets) {
    /** How the computers leave. */
    public enum Kind {
        /** The computer is running, and hands its replicas over by itself. */
        HAND_OVER,
        /** The computer is off, and the event has continued without it. */
        UNLIST,
        /**
         * The event is waiting for the computers. Sales continue from the replicas that are left, and the rest is lost.
         */
        GIVE_UP
    }

    private ComputerRemoval(Kind kind, Computer computer) {
        this(kind, List.of(computer), StrandedSales.NONE, List.of(), false);
    }

    /** Returns the same plan with another choice for a computer that hands over. */
    public ComputerRemoval forgetting(boolean wanted) {
        return new ComputerRemoval(kind, computers, sales, alsoOff, wanted);
    }

    /** Finds a computer by the name that {@link EventHealth} gives it, whatever the letter case. */
    public static CompletableFuture<Optional<Computer>> find(AuctionHouse house, String name) {
        return house.currentWebDirectory()
                .thenCompose(directory ->
                        house.status().thenApply(status -> new Presence(status).computers(directory.event())))
                .thenApply(all -> all.stream()
                        .filter(one -> Names.isSame(one.name(), name))
                        .findFirst());
    }

    /**
     * Plans the removal of a computer. It fails with a {@link RemovalException} if the removal must wait.
     *
     * @param timer returns a future that completes after the given number of ms
     */
    public static CompletableFuture<ComputerRemoval> plan(
            AuctionHouse house, Computer chosen, LongFunction<CompletableFuture<Void>> timer) {
        return house.currentWebDirectory()
                .thenCompose(directory -> house.status().thenCompose(status -> {
                    Presence presence = new Presence(status);
                    List<Computer> all = presence.computers(directory.event());
                    if (all.stream().filter(presence::isUp).allMatch(one -> one.id()
                            .equals(chosen.id()))) {
                        throw new RemovalException(Obstacle.ONLY_COMPUTER, List.of(chosen));
                    }
                    if (presence.hasMajority() && !presence.isAnySalePaused()) {
                        return CompletableFuture.completedFuture(planWhileRunning(presence, all, chosen));
                    }
                    List<Computer> off =
                            all.stream().filter(one -> !presence.isUp(one)).toList();
                    if (presence.isUp(chosen)) {
                        throw off.isEmpty()
                                ? new RemovalException(
                                        presence.isAnySaleStranded() ? Obstacle.SALE_STRANDED : Obstacle.RECONNECTING,
                                        List.of(chosen))
                                : new RemovalException(Obstacle.PAUSED, off);
                    }
                    return StrandedSales.find(house, timer).thenApply(sales -> giveUp(presence, off, chosen, sales));
                }));
    }

    private static ComputerRemoval planWhileRunning(Presence presence, List<Computer> all, Computer chosen) {
        List<Computer> others =
                all.stream().filter(one -> !one.id().equals(chosen.id())).toList();
        if (!presence.isWritable() || !presence.sales().stream().allMatch(presence::hasQuorum)) {
            throw new RemovalException(Obstacle.RECONNECTING, List.of(chosen));
        }
        if (!presence.isUp(chosen)) {
            return new ComputerRemoval(Kind.UNLIST, chosen);
        }
        List<Computer> leaving = others.stream().filter(Computer::leaving).toList();
        if (!leaving.isEmpty()) {
            throw new RemovalException(Obstacle.OTHER_LEAVING, leaving);
        }
        List<Computer> voters = others.stream().filter(presence::isMember).toList();
        List<Computer> off = voters.stream().filter(one -> !presence.isUp(one)).toList();
        if (2 * off.size() >= voters.size()) {
            throw new RemovalException(Obstacle.PAUSED, off);
        }
        return new ComputerRemoval(Kind.HAND_OVER, chosen);
    }

    /** A computer without a vote can stay. It may even be on, and waiting for the ring to admit it. */
    private static ComputerRemoval giveUp(Presence presence, List<Computer> off, Computer chosen, StrandedSales sales) {
        List<Computer> awaited = off.stream()
                .filter(one ->
                        one.id().equals(chosen.id()) || !presence.missing(one).isEmpty())
                .toList();
        List<Computer> alsoOff = off.stream()
                .filter(one -> !sales.isEmpty() && !awaited.contains(one))
                .toList();
        return new ComputerRemoval(Kind.GIVE_UP, awaited.isEmpty() ? List.of(chosen) : awaited, sales, alsoOff, false);
    }

    /**
     * Carries the plan out. It fails with a {@link RemovalException} if the event has not done so after a minute.
     *
     * @return the replicas from which sales have continued, and the sales that could not
     */
    public CompletableFuture<StrandedSales> run(AuctionHouse house, LongFunction<CompletableFuture<Void>> timer) {
        return new RemovalAttempts(this, house, timer).run();
    }
}
