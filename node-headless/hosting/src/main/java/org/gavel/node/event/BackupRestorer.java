package org.gavel.node.event;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.prompts.BackupEntry;
import org.gavel.protocol.identity.RestoredName;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.ClusterListing;

/**
 * Continues an event from a backup, on this computer alone. The event gets a new name, and with it a folder, a key and
 * a ring of its own, so it can neither overwrite the original nor merge with it. A failure is an {@link EventException}
 * whose message can be shown as it is.
 */
public final class BackupRestorer {
    private BackupRestorer() {}

    /** Refuses a file that is plainly not a whole backup, before anybody has to type a passphrase. */
    public static void check(Path file) {
        BackupReader.open(file).close();
    }

    /** Reads what has to be assessed before a backup is restored. */
    public static BackupEntry entry(Path file, Phrase passphrase) {
        try (BackupReader backup = BackupReader.open(file)) {
            backup.readEvent(passphrase);
            return new BackupEntry(backup.gaps());
        }
    }

    /**
     * Restores an event, and returns once it runs in the background. If it cannot start, it can be resumed later. What
     * was open waits in a break, because no guest is connected yet.
     */
    public static RestoredBackup restore(Events events, Path file, Phrase passphrase, EventNetwork network)
            throws InterruptedException {
        EventFolder folder;
        RestoredBackup restored;
        try (BackupReader backup = BackupReader.open(file)) {
            BackupReader.Contents contents = backup.readEvent(passphrase);
            requireNoneRunning(events.saved(), events.search(network), contents);
            LocalChecks.requireRoomAndPort(events.saved().folder(contents.name()), network);
            contents.event().pauseSales();
            folder = store(events.saved(), backup::readPicture, contents, passphrase, network);
            restored = new RestoredBackup(
                    folder.name(), backup.savedAt(), contents.event().openSales());
        }
        events.resume(folder, network, false);
        return restored;
    }

    /** Guests would bid in two events at once, whether the other is the original or another restored one. */
    static void requireNoneRunning(SavedEvents saved, List<ClusterListing> answering, BackupReader.Contents contents) {
        String original = RestoredName.original(contents.name());
        String title = "'" + contents.title() + "'";
        boolean runsHere = versions(saved, contents).anyMatch(EventFolder::isRunning);
        if (runsHere) {
            throw new EventException(
                    EventException.Kind.REFUSED,
                    title + " is running on this computer. To go back to an earlier state, stop the event on all its"
                            + " computers first.");
        }
        if (answering.stream().anyMatch(one -> RestoredName.original(one.name()).equals(original))) {
            throw new EventException(
                    EventException.Kind.REFUSED,
                    title + " is running on this network, and may have later bids. Join it instead,"
                            + " or stop it on all its computers first.");
        }
    }

    /** Returns the original and the events restored from it, as far as this computer has them. */
    private static Stream<EventFolder> versions(SavedEvents saved, BackupReader.Contents contents) {
        return saved.all(message -> {}).stream()
                .map(SavedEvent::name)
                .filter(name -> RestoredName.original(name).equals(RestoredName.original(contents.name())))
                .map(saved::folder);
    }

    /** Makes the backup an event of this computer that is not running yet. */
    static EventFolder store(
            SavedEvents saved,
            RestoredNode.Pictures pictures,
            BackupReader.Contents contents,
            Phrase passphrase,
            EventNetwork network)
            throws InterruptedException {
        versions(saved, contents).map(LocalCopy::lastPaddle).forEach(contents.event()::skipPaddlesTo);
        String name = saved.restoredName(contents.name());
        EventFolder folder = saved.folder(name);
        EventProfile profile = contents.event().directory().event();
        SavedEvent event = new SavedEvent(
                name,
                contents.title(),
                profile.get(EventField.CURRENCY),
                ComputerRole.CREATING,
                EventClients.newId(),
                network,
                System.currentTimeMillis(),
                webPort(profile, name, saved, network));
        try (UnfinishedFolder unfinished = UnfinishedFolder.create(folder)) {
            RestoredNode.write(unfinished.folder().nodeData(), pictures, contents.event(), network);
            folder.create(event, passphrase);
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
        return folder;
    }

    /** Printed cards name a port, so the event prefers that one, even if the stopped original has it too. */
    private static int webPort(EventProfile profile, String name, SavedEvents saved, EventNetwork network) {
        int printed;
        try {
            printed = URI.create(profile.get(EventField.PRINTED_URL)).getPort();
        } catch (IllegalArgumentException e) {
            printed = 0;
        }
        return printed >= WebPorts.FIRST && printed <= WebPorts.LAST
                ? printed
                : WebPorts.choose(name, saved.all(message -> {}), network.availableBind());
    }
}
