package org.gavel.node.event;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.catalogue.pictures.StoredPicture;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.server.recovery.StoredEvent;
import org.gavel.node.server.context.StoredAuctions;
import org.gavel.node.text.FileTrouble;
import org.gavel.node.text.SystemText;
import org.gavel.node.web.pictures.PictureStore;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.host.disk.LeftoverFiles;
import org.gavel.protocol.host.disk.NewerFormatException;
import org.gavel.protocol.host.disk.StoreContents;
import org.gavel.protocol.identity.RestoredName;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.ClusterListing;
import org.gavel.protocol.wire.MalformedException;

/**
 * An event whose files on this computer are damaged or missing. A node would set them aside and ask the others, so
 * without others it must not start. What can be read is continued like a backup, and the files stay as they are.
 */
final class DamagedEvent {
    private final EventFolder folder;
    private final StoreContents files;
    private final StoredEvent stored;

    private DamagedEvent(EventFolder folder, StoreContents files) throws MalformedException {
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
                .filter(found -> !found.isConsistent() || found.files.isBehindCheckpoint());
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
     * Tells the user of damage that the others will repair. It must follow {@link #requireResumable}.
     *
     * @param mayGiveUpCopy whether another computer is answering, and the user has not vouched for these files
     */
    static void prepareRefill(EventFolder folder, boolean mayGiveUpCopy) {
        find(folder).ifPresent(damaged -> damaged.prepareRefill(mayGiveUpCopy));
    }

    private void prepareRefill(boolean mayGiveUpCopy) {
        boolean isCutShort = files.isBehindCheckpoint() && mayGiveUpCopy;
        if (isCutShort) {
            // A node would refuse the file as a copy. Without it, the node gives up its votes and catches up.
            try {
                LeftoverFiles.setAsideDamaged(
                        folder.nodeData().resolve(NodeDataDirectory.LOGS).resolve(FileStore.FACTS_FILE), Fsync.SYSTEM);
            } catch (IOException e) {
                throw folder.unwritable(e);
            }
        }
        if (isCutShort || hasLostALog()) {
            folder.addNotice(LocalChecks.REFILLED);
        }
    }

    /** A computer that merely lags behind lacks only sales that it has never served. */
    private boolean hasLostALog() {
        return !NodeDataDirectory.hasIdentity(folder.nodeData())
                || !files.isWhole(FileStore.FACTS)
                || !files.isWhole(Links.RING_GROUP)
                || !stored.damagedSales().isEmpty()
                        && new StoredAuctions(files.store())
                                .load().stream().anyMatch(sale -> !files.isWhole(sale.number()));
    }

    private static DamagedEvent read(EventFolder folder, Path nodeData) {
        try {
            return new DamagedEvent(folder, StoreContents.read(nodeData.resolve(NodeDataDirectory.LOGS)));
        } catch (NewerFormatException e) {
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
        if (files.awaitsRefill(Links.RING_GROUP)) {
            return true; // Only other nodes can have made this one leave the ring.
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
            sentences.add("Gavel can read " + count(stored.sales(), "sale", "sales") + " and "
                    + count(stored.ledgerEntries(), "entry", "entries")
                    + " of the ledger. Later guests, payments, photos and results of finished sales may be lost.");
        }
        for (StoredEvent.DamagedSale sale : stored.damagedSales()) {
            sentences.add("The sale '" + sale.title() + "' "
                    + sale.readable()
                            .map(state ->
                                    "can be read with " + count(state.standing().bids(), "bid", "bids")
                                            + "; later bids and changes may be lost.")
                            .orElse("is lost, with its lots and bids."));
        }
        if (stored.isRingWhole()) {
            sentences.add(
                    sentences.isEmpty()
                            ? "No damage was found in the sales, guests and payments."
                            : "The guests, the payments and any other sales can be read.");
        }
        if (files.isBehindCheckpoint()) {
            sentences.add("The file " + FileStore.FACTS_FILE
                    + " has lost its end or is an older copy, so the latest changes may be lost.");
        }
        return String.join(" ", sentences);
    }

    private static String count(long number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }

    /** Saves what can be read as a new event of this computer, which is not running yet. */
    EventFolder salvage(List<ClusterListing> answering, EventNetwork network) throws InterruptedException {
        if (stored.isEmpty()) {
            throw report();
        }
        try {
            BackupReader.Contents contents =
                    new BackupReader.Contents(folder.name(), folder.read().title(), stored.salvage());
            BackupRestorer.requireNoneRunning(folder.siblings(), answering, contents);
            PictureStore pictures = PictureStore.inDataFolder(folder.nodeData());
            Iterator<String> ids = pictures.completeIds().iterator();
            List<String> lost = new ArrayList<>();
            EventFolder salvaged = BackupRestorer.store(
                    folder.siblings(), () -> nextReadable(pictures, ids, lost), contents, folder.passphrase(), network);
            if (!stored.isRingWhole()) {
                // The ring may have lost the currency, which this computer then gives it again.
                salvaged.write(salvaged.read()
                        .describedAs(contents.title(), folder.read().currency()));
            }
            if (!lost.isEmpty()) {
                salvaged.addNotice("Gavel left out " + count(lost.size(), "photo", "photos")
                        + " that it could not read. Look through the lots, and add what is missing.");
            }
            return salvaged;
        } catch (IOException | MalformedException e) {
            throw unreadable(folder.nodeData(), e);
        }
    }

    private static Optional<StoredPicture> nextReadable(
            PictureStore pictures, Iterator<String> ids, List<String> lost) {
        while (ids.hasNext()) {
            String id = ids.next();
            try {
                return Optional.of(pictures.read(id));
            } catch (IOException e) {
                lost.add(id);
            }
        }
        return Optional.empty();
    }
}
