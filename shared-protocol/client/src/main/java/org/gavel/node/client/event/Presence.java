package org.gavel.node.client.event;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.Census;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.EventProfile;

/** Reads from a census which nodes, computers and sales of an event are working. */
record Presence(ClusterStatus status, Census census) {
    /** An election may fail twice before a third one succeeds. A pause that lasts longer will not end by itself. */
    private static final long STUCK_MS = 20_000;

    /** A sale that has had no auctioneer for this long is not merely changing it. */
    private static final long FAILOVER_MS = 5_000;

    private static final ClusterStatus NO_RING = ClusterStatus.of("", "", null, List.of(), List.of(), null);

    static Presence of(Census census) {
        return new Presence(census.status().orElse(NO_RING), census);
    }

    boolean isWritable() {
        return status.quorums().writable();
    }

    /** Returns true if the ring is writable, or has enough reachable members to elect a manager. */
    boolean hasMajority() {
        return isWritable() || status.quorums().ring().state() == GroupState.ELECTING;
    }

    /** Returns true if the ring or a sale has been paused for long, with the same nodes running. */
    boolean isStuck() {
        return census.copies().stream().allMatch(copy -> copy.upMs() >= STUCK_MS) && hasWaited(STUCK_MS);
    }

    /** A node outside a working ring waits only for its own admission. */
    private boolean hasWaited(long ms) {
        return census.copies().stream()
                .filter(copy -> !isWritable() || copy.state() != CopyStatus.State.NO_MEMBER)
                .anyMatch(copy -> copy.pausedMs() >= ms);
    }

    boolean isUp(Uid node) {
        return status.nodes().stream().anyMatch(member -> id(member).equals(node) && !member.isMissing());
    }

    boolean isUp(Computer computer) {
        return computer.nodes().stream().anyMatch(this::isUp);
    }

    /** Returns the answer of a computer's node. An older event may still have further ones, which come later. */
    Optional<CopyStatus> copyOf(Computer computer) {
        return census.copies().stream()
                .filter(copy -> copy.isOf(computer))
                .min(Comparator.comparing(copy -> !computer.votesWith(copy.nodeId())));
    }

    /** A node that is too slow for the census is judged by the ring's account alone. */
    ComputerState state(Computer computer) {
        CopyStatus.State own = copyOf(computer).map(CopyStatus::state).orElse(null);
        if (own == CopyStatus.State.NOT_STORING) {
            return ComputerState.NOT_STORING;
        }
        if (own == CopyStatus.State.DOUBTFUL || own == CopyStatus.State.NO_MEMBER) {
            return ComputerState.REFILLING;
        }
        if (isUp(computer)) {
            return ComputerState.CONNECTED;
        }
        if (own != null && !isMember(computer)) {
            return ComputerState.REFILLING; // The ring has yet to admit it, or to take back what it remembers.
        }
        boolean refuses = missing(computer).stream()
                .map(Presence::machine)
                .anyMatch(machine ->
                        census.otherVersions().stream().map(MachineId::of).anyMatch(machine::equals));
        return own == null && refuses ? ComputerState.OTHER_VERSION : ComputerState.OFF;
    }

    boolean isMember(Uid node) {
        return status.nodes().stream().anyMatch(member -> id(member).equals(node));
    }

    /** Returns true if the ring counts the computer, whether or not it is on. */
    boolean isMember(Computer computer) {
        return computer.nodes().stream().anyMatch(this::isMember);
    }

    /** Returns the members of the ring that are not reachable. */
    private List<NodeInfo> missing() {
        return status.nodes().stream().filter(NodeInfo::isMissing).toList();
    }

    /** Returns the computer's nodes that the ring still counts, although they are not reachable. */
    private List<NodeInfo> missing(Computer computer) {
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

    /** Returns the fullest profile that a node without a ring has set aside. */
    EventProfile lastProfile() {
        return census.copies().stream()
                .map(CopyStatus::lastProfile)
                .max(Comparator.comparing(profile -> profile.computers().size()))
                .orElse(EventProfile.NONE);
    }

    /**
     * Returns the listed computers, followed by any others that a paused event is waiting for. A removed computer loses
     * its vote only a moment after it is unlisted.
     */
    List<Computer> computers(EventProfile profile) {
        List<Computer> all = new ArrayList<>(profile.computers());
        Map<MachineId, List<Uid>> unlisted = new LinkedHashMap<>();
        for (NodeInfo node : hasMajority() && !isAnySalePaused() ? List.<NodeInfo>of() : missing()) {
            if (all.stream().noneMatch(computer -> computer.nodes().contains(id(node)))
                    && census.copies().stream().noneMatch(copy -> copy.nodeId().equals(id(node)))) {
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
                Departure.NONE)));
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

    boolean isAnySalePaused() {
        return sales().stream().anyMatch(sale -> sale.standsStill() || sale.status() == AuctionStatus.PAUSED);
    }

    /** Returns true if the ring or a sale takes no changes. */
    boolean isPaused() {
        return !isWritable()
                || isAnySalePaused()
                || hasWaited(FAILOVER_MS) && !sales().stream().allMatch(this::hasQuorum);
    }

    /** Returns true if the event is paused, and is not merely electing a leader. */
    boolean lacksQuorum() {
        return isPaused() && (!hasMajority() || isAnySalePaused() || isStuck());
    }

    /** Returns true if the sale is known to have a quorum. */
    boolean hasQuorum(AuctionInfo sale) {
        return !status.quorums().acceptorsOf(sale).isEmpty();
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
