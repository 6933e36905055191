package org.gavel.node.event;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.Locale;
import java.util.Random;
import java.util.function.Consumer;
import org.gavel.node.client.GavelClient;
import org.gavel.node.client.Waiting;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.Enrolment;
import org.gavel.node.client.event.NetworkChoice;
import org.gavel.node.client.event.PhotoHandover;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.node.runtime.supervisor.NodeProblem;
import org.gavel.node.text.language.EventLocales;
import org.gavel.node.web.pictures.PictureStore;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;

/**
 * The background process of an event on one computer. It outlives the window or the command that started it, runs the
 * nodes on whichever network the computer has, and keeps the computer awake.
 */
public final class EventService {
    private static final long TICK_MS = 200;
    private static final long CHECK_MS = 2_000;
    /** No display turns off after less than a minute. */
    private static final long SALE_CHECK_MS = 20_000;

    /** Another program holds the lock for a moment whenever it looks for this service. */
    private static final int LOCK_ATTEMPTS = 10;

    private final EventFolder folder;
    private final Consumer<String> log;
    private final Computer.Platform platform = Computer.Platform.current();
    private final NetworkChoice networks;
    private final PhotoHandover photos;
    private volatile EventNodes nodes;
    private volatile SavedEvent event;
    /** Is true while a sale has begun and is not over, as far as the event last said. */
    private volatile boolean selling;

    private volatile ClusterKey key;
    private boolean moved;
    /** Is null until the nodes have started. */
    private volatile Enrolment latestEnrolment;

    private ServiceState reported;

    /**
     * Creates the service.
     *
     * @param moved whether the user confirms that the event's folder was moved or restored on purpose
     */
    public EventService(EventFolder folder, boolean moved, Consumer<String> log) {
        this.moved = moved;
        event = folder.read();
        LocalDevices devices =
                new LocalDevices(event.name(), event.network(), PictureStore.inDataFolder(folder.nodeData()));
        networks = new NetworkChoice(event.network().bind(), devices, new Random()::nextLong);
        photos = new PhotoHandover(WebAddresses::storedPictures, devices);
        this.folder = folder;
        this.log = log;
    }

