package org.gavel.node.server.auction;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.server.context.NodeSummary;
import org.gavel.protocol.client.status.MachineRisk;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.NodeRef;

/**
 * Finds the machines whose loss would stop the ring or an auction. A cluster on a single machine has no findings,
 * because its user does not expect it to survive that machine.
 */
public final class MachineRisks {
    /**
     * A running auction.
     *
     * @param members its reachable members
     * @param acceptors its reachable acceptors
     * @param size the number of its acceptors, reachable or not
     */
    public record Auction(String id, List<NodeRef> members, List<NodeRef> acceptors, int size) {}

    private final Function<NodeRef, MachineId> machineOf;
    private final boolean inEvent;
    private final int ringSize;
    private final List<NodeRef> reachable;
    private final List<NodeRef> idle;
    private final List<MachineId> lost;
    private final Map<MachineId, List<NodeRef>> byMachine = new LinkedHashMap<>();

    /**
     * Describes a ring that has a quorum.
     *
     * @param ringSize the number of members in the view, reachable or not
     * @param idle the reachable members that the manager could assign
     * @param lost the machines that are known to have run members, and run none at present
     */
    public MachineRisks(
            Function<NodeRef, MachineId> machineOf,
            boolean inEvent,
            int ringSize,
            List<NodeRef> reachable,
            List<NodeRef> idle,
            List<MachineId> lost) {
        this.machineOf = machineOf;
        this.inEvent = inEvent;
        this.ringSize = ringSize;
        this.reachable = reachable;
        this.idle = idle;
        this.lost = lost;
        reachable.forEach(node -> byMachine
                .computeIfAbsent(machineOf.apply(node), machine -> new ArrayList<>())
                .add(node));
    }

    public List<MachineRisk> find(List<Auction> auctions) {
        List<MachineRisk> risks = new ArrayList<>();
        for (MachineId machine : byMachine.keySet()) {
            boolean stopsRing = losesQuorum(reachable, ringSize, machine);
            List<Auction> stopped = auctions.stream()
                    .filter(auction -> losesQuorum(auction.acceptors(), auction.size(), machine))
                    .toList();
            if (byMachine.size() > 1 && (stopsRing || !stopped.isEmpty())) {
                risks.add(describe(machine, stopsRing, stopped));
            }
        }
        return risks;
    }

    /** Returns true if the voters are a majority of the group, but would not be without that machine. */
    private boolean losesQuorum(List<NodeRef> voters, int groupSize, MachineId machine) {
        return Quorum.isMajority(voters.size(), groupSize) && !Quorum.isMajority(elsewhere(voters, machine), groupSize);
    }

    private long elsewhere(List<NodeRef> nodes, MachineId machine) {
        return nodes.stream()
                .filter(node -> !machineOf.apply(node).equals(machine))
                .count();
    }

    private MachineRisk describe(MachineId machine, boolean stopsRing, List<Auction> stopped) {
        List<String> names = NodeNames.distinct(byMachine.get(machine), reachable).stream()
                .sorted()
                .toList();
        List<String> ids = stopped.stream().map(Auction::id).toList();
        List<String> effects = new ArrayList<>();
        if (!ids.isEmpty()) {
            effects.add("pause " + NodeSummary.joinNames(ids));
        }
        if (stopsRing) {
            effects.add("stop new auctions, new sales and the recording of results");
        }
        String warning = "Losing the machine at " + machine + " (" + NodeSummary.joinNames(names) + ") would "
                + String.join(" and ", effects) + "." + (stopsRing ? imbalance(machine) : "");
        return new MachineRisk(machine.toString(), names, stopsRing, ids, warning, remedy(machine, stopsRing, stopped));
    }

    /** Returns a sentence with the counts if there are enough machines, but this one runs more nodes than any other. */
    private String imbalance(MachineId machine) {
        if (byMachine.size() < AuctionGroup.ACCEPTORS || extraNodes(machine) <= 0) {
            return "";
        }
        List<String> counts = otherCounts(machine).mapToObj(Integer::toString).toList();
        String others = counts.stream().distinct().count() == 1
                ? "each other machine runs " + counts.get(0)
                : "the other machines run " + NodeSummary.joinNames(counts);
        return " It runs " + byMachine.get(machine).size() + " nodes, and " + others + ".";
    }

    private IntStream otherCounts(MachineId machine) {
        return byMachine.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(machine))
                .mapToInt(entry -> entry.getValue().size())
                .sorted();
    }

    private int extraNodes(MachineId machine) {
        return byMachine.get(machine).size() - otherCounts(machine).max().orElseThrow();
    }

    private String thirdMachineRemedy() {
        if (lost.isEmpty()) {
            return "Switch on any machine that has failed, or run nodes on a third machine, the same number on each.";
        }
        return "The nodes at "
                + NodeSummary.joinNames(lost.stream().map(MachineId::toString).toList())
                + " do not respond. Check their network, switch "
                + (lost.size() == 1 ? "that machine on again and start its" : "those machines on again and start their")
                + " nodes, or run nodes on another machine.";
    }

    /** Offers to stop the machine's extra nodes only if a manager and an auction's acceptors would remain. */
    private String ringRemedy(MachineId machine) {
        long more = Quorum.newVotersNeeded(elsewhere(reachable, machine), ringSize);
        String nodes = more == 1 ? "one more node on another machine." : more + " more nodes on other machines.";
        int extra = extraNodes(machine);
        int remaining = reachable.size() - extra;
        if (extra <= 0 || remaining <= AuctionGroup.ACCEPTORS) {
            return "Start " + nodes;
        }
        String pace = Quorum.isMajority(remaining, ringSize) ? "" : ", one at a time";
        return "Stop " + extra + " of the nodes at " + machine + pace + ", or start " + nodes;
    }

    private String remedy(MachineId machine, boolean stopsRing, List<Auction> stopped) {
        if (inEvent) {
            return stopsRing
                    ? "Resume the event on any computer that is off, or let another computer join the event."
                    : "Keep all computers on until they have caught up.";
        }
        if (byMachine.size() < AuctionGroup.ACCEPTORS) {
            return thirdMachineRemedy();
        }
        if (stopsRing) {
            return ringRemedy(machine);
        }
        Placement placement = new Placement(machineOf);
        for (Auction auction : stopped) {
            List<NodeRef> available =
                    Stream.concat(auction.members().stream(), idle.stream()).toList();
            if (!placement.isSpread(available)) {
                return "Start another node on the machine at " + unusedMachine(available) + ".";
            }
        }
        return "No action is needed: a node on another machine is about to take over a replica.";
    }

    /**
     * Returns a machine without any of these nodes. They are on fewer than three, and the ring is on at least three.
     */
    private MachineId unusedMachine(List<NodeRef> nodes) {
        return byMachine.keySet().stream()
                .filter(machine -> elsewhere(nodes, machine) == nodes.size())
                .findFirst()
                .orElseThrow();
    }
}
