package org.gavel.node.client.event;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.ClusterListing;

/**
 * Keeps this computer's entry in the event's profile true, and hands its replicas over when staff remove it. On the
 * computer that created the event, it first gives the ring the title and the currency.
 *
 * <p>Its owner repeats three steps until the role is that of a desk. It calls {@link #check} and awaits the result,
 * which may be a failure. It then saves the role, the title and the currency, and runs all nodes but the
 * {@link #stoppedNodes}. Last, it waits for {@link #pauseMs}.
 */
public final class Enrolment {
    /** A manager and three nodes, which serve all sales, let one computer work alone. */
    public static final int NODES_PER_COMPUTER = 4;

    private static final long JOINING_PAUSE_MS = 200;
    private static final long MEMBER_PAUSE_MS = 2_000;

    /** Reading the title means reading the ledger, so only one check in this many does it. */
    private static final int CHECKS_PER_COPY = 15;

    private final Uid id;
    private final Computer.Platform platform;
    private final List<Uid> nodes;
    private final PhotoHandover photos;
    private volatile boolean photosStuck;
    private ComputerRole role;
    private String title;
    private String currency;
    private long checks;
    /** The handover in progress, or null. */
    private Handover handover;

    /** What staff have asked for, once the event has replaced all nodes of this computer. */
    private Departure departure = Departure.KEEP_COPIES;

    /** Continues from what the computer has saved. */
    public Enrolment(
            Uid id,
            Computer.Platform platform,
            List<Uid> nodes,
            ComputerRole role,
            String title,
            String currency,
            PhotoHandover photos) {
        this.photos = photos;
        this.id = id;
        this.platform = platform;
        this.nodes = List.copyOf(nodes);
        this.role = role;
        this.title = title;
        this.currency = currency;
    }

    public ComputerRole role() {
        return role;
    }

    public String title() {
        return title;
    }

    public String currency() {
        return currency;
    }

    /** Returns what a computer that has become a desk must do with its data. It keeps it unless told otherwise. */
    public Departure departure() {
        return departure;
    }

    /** Returns true while this computer cannot leave, because no other one takes its photos. */
    public boolean arePhotosStuck() {
        return photosStuck;
    }

    public List<Uid> stoppedNodes() {
        return role == ComputerRole.DESK ? nodes : handover == null ? List.of() : handover.stoppedNodes();
    }

    public long pauseMs() {
        return role == ComputerRole.MEMBER ? MEMBER_PAUSE_MS : JOINING_PAUSE_MS;
    }

    /** Does what is due. It may be repeated after any failure, also with another client. */
    public CompletableFuture<Void> check(AuctionHouse house) {
        return switch (role) {
            case CREATING, JOINING -> house.status().thenCompose(status -> enrol(house, new Presence(status)));
            case MEMBER -> handover == null ? checkEntry(house) : handOver(house);
            case DESK -> completedFuture(null);
        };
    }

    private CompletableFuture<Void> enrol(AuctionHouse house, Presence presence) {
        if (!nodes.stream().allMatch(presence::isUp)) {
            return completedFuture(null);
        }
        CompletableFuture<Void> described = role == ComputerRole.CREATING ? describe(house) : completedFuture(null);
        return described.thenCompose(nothing -> list(house, Departure.NONE)).thenRun(() -> role = ComputerRole.MEMBER);
    }

    private CompletableFuture<Void> describe(AuctionHouse house) {
        return house.ledger()
                .thenCompose(ledger -> ledger.title().isEmpty()
                        ? house.record(ledger.changes().title(title), "")
                        : completedFuture(ledger))
                .thenCompose(ledger -> house.changeEvent(new EventChange.SetField(EventField.CURRENCY, currency)));
    }

    private CompletableFuture<Void> list(AuctionHouse house, Departure way) {
        return house.changeEvent(new EventChange.PutComputer(id, platform, nodes, way));
    }

    /** Any node may lag behind, so only a manager with a quorum can confirm that the entry needs attention. */
    private CompletableFuture<Void> checkEntry(AuctionHouse house) {
        return house.webDirectory().thenCompose(directory -> {
            if (ownEntry(directory.event()).filter(own -> !own.leaving()).isPresent()) {
                return checks++ % CHECKS_PER_COPY == 0
                        ? copyDescription(house, directory.event())
                        : completedFuture(null);
            }
            return house.status()
                    .thenCompose(status -> status.quorums().writable()
                            ? house.currentWebDirectory().thenCompose(current -> correctEntry(house, current.event()))
                            : completedFuture(null));
        });
    }

    /** Returns this computer's entry if it has the right nodes. */
    private Optional<Computer> ownEntry(EventProfile profile) {
        return profile.computer(id).filter(listed -> listed.nodes().equals(nodes));
    }

    /** Updates the title and the currency that this computer shows while the event is stopped. */
    private CompletableFuture<Void> copyDescription(AuctionHouse house, EventProfile profile) {
        currency = profile.get(EventField.CURRENCY);
        return house.ledger()
                .thenAccept(
                        ledger -> title = ClusterListing.asTitle(ledger.title()).orElse(title));
    }

    private CompletableFuture<Void> correctEntry(AuctionHouse house, EventProfile profile) {
        if (profile.isEvent() && ownEntry(profile).isEmpty()) {
            // A computer that was removed while it was off has members in the ring again, so it has to hand over too.
            return list(house, profile.computer(id).map(Computer::departure).orElse(Departure.KEEP_COPIES));
        }
        if (ownEntry(profile).filter(Computer::leaving).isPresent()) {
            handover = new Handover(nodes);
        }
        return completedFuture(null);
    }

    /** Staff may have given this computer up while it could not hear them, and then the event no longer lists it. */
    private CompletableFuture<Void> leave(AuctionHouse house) {
        return house.currentWebDirectory()
                .thenCompose(directory -> {
                    departure = directory
                            .event()
                            .computer(id)
                            .map(Computer::departure)
                            .orElse(Departure.KEEP_COPIES);
                    return photos.run(directory, id);
                })
                .thenCompose(handedOver -> {
                    photosStuck = !handedOver && departure != Departure.KEEP_COPIES;
                    return photosStuck
                            ? completedFuture(null)
                            : house.changeEvent(new EventChange.RemoveComputer(id))
                                    .thenRun(() -> role = ComputerRole.DESK);
                });
    }

    private CompletableFuture<Void> handOver(AuctionHouse house) {
        // The stopped nodes may be the only ones that are left to answer.
        CompletableFuture<ClusterStatus> answer = house.status().whenComplete((status, failure) -> {
            if (failure != null) {
                handover = null;
            }
        });
        return answer.thenCompose(status -> switch (handover.check(new Presence(status))) {
            case UNDER_WAY -> completedFuture(null);
            case COMPLETE -> leave(house);
            case INTERRUPTED -> {
                handover = null;
                yield completedFuture(null);
            }
            case IMPOSSIBLE -> {
                handover = null;
                yield list(house, Departure.NONE);
            }
        });
    }
}
