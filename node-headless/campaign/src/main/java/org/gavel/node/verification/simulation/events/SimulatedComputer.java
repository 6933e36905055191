package org.gavel.node.verification.simulation.events;

import java.util.ArrayList;
import java.util.HashSet;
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
import org.gavel.node.client.event.NetworkChoice;
import org.gavel.node.client.event.Networks;
import org.gavel.node.client.event.PageServers;
import org.gavel.node.client.event.PhotoHandover;
import org.gavel.node.client.event.Protection;
import org.gavel.node.client.event.RemovalException;
import org.gavel.node.verification.simulation.MachineFault;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.SlowProcessor;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.InvariantNames;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.DatagramCodec;

/** One computer of an event, with its nodes, its background service and an open Overview. */
final class SimulatedComputer {
    /** The app asks this often. */
    private static final long OVERVIEW_MS = 2_000;

    /** As on a real computer, a node that has ended is started again after this long. */
    private static final long SUPERVISOR_MS = 1_000;

    /** Another version refuses at most one datagram in this time. A real one does so more often, but not always. */
    private static final long REFUSAL_PAUSE_MS = 1_000;

    private static final long NETWORK_CHECK_MS = 2_000;
    private static final int NODES_BEFORE_UPGRADE = 4;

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
                            .map(row -> row.computer().name()
                                    + (row.connected() ? "" : " (" + row.state().word() + ")"))
                            .toList();
        }
    }

    private final Venue venue;
    private final World world;
    private final Uid id;
    private final String machine;
    private final List<Uid> nodeIds;
    private final List<Uid> formerNodeIds = new ArrayList<>();
    private final Map<AuctionHouse, SimulatedClient> clients = new LinkedHashMap<>();
    private final SplittableRandom random;
    private final SimulatedPage page;
    private final SimulatedCable cable;
    private final Set<Uid> deletedNodes = new HashSet<>();
    private ComputerRole role;
    /** The background service, or null while the event is not running here. */
    private Enrolment enrolment;

    private List<Uid> stoppedNodes = List.of();
    private Report report;
    private MachineFault fault;
    private boolean lost;
    private boolean removed;
    /** Whether it was removed before it knew that it was listed, so that it still asks to join. */
    private boolean removedWhileAsking;
    /** Whether its only removal so far is by a continuation that ranks below an earlier one, which still lists it. */
    private boolean givenUpByLoser;

    private boolean rejoining;
    private boolean listed;
    private boolean damaged;
    private boolean cloned;

    /** Whether it has left the event with its copy, which the organiser has not looked at yet. */
    private boolean hasOldCopy;

    /** Stands in for its node while it runs another version of Gavel, and is null otherwise. */
    private SimulatedHost otherVersion;

    private long slowdown = 1;
    private long busyUntilMs;
    private long asleepUntilMs;
    private long silentAtMs;

    /** Prepares a computer that is off. The first one creates the event. */
    SimulatedComputer(Venue venue, int number, SplittableRandom random) {
        this.venue = venue;
        world = venue.world();
        id = new Uid(number);
        machine = "computer-" + number;
        role = number == 1 ? ComputerRole.CREATING : ComputerRole.JOINING;
        this.random = random.split();
        nodeIds = random.longs(venue.isUpgraded() ? 1 : NODES_BEFORE_UPGRADE)
                .mapToObj(bits -> new Uid(bits | 1))
                .collect(Collectors.toCollection(ArrayList::new));
        world.nameComputer(machine, id);
        page = new SimulatedPage(venue, this);
        cable = new SimulatedCable(world, () -> !venue.computers(one -> one != this && one.isWorking())
                .isEmpty());
        world.network()
                .cutWhen((from, to) -> !isConnected()
                        && from.process().host().equals(machine)
                                != to.process().host().equals(machine));
        world.onStart(node -> {
            if (slowdown > 1 && node.machine().equals(machine)) {
                new SlowProcessor(world, node, slowdown, this.random.split()).start();
            }
        });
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
        return canTalk() && fault == null;
    }

    boolean isAwake() {
        return isOn() && world.nowMs() >= asleepUntilMs;
    }

    boolean isConnected() {
        return world.nowMs() >= asleepUntilMs && cable.isConnected();
    }

    boolean isSlow() {
        return slowdown > 1 || world.nowMs() < busyUntilMs;
    }

    boolean isRejoining() {
        return rejoining;
    }

    boolean isDamaged() {
        return damaged;
    }

    void onRefilled() {
        damaged = false;
    }

    /** Returns when it was last unable to talk as a voter. */
    long silentAtMs() {
        return silentAtMs;
    }

    void onSilent() {
        silentAtMs = world.nowMs();
    }

    SimulatedPage page() {
        return page;
    }

    SimulatedCable cable() {
        return cable;
    }

    /** Returns true if its own processes can work with the others. A firewall admits replies, so that is enough. */
    boolean canTalk() {
        return isOn() && isConnected() && (fault == null || fault == MachineFault.FIREWALL);
    }

    /** Returns true if it is a member that is not lost, and that nobody has tried to remove. */
    boolean isStaying() {
        return role == ComputerRole.MEMBER && !lost && !removed && !damaged && fault == null;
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
        return overview().filter(shown -> !shown.health().computers().isEmpty());
    }

    /** Returns what its Overview shows, even if that is the lack of an answer. */
    Optional<Report> overview() {
        return Optional.ofNullable(report).filter(shown -> isAwake());
    }

    /** Returns true if this is the computer that the event lists, or an unlisted one that still has a vote. */
    boolean is(Computer listed) {
        return listed.id().equals(id)
                || listed.nodes().stream().anyMatch(node -> nodeIds.contains(node) || formerNodeIds.contains(node));
    }

    List<SimulatedNode> nodes() {
        return world.nodes().stream()
                .filter(node -> node.machine().equals(machine))
                .toList();
    }

    /** Returns the node that votes and serves the page. */
    SimulatedNode node() {
        return nodes().get(0);
    }

    /** Starts or resumes the event here. */
    void switchOn() {
        world.network().note(machine + " is switched on");
        endOtherVersion();
        if (role == ComputerRole.JOINING && removed && !listed) {
            // A user who resumes a join that never ended asks to join again.
            rejoining = true;
            venue.electorate().onChange(this);
        }
        start(new NetworkChoice(Networks.LAN, cable, random::nextLong));
    }

    private void start(NetworkChoice networks) {
        onSilent();
        cable.use(networks.bind());
        List<Uid> present =
                nodeIds.stream().filter(node -> !deletedNodes.contains(node)).toList();
        enrolment =
                new Enrolment(id, Computer.Platform.LINUX, present, role, "Fair", "€", new PhotoHandover(page, page));
        enrolment.resume(listed);
        stoppedNodes = List.of();
        if (nodes().isEmpty()) {
            world.letNodesBootstrap(role == ComputerRole.CREATING);
            nodeIds.forEach(node -> world.startNode(node, machine));
        }
        supervise();
        if (!isOn()) {
            return;
        }
        serve(open(""));
        watch(open(""));
        followNetwork(networks);
    }

    private void followNetwork(NetworkChoice networks) {
        after(NETWORK_CHECK_MS, () -> {
            if (networks.mustLeave(cable.used(), NETWORK_CHECK_MS).join()) {
                venue.count("moves to another network");
                venue.disturb(SUPERVISOR_MS);
                end("moves to another network", SimulatedNode::terminate);
                start(networks);
            } else {
                followNetwork(networks);
            }
        });
    }

    void unplug(long ms) {
        world.network().note(machine + " is unplugged for " + ms + " ms");
        cable.unplug(ms);
    }

    /** Closes its lid for a while. */
    void sleep(long ms) {
        world.network().note(machine + " sleeps for " + ms + " ms");
        asleepUntilMs = world.nowMs() + ms;
        after(ms, () -> venue.disturb(0));
        report = null;
        nodes().stream().filter(SimulatedNode::isAlive).forEach(node -> node.pause(ms));
        clients.values().forEach(client -> client.host().pause(ms));
    }

    /** Makes the nodes that start from now on this many times slower. */
    void slowDown(long factor) {
        slowdown = factor;
    }

    /** Notes that the disk of this computer, which is off, has lost something. */
    void markAsDamaged() {
        damaged = true;
        venue.electorate().onChange(this);
    }

    /** Gives its node a new ID at the next start. */
    void loseIdentity(SplittableRandom random) {
        formerNodeIds.add(nodeIds.set(0, new Uid(random.nextLong() | 1)));
    }

    /** Returns true if its service has stopped this node, because the event no longer lists it. */
    boolean hasRetired(Uid node) {
        return stoppedNodes.contains(node);
    }

    boolean usesNode(Uid node) {
        return nodeIds.get(0).equals(node);
    }

    boolean isCloned() {
        return cloned;
    }

    void setCloned(boolean now) {
        cloned = now;
        markAsDamaged();
    }

    boolean hasOldCopy() {
        return hasOldCopy;
    }

    void onOldCopyShown() {
        hasOldCopy = false;
    }

    /** Resumes the event with another version of Gavel, which refuses every datagram. */
    void runOtherVersion() {
        world.network().note(machine + " runs another version");
        SimulatedHost host = world.network().newHost(machine + "-old", machine);
        byte[] refusal =
                DatagramCodec.refusal(DatagramCodec.clusterId(world.settings().cluster()), "another version");
        refusal[2] = DatagramCodec.VERSION - 1;
        DatagramCodec.protect(refusal, refusal.length);
        otherVersion = host.start(new DatagramReceiver() {
            private long nextRefusalMs;

            @Override
            public void onDatagram(Address from, byte[] bytes, int length) {
                if (DatagramCodec.version(bytes) == DatagramCodec.VERSION && world.nowMs() >= nextRefusalMs) {
                    nextRefusalMs = world.nowMs() + REFUSAL_PAUSE_MS;
                    host.send(from, refusal, refusal.length);
                }
            }

            @Override
            public void onCrashHint(Address peer) {}
        });
    }

    boolean runsOtherVersion() {
        return otherVersion != null;
    }

    private void endOtherVersion() {
        if (otherVersion != null) {
            otherVersion.crash();
            otherVersion = null;
        }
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
        endOtherVersion();
        venue.destroy(machine);
    }

    /** Returns true if it was removed, but may rightly be listed again without anybody doing anything. */
    boolean mayReturn() {
        return removed && (removedWhileAsking || world.mayHaveTwoHistories() || givenUpByLoser);
    }

    /** Notes that the continuation with this epoch has given the computer up. */
    void markAsGivenUp(long epoch) {
        boolean mayBeOverruled =
                (!removed || givenUpByLoser) && venue.electorate().isOutranked(epoch);
        venue.electorate().onGivenUp(this, epoch);
        markAsRemoved();
        givenUpByLoser = mayBeOverruled;
    }

    void markAsRemoved() {
        givenUpByLoser = false;
        removedWhileAsking = role == ComputerRole.JOINING && !listed;
        rejoining = false;
        removed = true;
        venue.electorate().onChange(this);
    }

    void impair(MachineFault lasting, SplittableRandom random) {
        fault = lasting;
        lasting.inject(world, machine, random);
    }

    /** Slows all its processes down for a while, as a virus scan does. */
    void keepBusy(long untilMs, long stallMsMax, SplittableRandom random) {
        busyUntilMs = untilMs;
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
        asleepUntilMs = 0;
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

    boolean isOpen(AuctionHouse house) {
        return clients.containsKey(house);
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
            if (service == enrolment && isAwake()) {
                action.run();
            } else if (service == enrolment && isOn()) {
                after(asleepUntilMs - world.nowMs(), action);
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
        if (node().isTwin()) {
            markAsRemoved();
            leave(Departure.KEEP_COPIES);
            return;
        }
        if (node().hasAskedForRestart()) {
            onRestartAsked();
        }
        for (SimulatedNode node : nodes()) {
            if (node == node() && !node.uid().equals(nodeIds.get(0))) {
                world.restartAs(node, nodeIds.get(0));
            } else if (!node.isAlive() && !stoppedNodes.contains(node.uid()) && !deletedNodes.contains(node.uid())) {
                world.restart(node, true, true);
            }
        }
        after(SUPERVISOR_MS, this::supervise);
    }

    /** A node gives its logs up only for a reason, and its vote must then be restored. */
    private void onRestartAsked() {
        if (!venue.mayHaveLostEntries() && !damaged) {
            throw venue.violation(InvariantNames.NOTHING_DESTROYED, this + " has given up its logs for no reason");
        }
        venue.count("nodes that started over");
        venue.disturb(SUPERVISOR_MS);
        markAsDamaged();
    }

    private void leave(Departure departure) {
        role = ComputerRole.DESK;
        hasOldCopy = departure == Departure.KEEP_COPIES;
        end("has left the event", SimulatedNode::terminate);
        if (!hasOldCopy) {
            page.delete();
            venue.destroy(machine);
        }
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
        listed = enrolment.isListed();
        if (rejoining && role != ComputerRole.JOINING) {
            rejoining = false;
            removed = role == ComputerRole.DESK;
        }
        if (role == ComputerRole.DESK) {
            removedWhileAsking = false;
            leave(enrolment.departure());
            return;
        }
        stoppedNodes = enrolment.stoppedNodes();
        nodeIds.stream()
                .skip(1)
                .filter(stoppedNodes::contains)
                .filter(deletedNodes::add)
                .forEach(venue::delete);
        nodes().stream()
                .filter(node -> node.isAlive() && stoppedNodes.contains(node.uid()))
                .forEach(SimulatedNode::terminate);
        after(enrolment.pauseMs(), nextCheck);
    }

    private void watch(AuctionHouse house) {
        long askedAtMs = world.nowMs();
        Consumer<EventHealth> show = health -> {
            report = new Report(this, askedAtMs, health);
            after(OVERVIEW_MS, () -> watch(house));
        };
        PageServers pages = directory -> {
            page.follow(house, directory);
            return page.storedPictures(directory);
        };
        whenDone(
                EventHealth.read(house, id, pages),
                show,
                failure -> show.accept(EventHealth.unreachable(EventProfile.NONE, id)));
    }

    @Override
    public String toString() {
        return machine;
    }
}
