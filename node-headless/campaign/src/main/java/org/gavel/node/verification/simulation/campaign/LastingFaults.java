package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.gavel.node.server.NodeInspection;
import org.gavel.node.verification.simulation.MachineFault;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.wire.InjectedFault;

/**
 * Chooses a core, which is a majority of the machines with a quorum of the ring, and gives every other machine a
 * permanent fault. Leaders' machines are left out of the core more often than others, because their faults matter most.
 */
final class LastingFaults {
    private static final int PAUSED_LEADER_ODDS = 4;

    private final World world;
    private final Tolerance tolerance;
    private final Coverage coverage;
    private final SplittableRandom random;

    LastingFaults(World world, Tolerance tolerance, Coverage coverage, SplittableRandom random) {
        this.world = world;
        this.tolerance = tolerance;
        this.coverage = coverage;
        this.random = random;
    }

    /** Returns the machines of the core. */
    List<String> inject() {
        List<String> core = new ArrayList<>(machines(node -> true));
        int majority = core.size() / 2 + 1;
        List<String> faulty = new ArrayList<>();
        for (String machine : inOrderOfFailure(core)) {
            core.remove(machine);
            if (core.size() >= majority && tolerance.hasRingQuorum(nodesOn(core)) && outvotesJoiners(core)) {
                faulty.add(machine);
            } else {
                core.add(machine);
            }
        }
        Optional<SimulatedNode> leader = nodesOn(faulty).stream()
                .filter(node -> node.inside().isActive() || node.inside().isManager())
                .findFirst();
        if (leader.isPresent() && random.nextInt(PAUSED_LEADER_ODDS) == 0) {
            coverage.count("lasting fault: a leader reaches one voter too few");
            nodesOn(faulty).stream()
                    .filter(node -> node != leader.get())
                    .forEach(node -> node.isolate(InjectedFault.DURATION_MS_MAX));
            leaveOneVoterShort(leader.get(), nodesOn(core));
            return List.copyOf(core);
        }
        for (String machine : faulty) {
            MachineFault fault = FaultDriver.pick(List.of(MachineFault.values()), random);
            coverage.count("lasting fault " + fault);
            fault.inject(world, machine, random.split());
        }
        return List.copyOf(core);
    }

    /** A faulty node that is just joining may still be admitted, and the core must be a quorum of that view too. */
    private boolean outvotesJoiners(List<String> core) {
        List<SimulatedNode> inside = nodesOn(core);
        List<SimulatedNode> outside = new ArrayList<>(world.livingNodes());
        outside.removeAll(inside);
        return outside.stream().allMatch(node -> node.inside().isMember())
                || inside.stream().filter(node -> node.inside().isMember()).count() > outside.size();
    }

    /** The voters that it still reaches must help to replace it. No relay bridges a partition between node IDs. */
    private void leaveOneVoterShort(SimulatedNode leader, List<SimulatedNode> core) {
        NodeInspection inside = leader.inside();
        Configuration voters =
                (inside.isActive() ? inside.auctionGroup() : inside.ringGroup()).committedConfiguration();
        int othersNeeded = Quorum.majorityOf(voters.acceptors().size()) - (voters.contains(leader.uid()) ? 1 : 0);
        List<SimulatedNode> cutOff = new ArrayList<>();
        core.forEach(node -> cutOff.add(random.nextInt(cutOff.size() + 1), node));
        cutOff.removeAll(cutOff.stream()
                .filter(node -> voters.contains(node.uid()))
                .limit(Math.max(0, othersNeeded - 1))
                .toList());
        leader.separateFrom(cutOff);
    }

    private List<String> inOrderOfFailure(List<String> machines) {
        List<String> order = new ArrayList<>();
        machines.forEach(machine -> order.add(random.nextInt(order.size() + 1), machine));
        List<String> first =
                switch (random.nextInt(3)) {
                    case 0 -> machines(node -> node.inside().isActive());
                    case 1 -> machines(node -> node.inside().isManager());
                    default -> List.of();
                };
        order.sort(Comparator.comparing(machine -> !first.contains(machine)));
        return order;
    }

    private List<String> machines(Predicate<SimulatedNode> running) {
        return world.livingNodes().stream()
                .filter(running)
                .map(SimulatedNode::machine)
                .distinct()
                .toList();
    }

    private List<SimulatedNode> nodesOn(List<String> machines) {
        return world.livingNodes().stream()
                .filter(node -> machines.contains(node.machine()))
                .toList();
    }
}
