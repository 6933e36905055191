package org.gavel.desktop.model.event;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.event.StrayCopies;
import org.gavel.node.client.prompts.BackupEntry;
import org.gavel.node.event.BackupRestorer;
import org.gavel.node.event.BackupSaver;
import org.gavel.node.event.Comparison;
import org.gavel.node.event.EventClients;
import org.gavel.node.event.EventException;
import org.gavel.node.event.EventFolder;
import org.gavel.node.event.EventNetwork;
import org.gavel.node.event.Events;
import org.gavel.node.event.LocalChecks;
import org.gavel.node.event.RestoredBackup;
import org.gavel.node.event.SavedBackup;
import org.gavel.node.event.SavedEvent;
import org.gavel.node.event.ServiceState;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.ClusterListing;

/** The events in this user's folder, through the same code that the terminal uses. */
public final class LocalEvents implements EventAccess {
    private final Events events;
    private final AtomicInteger dismissals = new AtomicInteger();

    public LocalEvents(Events events) {
        this.events = events;
    }

    @Override
    public List<KnownEvent> all(Consumer<String> onUnreadable) {
        List<KnownEvent> all = new ArrayList<>();
        for (SavedEvent event : events.saved().all(onUnreadable)) {
            try {
                all.add(find(event.name()));
            } catch (EventException e) {
                onUnreadable.accept(e.getMessage());
            }
        }
        return all;
    }

    @Override
    public List<Elsewhere> ofOtherComputers() {
        List<Elsewhere> all = new ArrayList<>();
        for (EventFolder folder : events.saved().ofOtherComputers()) {
            try {
                KnownEvent event = new KnownEvent(
                        folder.read(), folder.passphrase(), "", false, List.of(), List.of(), UnusedLogs.NONE);
                all.add(new Elsewhere(event, folder.otherComputer()));
            } catch (EventException e) {
                continue; // Its own computer reports the damage.
            }
        }
        return all;
    }

    @Override
    public KnownEvent find(String name) {
        return read(events.saved().find(name));
    }

    private KnownEvent read(EventFolder folder) {
        return new KnownEvent(
                folder.read(),
                folder.passphrase(),
                folder.bind(),
                folder.isRunning(),
                LocalChecks.problems(folder),
                LocalNetwork.all(),
                new UnusedLogs(
                        folder.hasOldCopies() ? Optional.of(LocalChecks.oldCopy(folder)) : Optional.empty(),
                        Comparison.isDue(folder),
                        dismissals.get()));
    }

    @Override
    public KnownEvent create(String title, String currency, EventNetwork network) throws InterruptedException {
        return read(events.create(title, currency, network));
    }

    @Override
    public KnownEvent join(ClusterListing listing, Phrase passphrase, boolean withNodes, EventNetwork network)
            throws InterruptedException {
        try {
            return read(events.join(listing, passphrase, withNodes, network));
        } catch (EventException e) {
            return awaitingAdmission(listing.name(), e);
        }
    }

    @Override
    public KnownEvent resume(String name) throws InterruptedException {
        return useNetwork(name, events.saved().find(name).read().network().bind());
    }

    @Override
    public KnownEvent useNetwork(String name, String bind) throws InterruptedException {
        try {
            EventFolder folder = events.saved().find(name);
            events.resume(folder, folder.read().network().withBind(bind), false);
            return find(name);
        } catch (EventException e) {
            return awaitingAdmission(name, e);
        }
    }

    @Override
    public KnownEvent resumeCopy(String name) throws InterruptedException {
        EventFolder folder = events.saved().findMoved(name);
        events.resume(folder, folder.read().network(), true);
        return read(folder);
    }

    @Override
    public KnownEvent salvage(String name) throws InterruptedException {
        EventFolder folder = events.saved().find(name);
        events.salvage(folder, folder.read().network());
        return read(folder);
    }

    @Override
    public KnownEvent rejoin(String name) throws InterruptedException {
        try {
            events.rejoin(events.saved().find(name));
            return find(name);
        } catch (EventException e) {
            return awaitingAdmission(name, e);
        }
    }

    @Override
    public Optional<Comparison> compare(String name) throws InterruptedException {
        return Comparison.make(events.saved().find(name), MoneyFormat.notation());
    }

    @Override
    public void dismiss(String name, Comparison comparison) {
        comparison.dismiss(events.saved().find(name));
        dismissals.incrementAndGet();
    }

    @Override
    public SavedBackup saveBackup(String name, Path file) throws InterruptedException {
        return BackupSaver.save(events.saved().find(name), file);
    }

    @Override
    public SavedBackup saveOldCopy(String name, Path file) {
        return BackupSaver.saveOldCopy(events.saved().find(name), file);
    }

    @Override
    public Restored restore(Path file, Phrase passphrase, EventNetwork network) throws InterruptedException {
        RestoredBackup backup = BackupRestorer.restore(events, file, passphrase, network);
        return new Restored(find(backup.name()), backup);
    }

    @Override
    public BackupEntry backupEntry(Path file, Phrase passphrase) {
        return BackupRestorer.entry(file, passphrase);
    }

    /** Returns the event if its service runs and keeps asking for admission, and otherwise throws the failure. */
    private KnownEvent awaitingAdmission(String name, EventException failure) {
        return events.saved()
                .named(name)
                .filter(folder -> failure.kind() == EventException.Kind.UNREACHABLE)
                .filter(folder ->
                        folder.state().map(ServiceState::phase).equals(Optional.of(ServiceState.Phase.NOT_ADMITTED)))
                .map(this::read)
                .orElseThrow(() -> failure);
    }

    @Override
    public void delete(String name) throws InterruptedException {
        events.delete(events.saved().find(name));
    }

    @Override
    public StrayCopies eraseNames(String name) throws InterruptedException {
        try (GavelClient client = EventClients.open(events.saved().find(name))) {
            EventProfile profile = Waiting.on(client.currentWebDirectory()).event();
            return StrayCopies.after(Waiting.on(client.eraseNames()), profile);
        }
    }

    @Override
    public boolean isRemembered(String name) {
        return events.saved().named(name).isPresent();
    }

    @Override
    public KnownEvent stop(String name) throws InterruptedException {
        events.stop(events.saved().find(name));
        return find(name);
    }
}
