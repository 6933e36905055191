package org.gavel.node.event;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventProfile;

/**
 * Removes computers from an event permanently. One that is running hands its copies over by itself. The nodes of one
 * that is off are forgotten if the event is waiting for them.
 *
 * @param computers the chosen computer, and any others without which the event cannot continue either
 * @param forgotten the nodes that will count towards no quorum any more
 */
public record ComputerRemoval(List<Computer> computers, List<NodeInfo> forgotten, boolean running) {
    /** Plans the removal of a computer, or throws an {@link EventException} that says why it must wait. */
    public static ComputerRemoval plan(ClusterStatus status, EventProfile profile, Computer chosen) {
        boolean running = Presence.isUp(status, chosen);
        List<Computer> others =
                profile.computers().stream().filter(one -> !one.equals(chosen)).toList();
        long othersUp =
                others.stream().filter(one -> Presence.isUp(status, one)).count();
        if (othersUp == 0) {
            throw refusal(chosen.name() + " is the only computer that runs the event. Add or switch on another first.");
        }
        if (Presence.hasQuorum(status)) {
            others.stream().filter(other -> running && other.leaving()).forEach(other -> {
                throw refusal(other.name()
                        + " is still handing over. Wait until it is no longer listed, or remove it if it is off.");
            });
            requireRoomForSales(status, chosen, running, othersUp);
            return new ComputerRemoval(List.of(chosen), List.of(), running);
        }
        if (running) {
            throw refusal("The event is paused. Switch on or remove the computers that are off first.");
        }
        List<Computer> awaited = profile.computers().stream()
                .filter(one -> one.equals(chosen)
                        || !Presence.isUp(status, one)
                                && !Presence.members(status, one).isEmpty())
                .toList();
        return new ComputerRemoval(
                awaited, status.nodes().stream().filter(NodeInfo::isMissing).toList(), false);
    }

    private static void requireRoomForSales(ClusterStatus status, Computer chosen, boolean running, long othersUp) {
        if (status.auctions().stream().anyMatch(AuctionInfo::standsStill)) {
            throw refusal(
                    "A sale is waiting for a computer that is off. Switch that one on first, so that no bid is lost.");
        }
        long sales = status.auctions().stream()
                .filter(auction -> !auction.status().isOver())
                .count();
        if (running && sales > othersUp) {
            throw refusal(
                    "Each sale needs a computer until it has ended. End a sale or add a computer before you remove "
                            + chosen.name() + ".");
        }
    }

    private static EventException refusal(String message) {
        return new EventException(EventException.Kind.REFUSED, message);
    }

    /** Returns true if bids or payments may be lost, so that the user should confirm with care. */
    public boolean mayLoseData() {
        return !forgotten.isEmpty();
    }

    /** Says what the removal does, for the user to confirm. */
    public String consequences() {
        String names = Protection.names(computers);
        if (mayLoseData()) {
            return "The event continues without " + names
                    + ". Do this only if nobody is using Gavel there, or the event splits in two."
                    + " The latest bids and payments may exist only there, and would be lost. If you can, reconnect "
                    + names + " instead, or save the results first.";
        }
        return running
                ? names
                        + " hands its copies to the other computers. Leave it on until it is no longer listed, which takes about a minute."
                : "The event stops waiting for " + names + ". Nothing is lost.";
    }

    /** Forgets all nodes at once, because the ring evicts the rest as soon as it has a quorum again. */
    public CompletableFuture<Void> run(AuctionHouse house) {
        CompletableFuture<Void> done = CompletableFuture.allOf(
                forgotten.stream().map(node -> house.forget(node.uid())).toArray(CompletableFuture<?>[]::new));
        for (Computer computer : computers) {
            EventChange change = running ? computer.setLeaving(true) : new EventChange.RemoveComputer(computer.id());
            done = done.thenCompose(nothing -> house.changeEvent(change));
        }
        return done;
    }
}
