package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.gavel.node.client.event.ComputerRemoval;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.Enrolment;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.PhotoHandover;
import org.gavel.node.client.event.Protection;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.IdentityKey;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventProfile;

/** A hosted event on simulated computers. Its clients run the simulation until each call has its answer. */
final class SimulatedEvent {
    static final long PATIENCE_MS = 60_000;

    private static final int CHECKS_MAX = 100;
    private static final long RESTART_MS = 1_000;
    private static final Phrase WORDS = Phrase.parse("amber kite lemon otter wire");
    private static final ClusterKey KEY = ClusterKey.of(WORDS, WorldSettings.DEFAULTS.cluster());

    final World world;
    private final Random random;
    private int added;

    SimulatedEvent(long seed) {
        world = new World(
                seed, WorldSettings.DEFAULTS.asEvent().withLasting(true).withFounders(1));
        random = new Random(seed);
    }

    /** Adds a computer, and returns it once the event lists it. */
    Laptop add() {
        return add(added == 0 ? ComputerRole.CREATING : ComputerRole.JOINING);
    }

    Laptop add(ComputerRole role) {
        Laptop laptop = new Laptop(++added, role);
        do {
            world.run(2_000);
            assertThat(world.nowMs()).isLessThan(10 * PATIENCE_MS);
        } while (laptop.update() != ComputerRole.MEMBER);
        return laptop;
    }

    <T> CompletableFuture<T> await(CompletableFuture<T> call) {
        assertThat(world.runUntil(call::isDone, PATIENCE_MS))
                .as("the call ends")
                .isTrue();
        return call;
    }

    private CompletableFuture<Void> after(long ms) {
        CompletableFuture<Void> passed = new CompletableFuture<>();
        world.in(ms, () -> passed.complete(null));
        return passed;
    }

    /** One computer, with its own key. */
    final class Laptop {
        final Uid id;
        final Uid node = new Uid(random.nextLong() | 1);
        final AuctionHouse house;
        final Enrolment enrolment;
        private final IdentityKey key = IdentityKey.make();

        Laptop(int number, ComputerRole role) {
            id = new Uid(number);
            useKey();
            world.letNodesBootstrap(role == ComputerRole.CREATING);
            world.nameComputer("laptop-" + number, id);
            world.startNode(node, "laptop-" + number);
            supervise();
            house = client("");
            enrolment = new Enrolment(
                    id, Computer.Platform.WINDOWS, List.of(node), role, "Fair", "€", new PhotoHandover(null, null));
        }

        /** Starts the node again whenever it has exited for that purpose, as the background service does. */
        private void supervise() {
            if (process().hasAskedForRestart()) {
                world.letNodesBootstrap(false);
                switchOn();
            }
            world.in(RESTART_MS, this::supervise);
        }

        private void useKey() {
            world.network()
                    .admit(Admission.to(world.settings().cluster(), KEY, new Operators(List.of(), key), () -> {}));
        }

        /** Opens a client with this computer's key. It stays connected while the computer is off. */
        AuctionHouse concurrentClient(String name) {
            useKey();
            SimulatedClient client = world.newClient(name);
            return new ConfinedClient(client.host()::execute, client.client(), "closed");
        }

        /** Opens a client whose futures are complete when they are returned. */
        AuctionHouse client(String name) {
            return new WrappedHouse(concurrentClient(name)) {
                @Override
                public <T> CompletableFuture<T> call(HouseCall<T> call) {
                    return SimulatedEvent.this.await(super.call(call));
                }
            };
        }

        SimulatedNode process() {
            return world.nodes().stream()
                    .filter(one -> one.uid().equals(node))
                    .findFirst()
                    .orElseThrow();
        }

        /** Does what the background service does every few seconds. */
        ComputerRole update() {
            enrolment.check(house).exceptionally(unanswered -> null).join();
            if (enrolment.stoppedNodes().contains(node) && process().isAlive()) {
                process().terminate();
            }
            return enrolment.role();
        }

        /** Runs the background service until the computer has left the event. */
        ComputerRole handOver() {
            for (int checks = 0; checks < CHECKS_MAX && update() != ComputerRole.DESK; checks++) {
                world.run(enrolment.pauseMs());
            }
            return enrolment.role();
        }

        ComputerRemoval plan(Computer chosen) {
            return SimulatedEvent.this
                    .await(ComputerRemoval.plan(concurrentClient(""), chosen, id))
                    .join();
        }

        void run(ComputerRemoval removal) {
            SimulatedEvent.this
                    .await(removal.run(concurrentClient(""), SimulatedEvent.this::after))
                    .join();
        }

        void switchOff() {
            process().powerOff();
        }

        void switchOn() {
            useKey();
            world.restart(process(), true, true);
        }

        EventProfile profile() {
            return house.currentWebDirectory().join().event();
        }

        Computer computer() {
            return profile().computer(id).orElseThrow();
        }

        Protection protection() {
            return health(List.of(), id).protection();
        }

        EventHealth health(List<String> livingUrls, Uid own) {
            return EventHealth.of(
                    house.census().join(),
                    house.currentWebDirectory().join(),
                    livingUrls.stream().collect(Collectors.toMap(url -> url, url -> Set.of())),
                    own);
        }

        /** Waits until this computer shows the sentence. */
        Protection await(String sentence) {
            long deadlineMs = world.nowMs() + PATIENCE_MS;
            while (world.nowMs() < deadlineMs && !shows(sentence)) {
                world.run(1_000);
            }
            assertThat(EventSentences.of(protection())).isEqualTo(sentence);
            return protection();
        }

        private boolean shows(String sentence) {
            try {
                return EventSentences.of(protection()).equals(sentence);
            } catch (CompletionException unanswered) {
                return false;
            }
        }
    }
}
