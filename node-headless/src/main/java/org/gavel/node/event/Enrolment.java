package org.gavel.node.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
import org.gavel.protocol.wire.ClusterListing;

/**
 * Keeps this computer's entry in the event's profile true, and hands its replicas over when staff remove it. On the
 * computer that created the event, it first gives the ring the title and the currency.
 */
final class Enrolment {
    /** A sale reports a new follower before that one is an acceptor, so all must be well this many times in a row. */
    private static final int STEADY_CHECKS = 3;

    private static final int CHECKS_MAX = 30;

    /** Reading the title means reading the ledger, so only one update in this many does it. */
    private static final int UPDATES_PER_COPY = 15;

    /** Waits between two checks. */
    interface Pause {
        void pass() throws InterruptedException;
    }

    private final EventFolder folder;
    private final AuctionHouse house;
    private final Computer.Platform platform;
    private long updates;

    Enrolment(EventFolder folder, AuctionHouse house, Computer.Platform platform) {
        this.folder = folder;
        this.house = house;
        this.platform = platform;
    }

    /** Stops and starts this computer's nodes. */
    interface Switch {
        void set(Uid node, boolean on);
    }

    /**
     * Does what is due. It may be repeated after any failure.
     *
     * @param nodes the IDs of this computer's nodes
     * @return this computer's role afterwards, which is that of a desk once it has left
     */
    SavedEvent.Role update(List<Uid> nodes, Switch power, Pause pause) throws InterruptedException {
        SavedEvent event = folder.read();
        if (event.role() != SavedEvent.Role.MEMBER) {
            return enrol(event, nodes);
        }
        Optional<Computer> leaving = confirm(event.computer(), nodes).filter(Computer::leaving);
        if (leaving.isPresent()) {
            return leave(leaving.get(), power, pause);
        }
        if (updates++ % UPDATES_PER_COPY == 0) {
            copyDescription();
        }
        return event.role();
    }

    /** Updates the title and the currency that this computer shows while the event is stopped. */
    private void copyDescription() throws InterruptedException {
        EventProfile profile = Waiting.on(house.webDirectory()).event();
        Optional<String> title =
                ClusterListing.asTitle(Waiting.on(house.ledger()).title());
        SavedEvent saved = folder.read();
        SavedEvent copy = saved.describedAs(title.orElse(saved.title()), profile.get(EventField.CURRENCY));
        if (profile.isEvent() && !copy.equals(saved)) {
            folder.write(copy);
        }
    }

    private SavedEvent.Role enrol(SavedEvent event, List<Uid> nodes) throws InterruptedException {
        ClusterStatus status = Waiting.on(house.status());
        if (!nodes.stream().allMatch(node -> Presence.isUp(status, node))) {
            return event.role();
        }
        if (event.role() == SavedEvent.Role.CREATING) {
            describe(event);
        }
        Waiting.on(house.changeEvent(new EventChange.PutComputer(event.computer(), platform, nodes)));
        return become(SavedEvent.Role.MEMBER);
    }

    private SavedEvent.Role become(SavedEvent.Role role) {
        folder.write(folder.read().withRole(role));
        return role;
    }

    private void describe(SavedEvent event) throws InterruptedException {
        Ledger ledger = Waiting.on(house.ledger());
        if (ledger.title().isEmpty()) {
            Waiting.on(house.record(ledger.changes().title(event.title()), ""));
        }
        Waiting.on(house.changeEvent(new EventChange.SetField(EventField.CURRENCY, event.currency())));
    }

    /**
     * Corrects this computer's entry, and returns it if it has changed or says that the computer is leaving. Any node
     * may lag behind, so only a manager with a quorum can confirm that.
     */
    private Optional<Computer> confirm(Uid id, List<Uid> nodes) throws InterruptedException {
        boolean isUsual = Waiting.on(house.webDirectory())
                .event()
                .computer(id)
                .filter(listed -> listed.nodes().equals(nodes) && !listed.leaving())
                .isPresent();
        if (isUsual || !Presence.hasQuorum(Waiting.on(house.status()))) {
            return Optional.empty();
        }
        EventProfile current = Waiting.on(house.currentWebDirectory()).event();
        if (!current.isEvent()) {
            return Optional.empty();
        }
        // A computer that was removed while it was off has members in the ring again, so it has to hand over too.
        boolean leaving = current.computer(id).map(Computer::leaving).orElse(true);
        Waiting.on(house.changeEvent(new EventChange.PutComputer(id, platform, nodes, leaving)));
        return Waiting.on(house.currentWebDirectory()).event().computer(id);
    }

    /**
     * Stops the nodes one at a time, so that every group keeps its quorum. If one is not replaced, the computer stays.
     */
    private SavedEvent.Role leave(Computer own, Switch power, Pause pause) throws InterruptedException {
        List<Uid> stopped = new ArrayList<>();
        while (awaitReplacement(stopped, pause)) {
            if (stopped.size() == own.nodes().size()) {
                Waiting.on(house.changeEvent(new EventChange.RemoveComputer(own.id())));
                return become(SavedEvent.Role.DESK);
            }
            Uid next = own.nodes().get(stopped.size());
            power.set(next, false);
            stopped.add(next);
        }
        own.nodes().forEach(node -> power.set(node, true));
        Waiting.on(house.changeEvent(own.setLeaving(false)));
        return SavedEvent.Role.MEMBER;
    }

    private boolean awaitReplacement(List<Uid> stopped, Pause pause) throws InterruptedException {
        int steady = 0;
        for (int checks = 0; checks < CHECKS_MAX && steady < STEADY_CHECKS; checks++) {
            pause.pass();
            boolean isWell =
                    Waiting.on(house.status().handle((status, failure) -> failure == null && isWell(status, stopped)));
            steady = isWell ? steady + 1 : 0;
        }
        return steady == STEADY_CHECKS;
    }

    private static boolean isWell(ClusterStatus status, List<Uid> stopped) {
        return Presence.hasQuorum(status)
                && status.nodes().stream().noneMatch(member -> stopped.contains(Uid.parseHex(member.uid())))
                && status.auctions().stream()
                        .filter(auction -> !auction.status().isOver())
                        .allMatch(auction -> auction.status() == AuctionStatus.RUNNING && auction.notice() == null);
    }
}
