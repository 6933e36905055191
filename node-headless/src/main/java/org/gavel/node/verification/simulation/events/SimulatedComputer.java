package org.gavel.node.verification.simulation.events;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.Enrolment;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.PhotoHandover;
import org.gavel.node.client.event.Protection;
import org.gavel.node.client.event.RemovalException;
import org.gavel.node.verification.simulation.MachineFault;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.WebDirectory;

/** One computer of an event, with its nodes, its background service and an open Overview. */
final class SimulatedComputer {
    /** The app asks this often. */
    private static final long OVERVIEW_MS = 2_000;

    /** As on a real computer, a node that has ended is started again after this long. */
    private static final long SUPERVISOR_MS = 1_000;

    /** What the Overview shows, and when it asked for that. */
    record Report(SimulatedComputer computer, long askedAtMs, EventHealth health) {
        Protection protection() {
            return health.protection();
        }

        /** Returns true if the computer is listed as connected. */
        boolean showsConnected(SimulatedComputer other) {
            return health.computers().stream()
                    .anyMatch(row -> row.connected() && row.computer().id().equals(other.id));
        }

        @Override
        public String toString() {
            return computer + " says " + protection().kind() + " of "
                    + health.computers().stream()
                            .map(row -> row.computer().name() + (row.connected() ? "" : " (not connected)"))
                            .toList();
        }
    }

    private final Venue venue;
    private final World world;
    private final Uid id;
    private final String machine;
    private final List<Uid> nodeIds;
    private final Map<AuctionHouse, SimulatedClient> clients = new LinkedHashMap<>();
    private ComputerRole role;
    /** The background service, or null while the event is not running here. */
    private Enrolment enrolment;

    private List<Uid> stoppedNodes = List.of();
    private Report report;
    private MachineFault fault;
    private boolean lost;
    private boolean removed;

    /** Prepares a computer that is off. The first one creates the event. */
    SimulatedComputer(Venue venue, int number, SplittableRandom random) {
        this.venue = venue;
        world = venue.world();
        id = new Uid(number);
        machine = "computer-" + number;
        role = number == 1 ? ComputerRole.CREATING : ComputerRole.JOINING;
        nodeIds = random.longs(Enrolment.NODES_PER_COMPUTER)
                .mapToObj(bits -> new Uid(bits | 1))
                .toList();
    }

    Uid id() {
        return id;
    }

    ComputerRole role() {
        return role;
    }

    boolean isOn() {
        return enrolment != null;
    }

    /** Returns true if it is on, and its network works. */
    boolean isWorking() {
        return isOn() && fault == null;
    }

    /** Returns true if its own processes can work with the others. A firewall admits replies, so that is enough. */
    boolean canTalk() {
        return isWorking() || isOn() && fault == MachineFault.FIREWALL;
    }

    /** Returns true if it is a member that is not lost, and that nobody has tried to remove. */
    boolean isStaying() {
        return role == ComputerRole.MEMBER && !lost && !removed && fault == null;
    }

    boolean canResume() {
        return !isOn() && !lost && role != ComputerRole.DESK;
    }

    boolean isRemoved() {
        return removed;
    }

    boolean isLost() {
        return lost;
    }

    Optional<MachineFault> fault() {
        return Optional.ofNullable(fault);
    }

    /** Returns what its Overview shows, unless it is off or the event has not answered. */
    Optional<Report> report() {
        return Optional.ofNullable(report);
    }

    /** Returns true if this is the computer that the event lists, or one that failed before it could list itself. */
    boolean is(Computer listed) {
        return listed.nodes().stream().anyMatch(nodeIds::contains);
    }

    List<SimulatedNode> nodes() {
        return world.nodes().stream()
                .filter(node -> node.machine().equals(machine))
                .toList();
    }

    /** Starts or resumes the event here. */
    void switchOn() {
        world.network().note(machine + " is switched on");
        enrolment =
                new Enrolment(id, Computer.Platform.LINUX, nodeIds, role, "Fair", "€", new PhotoHandover(null, null));
        stoppedNodes = List.of();
        if (nodes().isEmpty()) {
            world.letNodesBootstrap(role == ComputerRole.CREATING);
            nodeIds.forEach(node -> world.startNode(node, machine));
        }
        supervise();
        serve(open(""));
        watch(open(""));
    }

    /** Stops the event here, as its user would. */
    void stop() {
        end("stops the event", SimulatedNode::terminate);
    }

    void cutPower() {
        end("loses power", SimulatedNode::powerOff);
    }

    /** Switches it off permanently. */
    void lose() {
        lost = true;
        end("is lost", SimulatedNode::powerOff);
    }

    void markAsRemoved() {
        removed = true;
    }

