package org.gavel.node.client.event;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.Census;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.ClusterListing;

/**
 * Lists this computer in the event's profile, which gives it its vote, and takes it off the list once it has handed
 * over. On the computer that created the event, it first gives the ring the title, the currency and the language.
 *
 * <p>Its owner repeats three steps until the role is that of a desk. It calls {@link #check} and awaits the result,
 * which may be a failure. It then saves the role, the title and the currency, and runs all nodes but the
 * {@link #stoppedNodes}. Last, it waits for {@link #pauseMs}.
 */
public final class Enrolment {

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
    private Locale locale = Locale.ENGLISH;
    private long checks;
    private boolean listed;
    private List<Uid> retired = List.of();

    /** What staff have asked for, once the other computers have everything that this one has. */
    private Departure departure = Departure.KEEP_COPIES;

    /**
     * Continues from what the computer has saved.
     *
     * @param nodes its node, followed by any that an earlier version has left
     */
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

    /** Returns true if this enrolment is for a computer that votes with this node. */
    public boolean isOf(Uid node) {
        return nodes.get(0).equals(node);
    }

    public ComputerRole role() {
        return role;
    }

    /**
     * Returns true if the event has listed this joining computer. Its owner saves that, or a restart would undo a
     * removal.
     */
    public boolean isListed() {
        return listed && role == ComputerRole.JOINING;
    }

    /** Continues with what {@link #isListed} returned before a restart. */
    public void resume(boolean wasListed) {
        listed = wasListed;
    }

    /** Sets the language and region that the event gets if it is new. A restored one keeps its own. */
    public void createWith(Locale own) {
        locale = own;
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

    /** Returns the nodes that no group will ever need again. */
    public List<Uid> stoppedNodes() {
        return role == ComputerRole.DESK ? nodes : retired;
    }

    public long pauseMs() {
        return role == ComputerRole.MEMBER ? MEMBER_PAUSE_MS : JOINING_PAUSE_MS;
    }

    /** Does what is due. It may be repeated after any failure, also with another client. */
    public CompletableFuture<Void> check(AuctionHouse house) {
        return switch (role) {
            case CREATING -> house.status().thenCompose(status -> create(house, Presence.of(Census.of(status))));
            case JOINING -> correctEntry(house);
            case MEMBER -> checkEntry(house);
            case DESK -> completedFuture(null);
        };
    }

    private CompletableFuture<Void> create(AuctionHouse house, Presence presence) {
        return presence.isUp(nodes.get(0))
                ? describe(house).thenCompose(nothing -> list(house)).thenRun(() -> role = ComputerRole.MEMBER)
                : completedFuture(null);
    }

    private CompletableFuture<Void> describe(AuctionHouse house) {
        return house.ledger()
                .thenCompose(ledger -> ledger.title().isEmpty()
                        ? setLocale(house)
                                .thenCompose(
                                        nothing -> house.record(ledger.changes().title(title), ""))
                        : completedFuture(ledger))
                .thenCompose(ledger -> house.changeEvent(new EventChange.SetField(EventField.CURRENCY, currency)));
    }

    private CompletableFuture<Void> setLocale(AuctionHouse house) {
        return locale.equals(Locale.ENGLISH)
                ? completedFuture(null)
                : house.changeEvent(new EventChange.SetField(EventField.LANGUAGE, locale.toLanguageTag()));
    }

    private CompletableFuture<Void> list(AuctionHouse house) {
        return house.changeEvent(new EventChange.PutComputer(id, platform, nodes, Departure.NONE));
    }

    private CompletableFuture<Void> checkEntry(AuctionHouse house) {
        return house.webDirectory().thenCompose(directory -> {
            Optional<Computer> own = directory.event().computer(id).filter(entry -> entry.votesWith(nodes.get(0)));
            if (own.isEmpty()) {
                return correctEntry(house);
            }
            retired = nodes.stream()
                    .filter(node -> retired.contains(node) || !own.get().nodes().contains(node))
                    .toList();
            return checks++ % CHECKS_PER_COPY == 0 ? copyDescription(house, directory.event()) : completedFuture(null);
        });
    }

    /** Updates the title and the currency that this computer shows while the event is stopped. */
    private CompletableFuture<Void> copyDescription(AuctionHouse house, EventProfile profile) {
        return house.title().thenCompose(latest -> {
            if (latest.isEmpty()) {
                return describe(house); // The event has continued without any log of its ring.
            }
            currency = profile.get(EventField.CURRENCY);
            title = ClusterListing.asTitle(latest).orElse(title);
            return completedFuture(null);
        });
    }

    /** Any node may lag behind, so only a manager with a quorum can confirm that the entry needs attention. */
    private CompletableFuture<Void> correctEntry(AuctionHouse house) {
        return house.census()
                .thenApply(Presence::of)
                .thenCompose(presence -> presence.isWritable()
                        ? house.currentWebDirectory().thenCompose(directory -> correctEntry(house, presence, directory))
                        : completedFuture(null));
    }

    private CompletableFuture<Void> correctEntry(AuctionHouse house, Presence presence, WebDirectory directory) {
        EventProfile profile = directory.event();
        Computer own = profile.computer(id).orElse(null);
        // After two separate continuations, the ring that has answered may be the one that is about to give way.
        if (presence.census().copies().stream()
                .anyMatch(copy -> nodes.contains(copy.nodeId())
                        && copy.state() != CopyStatus.State.NO_MEMBER
                        && EpochGeneration.isHigher(
                                copy.epoch(), directory.position().epoch()))) {
            return completedFuture(null);
        }
        // An event that version 0.4 has restored lists no computer, and its own node is joining.
        if (!profile.isEvent() && !presence.isUp(nodes.get(0))) {
            return completedFuture(null);
        }
        if (own == null && role == ComputerRole.JOINING && !listed) {
            return list(house).thenRun(() -> listed = true);
        }
        listed = true;
        if (own == null) {
            return nodes.stream().anyMatch(presence::isMember)
                    ? completedFuture(null)
                    : leave(house, directory, departure);
        } else if (own.leaving() && profile.computers().size() > 1) {
            return own.nodes().isEmpty() ? leave(house, directory, own.departure()) : completedFuture(null);
        } else if (!own.votesWith(nodes.get(0))) {
            return list(house); // The node has a new ID, or no computer is left to hand over to.
        } else if (presence.isUp(nodes.get(0))) {
            role = ComputerRole.MEMBER;
        }
        return completedFuture(null);
    }

    /** A computer that keeps its copies offers its photos too, but does not wait until they are taken. */
    private CompletableFuture<Void> leave(AuctionHouse house, WebDirectory directory, Departure way) {
        retired = nodes;
        return photos.run(directory, id).thenCompose(handedOver -> {
            photosStuck = !handedOver && way != Departure.KEEP_COPIES;
            if (photosStuck) {
                return completedFuture(null);
            }
            departure = way;
            return house.changeEvent(new EventChange.RemoveComputer(id)).thenRun(() -> role = ComputerRole.DESK);
        });
    }
}
