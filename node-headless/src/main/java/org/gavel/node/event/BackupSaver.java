package org.gavel.node.event;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.gavel.node.catalogue.pictures.PictureClient;
import org.gavel.node.catalogue.pictures.StoredPicture;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.node.server.RestorableEvent;
import org.gavel.node.text.AtomicFile;
import org.gavel.node.text.FileTrouble;
import org.gavel.node.text.SystemText;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.wire.ClusterListing;
import org.gavel.protocol.wire.MalformedException;

/** Saves a running event as one file. It reads everything over the network, so a desk can do that too. */
public final class BackupSaver {
    /** The page for phones, which has the photos, starts some seconds after the nodes. */
    private static final int PAGE_ATTEMPTS = 20;

    private static final long PAGE_PAUSE_MS = 500;

    private final EventFolder folder;
    private final RestorableEvent event;
    private final Set<String> pictureIds;
    private final List<String> servers = new ArrayList<>();
    private int pictures;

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
     * Saves a backup. It replaces an earlier one only when it is complete, and never any other file.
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
            BackupSaver saver = new BackupSaver(folder, Waiting.on(client.call(AuctionClient::eventSnapshot)));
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
        try {
            AtomicFile.writeDocument(file, out -> {
                writeTo(out);
                if (pictures < pictureIds.size() && isTaken(file)) {
                    throw new EventException(
                            EventException.Kind.LOCAL,
                            "No backup was saved, because some photos are on no computer that is on, and "
                                    + SystemText.name(file) + " may have them. Choose another name.");
                }
            });
        } catch (IOException e) {
            throw unwritable(file, e);
        }
        return new SavedBackup(file, pictures, pictureIds.size() - pictures);
    }

    /** A file chooser may leave an empty file behind. */
    private static boolean isTaken(Path file) throws IOException {
        return Files.exists(file) && !(Files.isRegularFile(file) && Files.size(file) == 0);
    }

    private void writeTo(OutputStream out) throws IOException {
        SavedEvent saved = folder.read();
        BackupWriter writer = new BackupWriter(out, folder.passphrase());
        writer.writeEvent(saved.name(), ClusterListing.asTitle(event.title()).orElse(saved.title()), event.snapshot());
        for (String id : pictureIds) {
            Optional<StoredPicture> picture = download(id);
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