    void impair(MachineFault lasting, SplittableRandom random) {
        fault = lasting;
        lasting.inject(world, machine, random);
    }

    /** Slows all its processes down for a while, as a virus scan does. */
    void keepBusy(long untilMs, long stallMsMax, SplittableRandom random) {
        if (world.nowMs() < untilMs) {
            nodes().stream()
                    .filter(SimulatedNode::isAlive)
                    .forEach(node -> node.pause(1 + random.nextLong(stallMsMax)));
            after(stallMsMax, () -> keepBusy(untilMs, stallMsMax, random));
        }
    }

    private void end(String what, Consumer<SimulatedNode> ending) {
        world.network().note(machine + " " + what);
        enrolment = null;
        report = null;
        clients.values().forEach(client -> client.host().powerOff());
        clients.clear();
        nodes().stream().filter(SimulatedNode::isAlive).forEach(ending);
    }

    /** Opens a client that ends when this computer is switched off. */
    AuctionHouse open(String name) {
        SimulatedClient client = world.newClientOn(name, machine);
        AuctionHouse house = new ConfinedClient(client.host()::execute, client.client(), "the client is closed");
        clients.put(house, client);
        return house;
    }

    /** Ends a client's process. Its open calls never complete. */
    void close(AuctionHouse house) {
        Optional.ofNullable(clients.remove(house))
                .ifPresent(client -> client.host().crash());
    }

    /** Runs the action later, unless the computer has been switched off by then. */
    private void after(long ms, Runnable action) {
        Enrolment service = enrolment;
        world.in(ms, () -> {
            if (service != null && service == enrolment) {
                action.run();
            }
        });
    }

    CompletableFuture<Void> timer(long ms) {
        CompletableFuture<Void> passed = new CompletableFuture<>();
        after(ms, () -> passed.complete(null));
        return passed;
    }

    /** Handles a result in a step of its own, because a future would swallow what the handler throws. */
    <T> void whenDone(CompletableFuture<T> call, Consumer<T> onResult, Consumer<RuntimeException> onFailure) {
        call.whenComplete((result, failure) -> after(0, () -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause == null) {
                onResult.accept(result);
            } else if (cause instanceof ClientException || cause instanceof RemovalException) {
                onFailure.accept((RuntimeException) cause);
            } else {
                throw new IllegalStateException("a call on " + machine + " failed with " + cause, cause);
            }
        }));
    }

    private void supervise() {
        world.letNodesBootstrap(role == ComputerRole.CREATING);
        for (SimulatedNode node : nodes()) {
            if (!node.isAlive() && !stoppedNodes.contains(node.uid())) {
                world.restart(node, true, true);
            }
        }
        after(SUPERVISOR_MS, this::supervise);
    }

    /** Like the real service, it opens a new client after a failure. */
    private void serve(AuctionHouse house) {
        whenDone(enrolment.check(house), nothing -> follow(() -> serve(house)), failure -> {
            close(house);
            follow(() -> serve(open("")));
        });
    }

    private void follow(Runnable nextCheck) {
        role = enrolment.role();
        if (role == ComputerRole.DESK) {
            end("has left the event", SimulatedNode::terminate);
            return;
        }
        stoppedNodes = enrolment.stoppedNodes();
        nodes().stream()
                .filter(node -> node.isAlive() && stoppedNodes.contains(node.uid()))
                .forEach(SimulatedNode::terminate);
        after(enrolment.pauseMs(), nextCheck);
    }

    /** The first node serves the page, and is the first to stop in a handover. */
    boolean runsWebNode() {
        return isOn() && nodes().get(0).isAlive();
    }

    private String url() {
        return "http://" + nodes().get(0).host().address().host() + ":8080";
    }

    /** No page is served. This stands in for trying each address, and for the web node that lists its own. */
    private CompletableFuture<Map<String, Set<String>>> livingUrls(AuctionHouse house, WebDirectory directory) {
        if (runsWebNode() && !directory.urls().contains(url())) {
            house.announceWebAddress(nodeIds.get(0), url());
        }
        return CompletableFuture.completedFuture(
                venue.computers(one -> one == this || canTalk() && one.isWorking()).stream()
                        .map(SimulatedComputer::url)
                        .distinct()
                        .collect(Collectors.toMap(url -> url, url -> Set.of())));
    }

    private void watch(AuctionHouse house) {
        long askedAtMs = world.nowMs();
        Consumer<Report> show = shown -> {
            report = shown;
            after(OVERVIEW_MS, () -> watch(house));
        };
        whenDone(
                EventHealth.read(house, id, directory -> livingUrls(house, directory)),
                health -> show.accept(new Report(this, askedAtMs, health)),
                failure -> show.accept(null));
    }

    @Override
    public String toString() {
        return machine;
    }
}
