package org.gavel.node.event;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.node.files.AtomicFile;
import org.gavel.node.files.FileTrouble;
import org.gavel.node.pictures.PictureClient;
import org.gavel.node.pictures.StoredPicture;
import org.gavel.node.server.recovery.RestorableEvent;
import org.gavel.node.server.recovery.StoredEvent;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.NoClusterException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.host.disk.FileNames;
import org.gavel.protocol.host.disk.Fsync;
import org.gavel.protocol.wire.ClusterListing;
import org.gavel.protocol.wire.MalformedException;

/** Saves an event as one file. It reads over the network, so a desk can do that too, or else this computer's copy. */
public final class BackupSaver {
    /** The page for phones, which has the photos, starts some seconds after the nodes. */
    private static final int PAGE_ATTEMPTS = 20;

    private static final long PAGE_PAUSE_MS = 500;

    private final EventFolder folder;
    private final RestorableEvent event;
    private final Set<String> pictureIds;
    private final List<String> servers = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private int pictures;

    private interface CopyReader {
        StoredEvent read(EventFolder folder) throws IOException, MalformedException;
    }

    /** A snapshot that could not be restored must not replace an earlier backup, so it is checked first. */
    BackupSaver(EventFolder folder, EventSnapshot snapshot) {
        this.folder = folder;
        try {
            event = new RestorableEvent(snapshot);
        } catch (MalformedException e) {
            throw new IllegalStateException("the event has sent a state that cannot be read: " + e.getMessage(), e);
        }
        pictureIds = new TreeSet<>(event.directory().pictureIds());
    }

    /**
     * Saves a backup. It replaces an earlier one only when it is complete and has lost nothing, and never any other
     * file.
     *
     * @throws EventException with a message that can be shown as it is
     */
    public static SavedBackup save(EventFolder folder, Path file) throws InterruptedException {
        requireReplaceable(file, folder);
        if (folder.read().runsNodes() && !folder.isRunning()) {
            throw new EventException(
                    EventException.Kind.UNREACHABLE,
                    "The event is stopped on this computer. Resume it, and save the backup again.");
        }
        try (GavelClient client = EventClients.open(folder)) {
            BackupSaver saver;
            try {
                saver = new BackupSaver(folder, Waiting.on(client.eventSnapshot()));
            } catch (NoAnswerException | NoClusterException e) {
                if (folder.read().role() != ComputerRole.MEMBER) {
                    throw e;
                }
                return saveOwnCopy(folder, file, gaps(client));
            }
            return saver.write(file, saver.pictureIds.isEmpty() ? List.of() : awaitPages(client));
        } catch (RefusedException e) {
            throw new EventException(EventException.Kind.REFUSED, "No backup was saved: " + e.getMessage() + ".", e);
        } catch (ClientException e) {
            throw new EventException(
                    EventException.Kind.UNREACHABLE,
                    "No backup was saved, because the event or one of its sales is paused or too busy. Resume the"
                            + " event on its other computers or remove those that are gone, and try again.",
                    e);
        }
    }

    /** Returns the warnings that the results have. */
    private static List<String> gaps(GavelClient client) throws InterruptedException {
        try {
            return Waiting.on(client.ledger()).gaps();
        } catch (ClientException e) {
            return List.of();
        }
    }

    static SavedBackup saveOwnCopy(EventFolder folder, Path file, List<String> gaps) {
        return saveCopy(
                folder,
                file,
                LocalCopy::current,
                gaps.isEmpty()
                        ? List.of(
                                "The event is paused or busy, so this is this computer's copy. What was entered last may be missing.")
                        : gaps);
    }

    /** Saves what this computer had when it was removed from the event. */
    public static SavedBackup saveOldCopy(EventFolder folder, Path file) {
        requireReplaceable(file, folder);
        return saveCopy(
                folder,
                file,
                LocalCopy::beforeRemoval,
                List.of("This is this computer's old copy, without what the event has done since."
                        + " To read it, open the backup while the event is stopped, or on another network."));
    }

    private static SavedBackup saveCopy(EventFolder folder, Path file, CopyReader reader, List<String> warnings) {
        String unreadable =
                "No backup was saved, because this computer has no readable copy of the event. Save it on another of the event's computers.";
        try {
            StoredEvent stored = reader.read(folder);
            if (!stored.isRingWhole() || stored.isEmpty()) {
                throw new EventException(EventException.Kind.LOCAL, unreadable);
            }
            BackupSaver saver = new BackupSaver(folder, stored.salvage().snapshot());
            saver.warnings.addAll(warnings);
            stored.damagedSales()
                    .forEach(sale ->
                            saver.warnings.add("This computer lacks all or part of the sale '" + sale.title() + "'."));
            return saver.write(file, id -> LocalCopy.picture(folder, id));
        } catch (IOException | MalformedException e) {
            throw new EventException(EventException.Kind.LOCAL, unreadable, e);
        }
    }

