package org.gavel.desktop.model.event;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.StrayCopies;
import org.gavel.node.client.prompts.BackupEntry;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.node.event.Comparison;
import org.gavel.node.event.EventNetwork;
import org.gavel.node.event.LocalChecks;
import org.gavel.node.event.RestoredBackup;
import org.gavel.node.event.SavedBackup;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.wire.ClusterListing;

/**
 * Reaches this computer's events, which are named by their clusters. Except for {@link #health}, every method may block
 * for many seconds, and fails with a message that can be shown as it is.
 */
public interface EventAccess {
    /**
     * Returns the events, the one that was used last first.
     *
     * @param onUnreadable receives a message for each event that is left out
     */
    List<KnownEvent> all(Consumer<String> onUnreadable);

    /** An event that only another computer has stored in this user's home folder. */
    record Elsewhere(KnownEvent event, String computer) {}

    /** Returns those events. Only {@link #resumeCopy} acts on one. */
    default List<Elsewhere> ofOtherComputers() {
        return List.of();
    }

    /** Returns the event with this name or title. */
    KnownEvent find(String name);

    KnownEvent create(String title, String currency, EventNetwork network) throws InterruptedException;

    /** Joins an event. It also returns if the event has not admitted this computer yet, which is then a problem. */
    KnownEvent join(ClusterListing listing, Phrase passphrase, boolean withNodes, EventNetwork network)
            throws InterruptedException;

    KnownEvent resume(String name) throws InterruptedException;

    /** Resumes an event on another network, given in the form of {@code --bind}, and remembers the choice. */
    KnownEvent useNetwork(String name, String bind) throws InterruptedException;

    KnownEvent stop(String name) throws InterruptedException;

    /** Stops the event on this computer, and deletes all that this computer has of it. */
    void delete(String name) throws InterruptedException;

    /** Erases the guests' names with a client of its own, because the window replaces its client once they are gone. */
    StrayCopies eraseNames(String name) throws InterruptedException;

    /** Returns false once the event has been deleted or forgotten here. */
    boolean isRemembered(String name);

    /**
     * Resumes an event whose folder was copied or moved, after the user has confirmed that nobody uses the original.
     */
    KnownEvent resumeCopy(String name) throws InterruptedException;

    /** Continues what can be read of a damaged event, under the same name. The damaged files are set aside. */
    KnownEvent salvage(String name) throws InterruptedException;

    /** Lets a computer that has left the event store it again. Like {@link #join}, it need not be admitted yet. */
    KnownEvent rejoin(String name) throws InterruptedException;

    /** Compares this computer's unused logs with the event. The result is empty while the event is paused. */
    Optional<Comparison> compare(String name) throws InterruptedException;

    /** Records that the user has dealt with all that the comparison lists. */
    void dismiss(String name, Comparison comparison);

    SavedBackup saveBackup(String name, Path file) throws InterruptedException;

    /** Saves what this computer had when it was removed from the event. */
    SavedBackup saveOldCopy(String name, Path file) throws InterruptedException;

    /** A new event, and the backup that it continues. */
    record Restored(KnownEvent event, RestoredBackup backup) {}

    /** Continues an event from a backup, as a new event of this computer whose open sales are in a break. */
    Restored restore(Path file, Phrase passphrase, EventNetwork network) throws InterruptedException;

    /** Reads what has to be assessed before a backup is restored. */
    BackupEntry backupEntry(Path file, Phrase passphrase);

    /** Asks an event how its computers are doing. */
    default CompletableFuture<EventHealth> health(AuctionHouse house, Uid own) {
        return EventHealth.read(house, own, WebAddresses::storedPictures);
    }

    /** Returns what closing the app may do to an event that it has started on this system. */
    static Optional<String> warningBeforeQuitting(Computer.Platform platform) {
        return LocalChecks.beforeQuitting(platform);
    }
}
