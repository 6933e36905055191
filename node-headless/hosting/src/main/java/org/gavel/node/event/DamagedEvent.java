package org.gavel.node.event;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.runtime.storage.FolderCheck;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.server.recovery.StoredEvent;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.NewerFormatException;
import org.gavel.protocol.host.disk.StoreContents;
import org.gavel.protocol.identity.RestoredName;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.wire.ClusterListing;
import org.gavel.protocol.wire.MalformedException;

/**
 * Explains what {@link FolderCheck} has found in an event's files. A node would set the damaged ones aside and wait for
 * the others, so without others it does not start until the user has seen what may be lost.
 */
final class DamagedEvent {
    /** The node itself asks about a copy, and the Overview deals with a doubt that a node has stored. */
    private static final Set<FolderCheck.Kind> NO_DAMAGE =
            EnumSet.of(FolderCheck.Kind.COPY, FolderCheck.Kind.INTERRUPTED, FolderCheck.Kind.STORED_DOUBT);

    private final EventFolder folder;
    private final StoreContents files;
    private final StoredEvent stored;
    private final List<FolderCheck.Finding> damage;

    private DamagedEvent(EventFolder folder, StoreContents files, FolderCheck check) throws MalformedException {
        damage = check.findings().stream()
                .filter(finding -> !NO_DAMAGE.contains(finding.kind()))
                .toList();
        this.folder = folder;
        this.files = files;
        stored = new StoredEvent(files);
    }

    /** Examines an event whose node is not running. A new event and a joining computer have nothing to lose. */
    static Optional<DamagedEvent> find(EventFolder folder) {
        SavedEvent event = folder.read();
        boolean restored = !RestoredName.original(folder.name()).equals(folder.name());
        if (event.role() != ComputerRole.MEMBER && !(restored && event.runsNodes())) {
            return Optional.empty();
        }
        // Version 0.4 saved the computer that restored an event as joining. Unlike a newcomer, it has the ring.
        return Optional.of(read(folder, folder.nodeData()))
                .filter(found -> event.role() != ComputerRole.JOINING || found.stored.isRingWhole())
                .filter(found -> !found.isConsistent() || !found.damage.isEmpty());
    }

    /** Returns true if a node could resume from the files, although they may not be its latest. */
    private boolean isConsistent() {
        return stored.isWhole() && NodeDataDirectory.hasIdentity(folder.nodeData());
    }

    /**
     * Throws if the event is damaged here, and no other node is known that could refill it.
     *
     * @param answering the events that run on the network
     * @param moved whether the user confirms that the event's folder was moved or restored on purpose
     */
    static void requireResumable(EventFolder folder, List<ClusterListing> answering, boolean moved) {
        if (answering.stream().noneMatch(listing -> listing.name().equals(folder.name()))) {
            find(folder)
                    .filter(damaged -> !(moved && damaged.isConsistent()))
                    .filter(damaged -> !damaged.hasOtherNodes())
                    .ifPresent(damaged -> {
                        throw damaged.report();
                    });
        }
    }

    /**
     * Returns true if files are damaged or gone. A computer that merely lags behind lacks only sales it has never
     * served.
     */
    static boolean isRefilled(EventFolder folder) {
        return find(folder)
                .filter(found -> !found.damage.isEmpty() || !NodeDataDirectory.hasIdentity(folder.nodeData()))
                .isPresent();
    }

    private static DamagedEvent read(EventFolder folder, Path nodeData) {
        try {
            return new DamagedEvent(
                    folder, StoreContents.read(nodeData.resolve(NodeDataDirectory.LOGS)), FolderCheck.of(nodeData, ""));
        } catch (NewerFormatException | NodeDataDirectory.RefusedException e) {
            throw new EventException(
                    EventException.Kind.LOCAL,
                    "A newer version of Gavel has saved this event. Install that version.",
                    e);
        } catch (IOException | MalformedException e) {
            throw unreadable(nodeData, e);
        }
    }

    private static EventException unreadable(Path nodeData, Exception cause) {
        String reason = cause instanceof IOException trouble ? FileTrouble.reason(trouble) : cause.getMessage();
        return new EventException(
                EventException.Kind.LOCAL,
                "The event in " + SystemText.name(nodeData) + " cannot be read (" + reason
                        + "). Check the disk and the folder's permissions, or open a backup.",
                cause);
    }

    /** The further nodes of an older event have their folders inside that of the first. */
    private boolean hasOtherNodes() {
        if (damage.isEmpty() && !stored.isRingWhole() && files.wasReplaced(Links.RING_GROUP)) {
            return true; // Only other nodes can have made this one give its log up.
        }
        if (stored.hasOtherNodes() || stored.isRingWhole() || !Files.isDirectory(folder.nodeData())) {
            return stored.hasOtherNodes();
        }
        try (Stream<Path> inside = Files.list(folder.nodeData())) {
            return inside.filter(NodeDataDirectory::hasIdentity)
                    .anyMatch(other -> read(folder, other).stored.sharesRing());
        } catch (IOException e) {
            throw unreadable(folder.nodeData(), e);
        }
    }

    private EventException report() {
        String others = stored.isRingWhole()
                ? ""
                : " If the event has other computers, resume it there first, and they repair this one.";
        return new EventException(
                stored.isEmpty() ? EventException.Kind.LOST : EventException.Kind.DAMAGED,
                "Files of '" + folder.read().title()
                        + "' are damaged or missing on this computer, so it has not started." + others + " " + losses()
                        + " The files stay in " + SystemText.name(folder.path()) + ".");
    }

    private String losses() {
        if (stored.isEmpty()) {
            return "Nothing can be read.";
        }
        List<String> sentences = new ArrayList<>();
        if (!stored.isRingWhole()) {
            sentences.add("Gavel can read " + Plurals.count(stored.sales(), "sale") + " and "
                    + Plurals.count(stored.ledgerEntries(), "entry", "entries")
                    + " of the ledger. Later guests, payments, photos and results of finished sales may be lost.");
        }
        for (StoredEvent.DamagedSale sale : stored.damagedSales()) {
            sentences.add("The sale '" + sale.title() + "' "
                    + sale.readable()
                            .map(state -> "can be read with "
                                    + Plurals.count(state.standing().bids(), "bid")
                                    + "; later bids and changes may be lost.")
                            .orElse("is lost, with its lots and bids."));
        }
        if (stored.isRingWhole()) {
            sentences.add(
                    sentences.isEmpty()
                            ? "No damage was found in the sales, guests and payments."
                            : "The guests, the payments and any other sales can be read.");
        }
        if (damage.stream()
                .anyMatch(finding -> finding.kind() == FolderCheck.Kind.CUT_SHORT
                        && finding.file().endsWith(FileStore.FACTS_FILE))) {
            sentences.add("The file " + FileStore.FACTS_FILE
                    + " has lost its end or is an older copy, so the latest changes may be lost.");
        }
        return String.join(" ", sentences);
    }

    void requireSomethingReadable() {
        if (stored.isEmpty()) {
            throw report();
        }
    }
}
