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
    /** A sale has this many acceptors, and needs two of them. */
    static final int ACCEPTORS = 3;

    boolean isWritable() {
        return status.quorums().writable();
    }

    /** Returns true if the ring is writable, or has enough reachable members to elect a manager. */
    boolean hasMajority() {
        return isWritable() || 2 * missing().size() < status.nodes().size();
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
     * Returns the listed computers, followed by any others that a ring without a majority is waiting for. A computer's
     * nodes join the ring before it can list itself, so it may fail in between.
     */
    List<Computer> computers(EventProfile profile) {
        List<Computer> all = new ArrayList<>(profile.computers());
        Map<MachineId, List<Uid>> unlisted = new LinkedHashMap<>();
        for (NodeInfo node : hasMajority() ? List.<NodeInfo>of() : missing()) {
            if (all.stream().noneMatch(computer -> computer.nodes().contains(id(node)))) {
                unlisted.computeIfAbsent(machine(node), machine -> new ArrayList<>())
                        .add(id(node));
            }
        }
        unlisted.forEach((machine, nodes) ->
                all.add(new Computer(nodes.get(0), "Computer " + machine, Computer.Platform.LINUX, nodes, false)));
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

    /** Only a replica can report a pause, and a new manager has no reports yet, so the members are counted too. */
    static boolean isPaused(AuctionInfo sale) {
        return sale.standsStill()
                || sale.status() == AuctionStatus.PAUSED
                || sale.active() == null && sale.followersOrNone().size() < ACCEPTORS;
    }

    /** Returns true if the sale is known to have a quorum. One that was recovered may have a single acceptor. */
    boolean hasQuorum(AuctionInfo sale) {
        return !status.quorums().acceptorsOf(sale).isEmpty();
    }

    /** Returns true if the sale has reachable members, but is not known to have a quorum. */
    boolean isInDoubt(AuctionInfo sale) {
        boolean isRunning = isWritable()
                ? hasQuorum(sale)
                : sale.status() == AuctionStatus.RUNNING
                        && sale.followersOrNone().size() >= ACCEPTORS - 1;
        return !isRunning && (sale.active() != null || !sale.followersOrNone().isEmpty());
    }

    /** Returns true if a sale is paused, and none of the nodes that it is waiting for is in the ring. */
    boolean isAnySaleStranded() {
        return sales().stream()
                .anyMatch(sale -> sale.standsStill()
                        ? status.nodes().stream()
                                .map(NodeInfo::name)
                                .noneMatch(sale.copies().missing()::contains)
                        : sale.active() == null
                                && sale.followersOrNone().size() < ACCEPTORS - 1
                                && missing().isEmpty());
    }

    /** Returns true if every sale is known to have at least this many reachable acceptors. */
    boolean hasAcceptors(int count) {
        return sales().stream()
                .allMatch(sale -> status.quorums().acceptorsOf(sale).size() >= count);
    }

    private static Uid id(NodeInfo node) {
        return Uid.parseHex(node.uid());
    }

    private static MachineId machine(NodeInfo node) {
        return MachineId.of(Address.parse(node.address()));
    }
}
