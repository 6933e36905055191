package org.gavel.desktop.screens.election;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.client.faults.FaultPlans;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;

/** Causes the faults of a lab of three machines, one of which also runs the app. One network fault lasts at a time. */
final class LabFaults {
    static final List<String> MACHINES = List.of("pc-1", "pc-2", "pc-3");
    static final String OF_THE_APP = MACHINES.get(0);

    private static final long FOR_MS = InjectedFault.DURATION_MS_MAX;

    private final WatchedWorld watched;
    private final World world;
    private final List<SimulatedHost> app;
    private final SimulatedHost rival;
    private final Consumer<String> note;
    private NetworkFault fault = NetworkFault.NONE;
    /** Applies the present fault, also to nodes that have restarted since it began. */
    private Runnable enforce = () -> {};

    LabFaults(WatchedWorld watched, SimulatedHost usersClient, SimulatedHost rival, Consumer<String> note) {
        this.watched = watched;
        this.rival = rival;
        this.note = note;
        world = watched.world();
        app = List.of(watched.host(), usersClient);
    }

    NetworkFault fault() {
        return fault;
    }

    void next(Random random) {
        boolean troubled = !fault.equals(NetworkFault.NONE);
        boolean anyDown = world.livingNodes().size() < world.nodes().size();
        int choice = random.nextInt(10);
        if (troubled && choice < 6) {
            heal();
        } else if (anyDown && choice < 8) {
            restart();
        } else if (troubled || choice >= 8) {
            stop(random);
        } else {
            disturb(random);
        }
    }

    /** Returns the nodes of a machine, or a single node, which is mostly a leader. */
    private List<Uid> victims(Random random) {
        List<SimulatedNode> living = new ArrayList<>(world.livingNodes());
        Collections.shuffle(living, random);
        SimulatedNode victim = living.stream()
                .filter(node -> Role.of(node.status().role()).leads() || random.nextInt(8) == 0)
                .findFirst()
                .orElse(living.get(0));
        return random.nextBoolean()
                ? List.of(victim.uid())
                : uids(node -> node.machine().equals(victim.machine()));
    }

    private void stop(Random random) {
        List<Uid> victims = victims(random);
        boolean silently = random.nextBoolean();
        note.accept((silently ? "power off " : "kill ") + names(victims));
        world.livingNodes().stream()
                .filter(node -> victims.contains(node.uid()))
                .forEach(silently ? SimulatedNode::powerOff : SimulatedNode::kill);
    }

    private void disturb(Random random) {
        List<Uid> side = victims(random);
        List<Uid> others = uids(node -> !side.contains(node.uid()));
        Set<Uid> hit = Set.copyOf(side);
        NetworkFault partial = new NetworkFault(hit, false, Set.of());
        switch (random.nextInt(8)) {
            case 0 ->
                inject("cut off", NetworkFault.partition(hit), FaultPlans.partition(List.of(side, others), FOR_MS));
            case 1 -> inject("mute", partial, FaultPlans.oneWay(side, others, FOR_MS));
            case 2 -> inject("deafen", partial, FaultPlans.oneWay(others, side, FOR_MS));
            case 3 -> inject("loss at", partial, FaultPlans.loss(side, 10 + random.nextInt(40), FOR_MS));
            case 4 -> inject("delay at", partial, FaultPlans.delay(side, 100, 50 + random.nextInt(400), FOR_MS));
            case 5 ->
                inject(
                        "isolate",
                        new NetworkFault(hit, false, hit),
                        FaultPlans.each(side, InjectedFault.of(InjectedFault.Kind.ISOLATE, FOR_MS)));
            default -> unplugTheApp(random.nextInt(3) > 0);
        }
    }

    /** Cuts a machine off from the others, or only drops what it sends. */
    void cutOff(String machine, boolean oneWay) {
        List<Uid> side = uids(node -> node.machine().equals(machine));
        List<Uid> others = uids(node -> !side.contains(node.uid()));
        inject(
                "cut off",
                new NetworkFault(Set.copyOf(side), !oneWay, Set.of()),
                oneWay ? FaultPlans.oneWay(side, others, FOR_MS) : FaultPlans.partition(List.of(side, others), FOR_MS));
    }

    private void inject(String what, NetworkFault next, Map<Uid, InjectedFault> plan) {
        begin(what + " " + names(List.copyOf(next.side())), next, () -> world.livingNodes().stream()
                .filter(node -> plan.containsKey(node.uid()))
                .forEach(node -> node.inject(plan.get(node.uid()))));
    }

    /** Cuts the app off, together with the nodes of its machine or alone. */
    void unplugTheApp(boolean withItsNodes) {
        Predicate<SimulatedNode> local = node -> withItsNodes && node.machine().equals(OF_THE_APP);
        begin(
                "unplug the app with " + names(uids(local)),
                new NetworkFault(Set.copyOf(uids(local)), true, Set.copyOf(uids(local.negate()))),
                () -> world.partition(
                        Stream.concat(app.stream(), hosts(local)).toList(),
                        Stream.concat(Stream.of(rival), hosts(local.negate())).toList()));
    }

    /** Cuts only the links between one node and the app. */
    void hideFromTheApp(SimulatedNode node) {
        begin(
                "hide " + node.name(),
                new NetworkFault(Set.of(), false, Set.of(node.uid())),
                () -> world.partition(app, List.of(node.host())));
    }

    private void begin(String what, NetworkFault next, Runnable action) {
        note.accept(what);
        fault = next;
        watched.missEventsOf(next.unheard());
        enforce = action;
        enforce.run();
    }

    void heal() {
        world.heal();
        world.livingNodes().forEach(node -> node.inject(InjectedFault.HEAL));
        begin("heal", NetworkFault.NONE, () -> {});
    }

    void restart() {
        note.accept("restart " + names(uids(node -> !node.isAlive())));
        world.nodes().stream().filter(node -> !node.isAlive()).forEach(watched::restart);
        enforce.run();
    }

    private List<Uid> uids(Predicate<SimulatedNode> wanted) {
        return world.nodes().stream().filter(wanted).map(SimulatedNode::uid).toList();
    }

    private Stream<SimulatedHost> hosts(Predicate<SimulatedNode> wanted) {
        return world.nodes().stream().filter(wanted).map(SimulatedNode::host);
    }

    private List<String> names(List<Uid> nodes) {
        return nodes.stream().map(world::nameOf).sorted().toList();
    }
}
