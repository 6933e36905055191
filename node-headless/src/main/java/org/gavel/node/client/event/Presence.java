package org.gavel.node.client.event;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventProfile;

/** Reads from a cluster's status which nodes, computers and sales of an event are working. */
record Presence(ClusterStatus status) {

    boolean isWritable() {
        return status.quorums().writable();
    }

    /** Returns true if the ring is writable, or has enough reachable members to elect a manager. */
    boolean hasMajority() {
        return isWritable()
                || !status.quorums().blocked()
                        && 2 * missing().size() < status.nodes().size();
    }

    boolean isUp(Uid node) {
        return status.nodes().stream().anyMatch(member -> id(member).equals(node) && !member.isMissing());
    }

    boolean isUp(Computer computer) {
        return computer.nodes().stream().anyMatch(this::isUp);
    }

    boolean isMember(Uid node) {
        return status.nodes().stream().anyMatch(member -> id(member).equals(node));
    }

    /** Returns true if the ring counts the computer, whether or not it is on. */
    boolean isMember(Computer computer) {
        return computer.nodes().stream().anyMatch(this::isMember);
    }

    /** Returns the members of the ring that are not reachable. */
    List<NodeInfo> missing() {
        return status.nodes().stream().filter(NodeInfo::isMissing).toList();
    }

    /** Returns the computer's nodes that the ring still counts, although they are not reachable. */
    List<NodeInfo> missing(Computer computer) {
        return missing().stream()
                .filter(node -> computer.nodes().contains(id(node)))
                .toList();
    }

    /** Returns the machines of the reachable members. */
    List<MachineId> machines() {
        return status.nodes().stream()
                .filter(node -> !node.isMissing())
                .map(Presence::machine)
                .distinct()
                .toList();
    }

    /**
     * Returns the listed computers, followed by any others that a paused event is waiting for. A removed computer loses
     * its vote only a moment after it is unlisted.
     */
    List<Computer> computers(EventProfile profile) {
        List<Computer> all = new ArrayList<>(profile.computers());
        Map<MachineId, List<Uid>> unlisted = new LinkedHashMap<>();
        for (NodeInfo node : hasMajority() && !isAnySalePaused() ? List.<NodeInfo>of() : missing()) {
            if (all.stream().noneMatch(computer -> computer.nodes().contains(id(node)))) {
                unlisted.computeIfAbsent(machine(node), machine -> new ArrayList<>())
                        .add(id(node));
            }
        }
        List<String> removed = StrayCopies.removed(profile);
        boolean isNameKnown = removed.size() == 1 && unlisted.size() == 1;
        unlisted.forEach((machine, nodes) -> all.add(new Computer(
                nodes.get(0),
                isNameKnown ? removed.get(0) : "Computer " + machine,
                Computer.Platform.LINUX,
                nodes,
                false)));
        return List.copyOf(all);
    }

    /** Returns the sales and single auctions that have not ended. */
    List<AuctionInfo> sales() {
        return status.auctions().stream()
                .filter(auction -> !auction.status().isOver() && auction.status() != AuctionStatus.CLOSED)
                .toList();
    }

    boolean haveAllSalesEnded() {
        return !status.auctions().isEmpty() && sales().isEmpty();
    }

    boolean hasEnded(AuctionInfo sale) {
        return sales().stream().noneMatch(other -> other.auctionId().equals(sale.auctionId()));
    }

    boolean isAnySalePaused() {
        return sales().stream().anyMatch(Presence::isPaused);
    }

    static boolean isPaused(AuctionInfo sale) {
        return sale.standsStill() || sale.status() == AuctionStatus.PAUSED;
    }

    /** Returns true if none of the sale's acceptors is reachable. */
    static boolean hasNoAcceptor(AuctionInfo sale) {
        return sale.standsStill() && sale.copies().here() == 0;
    }

    /** Returns true if the sale is known to have a quorum. */
    boolean hasQuorum(AuctionInfo sale) {
        return !status.quorums().acceptorsOf(sale).isEmpty();
    }

    /** Returns true if a sale is paused, and has no acceptor left or waits only for nodes outside the ring. */
    boolean isAnySaleStranded() {
        return sales().stream()
                .filter(AuctionInfo::standsStill)
                .anyMatch(sale -> hasNoAcceptor(sale)
                        || status.nodes().stream()
                                .map(NodeInfo::name)
                                .noneMatch(sale.copies().missing()::contains));
    }

    /** Returns true if every group has all members as its voters, and keeps its quorum without any one machine. */
    boolean canSpareAnyMachine() {
        return status.quorums().settled()
                && sales().stream().allMatch(this::hasQuorum)
                && status.machineRisks().isEmpty();
    }

    private static Uid id(NodeInfo node) {
        return Uid.parseHex(node.uid());
    }

    private static MachineId machine(NodeInfo node) {
        return MachineId.of(Address.parse(node.address()));
    }
}