    private static void requireReplaceable(Path file, EventFolder folder) {
        try {
            if (isTaken(file) && !BackupReader.opensWith(file, folder.passphrase())) {
                throw new EventException(
                        EventException.Kind.LOCAL,
                        SystemText.name(file) + " is not a backup of this event, or is damaged. Choose another name.");
            }
        } catch (IOException e) {
            throw unwritable(file, e);
        }
    }

    private static List<String> awaitPages(GavelClient client) throws InterruptedException {
        for (int attempt = 0; attempt < PAGE_ATTEMPTS; attempt++) {
            List<String> living = Waiting.on(client.currentWebDirectory().thenCompose(WebAddresses::living));
            if (!living.isEmpty()) {
                return living;
            }
            Thread.sleep(PAGE_PAUSE_MS);
        }
        throw noPage();
    }

    private static EventException noPage() {
        return new EventException(
                EventException.Kind.UNREACHABLE,
                "No backup was saved, because the page for phones, which has the photos, does not answer. Try again"
                        + " on a computer that keeps a copy of the event.");
    }

    /** Writes the file, with the pictures from these web nodes. */
    SavedBackup write(Path file, List<String> urls) {
        servers.addAll(urls);
        return write(file, this::download);
    }

    private SavedBackup write(Path file, Function<String, Optional<StoredPicture>> source) {
        boolean incomplete = !warnings.isEmpty();
        try {
            AtomicFile.writeDocument(file, out -> {
                writeTo(out, source);
                if (pictures < pictureIds.size() && isTaken(file)) {
                    throw new EventException(
                            EventException.Kind.LOCAL,
                            "No backup was saved, because some photos are on no computer that is on, and "
                                    + SystemText.name(file) + " may have them. Choose another name.");
                }
                if (isTaken(file) && !supersedes(file)) {
                    warnings.add("The earlier backup may have something that this one lacks, so it is kept as "
                            + SystemText.name(keep(file.toRealPath())) + ".");
                }
            });
        } catch (IOException e) {
            throw unwritable(file, e);
        }
        return new SavedBackup(file, pictures, pictureIds.size() - pictures, List.copyOf(warnings), incomplete);
    }

    /** A backup with a warning may be incomplete, so it never takes the place of another. */
    private boolean supersedes(Path file) {
        try (BackupReader earlier = BackupReader.open(file)) {
            return warnings.isEmpty()
                    && event.continues(earlier.readEvent(folder.passphrase()).event());
        } catch (EventException | MalformedException e) {
            return false;
        }
    }

    /** Gives a file an unused name with the same ending, so that a file chooser still offers it. */
    private static Path keep(Path file) throws IOException {
        for (int number = 1; ; number++) {
            String name = SystemText.name(file.getFileName()).replaceFirst("(\\.[^.]*)?$", "-earlier-" + number + "$0");
            Path kept = file.resolveSibling(SystemText.path(name).getFileName());
            if (!Files.exists(kept, LinkOption.NOFOLLOW_LINKS)) {
                FileNames.rename(file, kept, Fsync.SYSTEM);
                return kept;
            }
        }
    }

    /** A file chooser may leave an empty file behind. */
    private static boolean isTaken(Path file) throws IOException {
        return Files.exists(file) && !(Files.isRegularFile(file) && Files.size(file) == 0);
    }

    private void writeTo(OutputStream out, Function<String, Optional<StoredPicture>> source) throws IOException {
        SavedEvent saved = folder.read();
        BackupWriter writer = new BackupWriter(out, folder.passphrase());
        writer.writeEvent(
                saved.name(), ClusterListing.asTitle(event.title()).orElse(saved.title()), event.snapshot(), warnings);
        for (String id : pictureIds) {
            Optional<StoredPicture> picture = source.apply(id);
            if (picture.isPresent()) {
                writer.writePicture(picture.get());
                pictures++;
            }
        }
        writer.finish();
    }

    /** A web node that fails is not asked again, because it would delay every further picture. */
    private Optional<StoredPicture> download(String id) {
        for (String server : List.copyOf(servers)) {
            try {
                Optional<StoredPicture> picture = new PictureClient().download(server, id);
                if (picture.isPresent()) {
                    return picture;
                }
            } catch (IOException e) {
                servers.remove(server);
            }
        }
        if (servers.isEmpty()) {
            throw noPage();
        }
        return Optional.empty();
    }

    private static EventException unwritable(Path file, IOException cause) {
        return new EventException(
                EventException.Kind.LOCAL,
                "No backup was saved, because " + SystemText.name(file) + " cannot be written ("
                        + FileTrouble.reason(cause) + "). Choose another folder, or free some space.",
                cause);
    }
}
