package org.gavel.node.verification.lab;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.gavel.node.verification.lab.LabNetwork.Machine;
import org.gavel.node.verification.lab.Round.Moment;
import org.gavel.node.verification.lab.Scenario.Nodes;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.monitor.NodeStatus;

/**
 * The scenario in which three machines run two nodes each, and each machine in turn is unplugged or deaf during one
 * auction. In odd rounds a machine stays away until the ring has evicted its nodes. In even rounds it returns as soon
 * as bids are accepted again.
 */
final class MachineLoss {
    static final List<Machine> MACHINES = LabNetwork.SERVERS.subList(0, 3);
    static final int NODES_PER_MACHINE = 2;
    /** The soft close keeps the auction open for as long as the clients bid. */
    static final long EXTEND_WINDOW_MS = 5_000;

    private final Round round;
    /** Whether a machine can still send while it is away. */
    private final boolean isOnlyDeaf;

    private final LabCluster cluster;

    private MachineLoss(Round round, boolean isOnlyDeaf) {
        this.isOnlyDeaf = isOnlyDeaf;
        this.round = round;
        cluster = round.cluster();
    }

    static Scenario scenario() {
        return new Scenario(
                "machines",
                "three machines with two nodes each; each in turn is unplugged and comes back",
                EXTEND_WINDOW_MS,
                Nodes.ON_THREE_MACHINES,
                round -> new MachineLoss(round, false).run());
    }

    static Scenario deafScenario() {
        return new Scenario(
                "deaf-machines",
                "three machines with two nodes each; each in turn can send but receives nothing",
                EXTEND_WINDOW_MS,
                Nodes.ON_THREE_MACHINES,
                round -> new MachineLoss(round, true).run());
    }

    private void run() throws InterruptedException {
        List<Machine> order = new ArrayList<>(MACHINES);
        Collections.shuffle(order, round.random());
        for (Machine machine : order) {
            round.awaitFreshStatuses();
            if (round.isSound() && round.await("acceptors spread over the machines", Round.HEAL_MS, this::weakness)) {
                unplug(machine);
            }
        }
        cluster.clients().forEach(LabClient::stop);
    }

    private void unplug(Machine machine) throws InterruptedException {
        round.note((isOnlyDeaf ? "deafened " : "unplugged ") + machine.name() + " " + rolesOn(machine));
        Moment start = Moment.now();
        if (isOnlyDeaf) {
            round.network().deafen(machine);
        } else {
            round.network().portDown(machine);
        }
        SilentFailures.measureWait(round, start);
        if (round.isSound() && round.number() % 2 == 1) {
            round.await("the eviction of " + machine.name(), Round.HEAL_MS, this::pendingEviction);
        }
        round.healNetwork();
    }

    private List<String> rolesOn(Machine machine) {
        return cluster.watched().statuses().stream()
                .filter(status -> cluster.machineOf(status).equals(machine))
                .map(status -> status.role().word())
                .toList();
    }

    /** An eviction is an entry in the ring's log, so it shows that the ring has survived too. */
    private String pendingEviction() {
        ClusterStatus status = cluster.status();
        int members = status.nodes().size();
        return members == (MACHINES.size() - 1) * NODES_PER_MACHINE ? null : "the ring has " + members + " members";
    }

    /** Describes a machine whose loss would stop the auction or the ring, or returns null if there is none. */
    private String weakness() {
        String auction = weakness(Duty.ACTIVE, NodeStatus.Details::auctionLog);
        return auction != null ? auction : weakness(Duty.INM, NodeStatus.Details::ringLog);
    }

    private String weakness(Duty role, Function<NodeStatus.Details, NodeStatus.LogReport> log) {
        NodeStatus leader = cluster.byRole(role);
        if (leader == null || leader.details() == null || log.apply(leader.details()) == null) {
            return "no node reports the role " + role;
        }
        List<Machine> machines = new ArrayList<>();
        for (NodeStatus.Holder holder : log.apply(leader.details()).holders()) {
            if (holder.acceptor()) {
                cluster.watched().status(holder.uid()).map(cluster::machineOf).ifPresent(machines::add);
            }
        }
        // A leader reports only its peers. It is an acceptor itself if that makes their number odd.
        if (machines.size() % 2 == 0) {
            machines.add(cluster.machineOf(leader));
        }
        boolean survives =
                MACHINES.stream().allMatch(machine -> 2 * Collections.frequency(machines, machine) < machines.size());
        return survives
                ? null
                : "the acceptors of " + leader.name() + " (" + role + ") are on "
                        + machines.stream().map(Machine::name).toList();
    }
}
