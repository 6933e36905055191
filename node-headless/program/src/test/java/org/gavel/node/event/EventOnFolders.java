package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.client.event.ComputerRemoval;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.Enrolment;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.NextStep;
import org.gavel.node.client.event.PhotoHandover;
import org.gavel.node.runtime.identity.NodeIdentity;
import org.gavel.node.runtime.storage.FolderHost;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.server.ServerNode;
import org.gavel.node.server.context.NodeControl;
import org.gavel.node.server.context.NodeSettings;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.context.PersistentState;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.Computer;

/** An event whose nodes store into real folders, while their network and their time are simulated. */
final class EventOnFolders implements AutoCloseable {
    private static final long PATIENCE_MS = 90_000;
    private static final long CHECK_MS = 1_000;
    private static final WorldSettings SETTINGS = WorldSettings.DEFAULTS.asEvent();
    private static final Phrase WORDS = Phrase.parse("amber kite lemon otter wire");

    private final World world = new World(1, SETTINGS);
    private final Random random = new Random(1);
    private final List<Desk> desks = new ArrayList<>();
    private final Path home;

    EventOnFolders(Path home) {
        this.home = home;
        world.clientTimeoutMs(ClientSettings.TIMEOUT_MS);
    }

    /** Adds a computer, and returns it once the event lists it. */
    Desk add() {
        int number = desks.size() + 1;
        EventFolder folder = new SavedEvents(home.resolve("desk-" + number), () -> "").folder(SETTINGS.cluster());
        ComputerRole role = number == 1 ? ComputerRole.CREATING : ComputerRole.JOINING;
        EventNetwork network = new EventNetwork("loopback", 4711, List.of());
        folder.create(new SavedEvent(SETTINGS.cluster(), "Fair", "€", role, new Uid(number), network, 0, 0), WORDS);
        Desk desk = resume(folder);
        await("the event lists the computer", () -> desk.folder.read().role() == ComputerRole.MEMBER);
        return desk;
    }

    /** Starts a computer on an existing folder. */
    Desk resume(EventFolder folder) {
        Desk desk = new Desk(folder);
        desks.add(desk);
        desk.start();
        return desk;
    }

    AuctionHouse client(String name) {
        SimulatedClient client = world.newClient(name);
        return new ConfinedClient(client.host()::execute, client.client(), "closed");
    }

    <T> T answer(CompletableFuture<T> call) {
        assertThat(world.runUntil(call::isDone, PATIENCE_MS))
                .as("the call ends")
                .isTrue();
        return call.join();
    }

    void run(long ms) {
        world.run(ms);
    }

    /** Runs the computers' services until the condition holds. */
    void await(String what, BooleanSupplier condition) {
        long deadlineMs = world.nowMs() + PATIENCE_MS;
        do {
            assertThat(world.nowMs()).as(what).isLessThan(deadlineMs);
            world.run(CHECK_MS);
            desks.forEach(Desk::enrol);
        } while (!condition.getAsBoolean());
    }

    private CompletableFuture<Void> after(long ms) {
        CompletableFuture<Void> passed = new CompletableFuture<>();
        world.in(ms, () -> passed.complete(null));
        return passed;
    }

    @Override
    public void close() {
        desks.forEach(Desk::stop);
    }

    /** One computer, with its node and the part of its service that keeps it listed. */
    final class Desk implements NodeControl {
        final EventFolder folder;
        private final Uid id;
        private final AuctionHouse house = client("");
        private SimulatedHost process;
        /** Is null while the computer is off. */
        private FolderHost disk;

        private Enrolment enrolment;
        private CompletableFuture<?> enrolling = CompletableFuture.completedFuture(null);

        private Desk(EventFolder folder) {
            this.folder = folder;
            id = folder.read().computer();
        }

        void start() {
            process = process == null
                    ? world.network().newHost("node-" + id, "desk-" + id)
                    : world.network().restart(process, true, true);
            Uid drawn = new Uid(random.nextLong() | 1);
            try {
                disk = new FolderHost(
                        process,
                        folder.nodeData(),
                        new NodeDataDirectory.Start(null, drawn, process.wallClockMs(), "", false, true));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            ComputerRole role = folder.read().role();
            Host host = disk.host();
            ServerNode node = new ServerNode(settings(host, role), host, SETTINGS.items(), this, null);
            process.start(node.receiver());
            process.execute(node::start);
            enrolment = new Enrolment(
                    id,
                    Computer.Platform.LINUX,
                    List.of(disk.identity().uid()),
                    role,
                    "Fair",
                    "€",
                    new PhotoHandover(null, null));
        }

        private NodeSettings settings(Host host, ComputerRole role) {
            NodeIdentity identity = disk.identity();
            return new NodeSettings(
                    SETTINGS.cluster(),
                    identity.uid(),
                    PersistentState.incarnation(host.store(), identity.incarnation()),
                    process.name(),
                    process.process().at(identity.folderId()),
                    SETTINGS.heartbeatMs(),
                    NodeSettings.MIN_FOLLOWERS,
                    1,
                    0,
                    false,
                    true,
                    role == ComputerRole.CREATING,
                    SETTINGS.eventTitle(),
                    true);
        }

        void stop() {
            if (disk != null) {
                process.powerOff();
                try {
                    disk.close();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                disk = null;
            }
        }

        private void enrol() {
            if (disk != null && enrolling.isDone()) {
                if (enrolment.role() != folder.read().role()) {
                    folder.write(folder.read().withRole(enrolment.role()));
                }
                enrolling = enrolment.check(house);
            }
        }

        /** Returns what the Overview shows. */
        EventHealth health() {
            return answer(EventHealth.read(house, id, directory -> CompletableFuture.completedFuture(Map.of())));
        }

        /** Waits until the Overview offers to continue the paused event, and confirms that. */
        void continueAsOffered() {
            await("the Overview offers a step", () -> health().nextStep() != NextStep.NONE);
            salvage();
        }

        /** Continues the event as soon as it is known to have no quorum, as {@link Events#salvage} does. */
        void salvage() {
            await(
                    "the event can be continued",
                    () -> answer(ComputerRemoval.planContinuation(house, id).handle((plan, failure) -> plan != null)));
            ComputerRemoval plan = answer(ComputerRemoval.planContinuation(house, id));
            answer(plan.run(house, EventOnFolders.this::after));
        }

        @Override
        public Uid computer() {
            return id;
        }

        @Override
        public void restart(String reason) {
            world.in(CHECK_MS, () -> {
                stop();
                start();
            });
            process.crash(); // This ends the step, so it comes last.
        }

        @Override
        public void onRefused(String sentence) {
            throw new AssertionError(sentence);
        }
    }
}