    /** Runs until a stop is requested or the computer has left the event. It returns at once if one already runs. */
    public void run() throws InterruptedException {
        try (FileChannel lock = folder.openLock()) {
            if (acquire(lock)) {
                Runtime.getRuntime().addShutdownHook(new Thread(this::stopNodes, "stop-nodes"));
                try (StayAwake awake = new StayAwake(false)) {
                    while (isWanted()) {
                        runOn(networks.bind(), awake);
                    }
                }
            }
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
    }

    private static boolean acquire(FileChannel lock) throws IOException, InterruptedException {
        for (int attempt = 0; attempt < LOCK_ATTEMPTS; attempt++) {
            if (lock.tryLock() != null) {
                return true;
            }
            Thread.sleep(TICK_MS);
        }
        return false;
    }

    private boolean isWanted() {
        return event.runsNodes() && !folder.isStopRequested();
    }

    private void stopNodes() {
        if (nodes != null) {
            nodes.close();
        }
    }

    /** Runs the nodes until the service ends or they must move to another network. */
    private void runOn(String bind, StayAwake awake) throws InterruptedException {
        log.accept("starting the nodes of " + event.name() + " on the network '" + bind + "'");
        latestEnrolment = null;
        nodes = new EventNodes(folder, event, bind, moved, log);
        moved = false;
        Thread enrolment = new Thread(() -> stayEnrolled(bind), "enrolment");
        enrolment.setDaemon(true);
        enrolment.start();
        try {
            watch(bind, awake);
        } finally {
            enrolment.interrupt();
            stopNodes();
        }
    }

    private void watch(String bind, StayAwake awake) throws InterruptedException {
        long listeningMs = 0;
        ServiceState.Phase phase = ServiceState.Phase.STARTING;
        for (long ms = 0; isWanted(); ms += TICK_MS) {
            if (phase != ServiceState.Phase.RUNNING && nodes.haveStarted()) {
                listeningMs += TICK_MS;
                phase = ServiceState.Phase.listening(event.role(), listeningMs, nodes.problem());
            } else if (phase != ServiceState.Phase.RUNNING) {
                phase = nodes.haveFailed() ? ServiceState.Phase.FAILED : ServiceState.Phase.STARTING;
            }
            if (nodes.problem() == NodeProblem.TWIN) {
                leaveAsTwin();
                return;
            }
            if (latestEnrolment != null
                    && !nodes.ids().isEmpty()
                    && !latestEnrolment.isOf(nodes.ids().get(0))) {
                return; // The node has lost its identity, and the new one must be listed.
            }
            awake.keepDisplayOn(selling);
            if (ms % StayAwake.RENEWAL_MS < TICK_MS) {
                awake.renew();
            }
            boolean photosStuck = latestEnrolment != null && latestEnrolment.arePhotosStuck();
            report(new ServiceState(phase, bind, awake.isWorking(), nodes.problem(), photosStuck));
            if (ms % CHECK_MS == 0 && Waiting.on(networks.mustLeave(bind, CHECK_MS))) {
                return;
            }
            Thread.sleep(TICK_MS);
        }
    }

    /** Makes this computer a desk with an ID of its own. Its logs stay, as an old copy that no node resumes from. */
    private void leaveAsTwin() {
        stopNodes();
        folder.forgetNodeIdentity();
        folder.addNotice(LocalChecks.TWIN);
        event = folder.read().asNewDesk();
        folder.write(event);
    }

    /** A full disk must not end the service, so a report that cannot be written is tried again. */
    private void report(ServiceState state) {
        try {
            if (!state.equals(reported)) {
                folder.report(state);
                reported = state;
            }
        } catch (IOException e) {
            reported = null;
        }
    }

    private void stayEnrolled(String bind) {
        EventNodes own = nodes;
        try {
            while (own.ids().isEmpty()) {
                Thread.sleep(TICK_MS);
            }
            Enrolment enrolment = new Enrolment(
                    event.computer(), platform, own.ids(), event.role(), event.title(), event.currency(), photos);
            enrolment.resume(folder.isListed());
            if (event.role() == ComputerRole.CREATING) {
                enrolment.createWith(EventLocales.closestTo(Locale.getDefault(Locale.Category.FORMAT)));
            }
            latestEnrolment = enrolment;
            while (event.runsNodes()) {
                try (GavelClient client = EventClients.open(event.name(), key(), event.network(), bind)) {
                    serve(enrolment, client, own);
                } catch (ClientException | EventException e) {
                    log.accept("the event has not answered: " + e.getMessage());
                    Thread.sleep(CHECK_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Deriving the key is slow on purpose, and a client is opened again just when the computer is overloaded. */
    private ClusterKey key() {
        if (key == null) {
            key = ClusterKey.of(folder.passphrase(), event.name());
        }
        return key;
    }

    private void serve(Enrolment enrolment, GavelClient client, EventNodes own) throws InterruptedException {
        long untilSaleCheckMs = 0;
        while (event.runsNodes()) {
            untilSaleCheckMs -= enrolment.pauseMs();
            if (untilSaleCheckMs <= 0) {
                untilSaleCheckMs = SALE_CHECK_MS;
                SaleActivity.isSelling(client).thenAccept(now -> selling = now);
            }
            try {
                Waiting.on(enrolment.check(client));
            } finally {
                follow(enrolment, own);
            }
            Thread.sleep(enrolment.pauseMs());
        }
    }

    /** Saves what the enrolment has decided, and then stops the retired nodes. */
    private void follow(Enrolment enrolment, EventNodes own) {
        SavedEvent wanted = event.withRole(enrolment.role()).describedAs(enrolment.title(), enrolment.currency());
        if (!wanted.runsNodes()) {
            own.close();
            leave(enrolment.departure());
            event = wanted;
            return;
        }
        if (!wanted.equals(event)) {
            folder.write(folder.read().withRole(wanted.role()).describedAs(wanted.title(), wanted.currency()));
            event = wanted;
        }
        folder.setListed(enrolment.isListed());
        own.retire(enrolment.stoppedNodes());
    }

    /** Copies that cannot be deleted stay with a desk, which tells its user about them. */
    private void leave(Departure departure) {
        try {
            if (departure == Departure.FORGET_EVENT) {
                folder.delete();
                return;
            } else if (departure == Departure.DELETE_COPIES) {
                folder.deleteCopies();
            } else {
                folder.gatherExtraNodes();
            }
        } catch (EventException e) {
            log.accept(e.getMessage());
        }
        folder.write(folder.read().withRole(ComputerRole.DESK));
    }
}
