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
 */
public record ComputerRemoval(Kind kind, List<Computer> computers) {
    /** How the computers leave. */
    public enum Kind {
        /** The computer is running, and hands its replicas over by itself. */
        HAND_OVER,
        /** The computer is off, and the event has continued without it. */
        UNLIST,
        /** The event is waiting for the computers. Whatever only they have stored is lost. */
        GIVE_UP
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

    /** Plans the removal of a computer. It fails with a {@link RemovalException} if the removal must wait. */
    public static CompletableFuture<ComputerRemoval> plan(AuctionHouse house, Computer chosen) {
        return house.currentWebDirectory()
                .thenCompose(directory -> house.status().thenApply(status -> {
                    Presence presence = new Presence(status);
                    return plan(presence, presence.computers(directory.event()), chosen);
                }));
    }

    private static ComputerRemoval plan(Presence presence, List<Computer> all, Computer chosen) {
        List<Computer> others =
                all.stream().filter(one -> !one.id().equals(chosen.id())).toList();
        List<Computer> othersOn = others.stream().filter(presence::isUp).toList();
        if (othersOn.isEmpty()) {
            throw new RemovalException(Obstacle.ONLY_COMPUTER, List.of(chosen));
        }
        if (!presence.hasMajority() || presence.isAnySalePaused()) {
            return planWhilePaused(presence, all, chosen);
        }
        if (!presence.isWritable() || !presence.hasAcceptors(Presence.ACCEPTORS - 1)) {
            throw new RemovalException(Obstacle.RECONNECTING, List.of(chosen));
        }
        if (!presence.isUp(chosen)) {
            return new ComputerRemoval(Kind.UNLIST, List.of(chosen));
        }
        List<Computer> leaving = others.stream().filter(Computer::leaving).toList();
        if (!leaving.isEmpty()) {
            throw new RemovalException(Obstacle.OTHER_LEAVING, leaving);
        }
        if (presence.sales().size() > othersOn.size()) {
            throw new RemovalException(Obstacle.NO_ROOM, List.of(chosen));
        }
        return new ComputerRemoval(Kind.HAND_OVER, List.of(chosen));
    }

    private static ComputerRemoval planWhilePaused(Presence presence, List<Computer> all, Computer chosen) {
        List<Computer> off = all.stream().filter(one -> !presence.isUp(one)).toList();
        if (presence.isUp(chosen)) {
            throw off.isEmpty()
                    ? new RemovalException(Obstacle.RECONNECTING, List.of(chosen))
                    : new RemovalException(Obstacle.PAUSED, off);
        }
        return new ComputerRemoval(
                Kind.GIVE_UP,
                off.stream()
                        .filter(one -> one.id().equals(chosen.id())
                                || !presence.missing(one).isEmpty())
                        .toList());
    }

    /**
     * Carries the plan out. It fails with a {@link RemovalException} if the event has not done so after a minute.
     *
     * @param timer returns a future that completes after the given number of ms
     */
    public CompletableFuture<Void> run(AuctionHouse house, LongFunction<CompletableFuture<Void>> timer) {
        return new RemovalAttempts(this, house, timer).run();
    }
}
