package org.gavel.node.event;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.Waiting;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;

/**
 * Keeps this computer's entry in the event's profile true, and notices when staff remove it. On the computer that
 * created the event, it first gives the ring the title and the currency.
 */
final class Enrolment {
    /** A sale reports a new follower before that one is an acceptor, so all must be well this many times in a row. */
    private static final int STEADY_CHECKS = 3;

    private static final int CHECKS_MAX = 30;

    /** Waits between two checks. */
    interface Pause {
        void pass() throws InterruptedException;
    }

    private final EventFolder folder;
    private final AuctionHouse house;
    private final Computer.Platform platform;

    Enrolment(EventFolder folder, AuctionHouse house, Computer.Platform platform) {
        this.folder = folder;
        this.house = house;
        this.platform = platform;
    }

    /**
     * Does what is due. It may be repeated after any failure.
     *
     * @param nodes the IDs of this computer's nodes
     * @return false if the computer has been removed from the event
     */
    boolean update(List<Uid> nodes) throws InterruptedException {
        SavedEvent event = folder.read();
        if (event.role() == SavedEvent.Role.MEMBER) {
            return confirm(event, nodes);
        }
        ClusterStatus status = Waiting.on(house.status());
        if (nodes.stream().allMatch(node -> Presence.isUp(status, node))) {
            if (event.role() == SavedEvent.Role.CREATING) {
                describe(event);
            }
            Waiting.on(house.changeEvent(new EventChange.AddComputer(event.computer(), platform, nodes)));
            folder.write(folder.read().withRole(SavedEvent.Role.MEMBER));
        }
        return true;
    }

    private void describe(SavedEvent event) throws InterruptedException {
        Ledger ledger = Waiting.on(house.ledger());
        if (ledger.title().isEmpty()) {
            Waiting.on(house.record(ledger.changes().title(event.title()), ""));
        }
        Waiting.on(house.changeEvent(new EventChange.SetField(EventField.CURRENCY, event.currency())));
    }

    /** Any node may lag behind, so only a manager with a quorum can confirm that the entry is gone. */
    private boolean confirm(SavedEvent event, List<Uid> nodes) throws InterruptedException {
        Optional<Computer> listed = Waiting.on(house.webDirectory()).event().computer(event.computer());
        if (listed.isPresent() && listed.get().nodes().equals(nodes)
                || !Presence.hasQuorum(Waiting.on(house.status()))) {
            return true;
        }
        EventProfile current = Waiting.on(house.currentWebDirectory()).event();
        if (current.computer(event.computer()).isPresent()) {
            Waiting.on(house.changeEvent(new EventChange.AddComputer(event.computer(), platform, nodes)));
            return true;
        }
        return !current.isEvent();
    }

    /**
     * Stops the nodes one at a time, so that every group keeps its quorum, and makes this computer a desk.
     *
     * @return false if the event has not replaced a node, and so needs this computer's nodes again
     */
    boolean leave(List<Uid> nodes, Consumer<Uid> stop, Pause pause) throws InterruptedException {
        for (Uid node : nodes) {
            stop.accept(node);
            for (int checks = 0, steady = 0; steady < STEADY_CHECKS; checks++) {
                if (checks == CHECKS_MAX) {
                    return false;
                }
                pause.pass();
                steady = Waiting.on(house.status().handle((status, failure) -> failure == null && isReplaced(status, node)))
                        ? steady + 1
                        : 0;
            }
        }
        folder.write(folder.read().withRole(SavedEvent.Role.DESK));
        return true;
    }

    private static boolean isReplaced(ClusterStatus status, Uid node) {
        return Presence.hasQuorum(status)
                && status.nodes().stream().noneMatch(member -> member.uid().equals(node.toString()))
                && status.auctions().stream()
                        .filter(auction -> !auction.status().isOver())
                        .allMatch(auction -> auction.status() == AuctionStatus.RUNNING && auction.notice() == null);
    }
}
