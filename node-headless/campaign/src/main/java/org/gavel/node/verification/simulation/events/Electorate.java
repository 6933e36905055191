package org.gavel.node.verification.simulation.events;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.gavel.node.server.NodeInspection;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplicatedGroup;

/**
 * Knows which computers vote, from what people have done. A join or removal takes effect in one group after another, so
 * until the last group has it, a majority must exist both with and without that computer, as in Raft's joint consensus.
 */
final class Electorate {
    private final Venue venue;
    private final Set<SimulatedComputer> voters = new LinkedHashSet<>();
    private final Set<SimulatedComputer> changing = new LinkedHashSet<>();

    /** When each removed computer lost its last vote. */
    private final Map<SimulatedComputer, Long> goneAtMs = new HashMap<>();

    /** The epoch of the continuation that has given each of these computers up, or has followed its removal. */
    private final Map<SimulatedComputer, Long> givenUpInEpoch = new HashMap<>();

    private long highestContinuationEpoch;
    private int changes;

    Electorate(Venue venue) {
        this.venue = venue;
    }

    /** Notes that a computer joins, is removed, is upgraded or needs a new log. */
    void onChange(SimulatedComputer computer) {
        voters.remove(computer);
        changing.add(computer);
        changes++;
    }

    /** Returns true if a continuation with this epoch ranks below an earlier one, which may overrule its removals. */
    boolean isOutranked(long epoch) {
        return EpochGeneration.isHigher(highestContinuationEpoch, epoch);
    }

    void onGivenUp(SimulatedComputer computer, long epoch) {
        highestContinuationEpoch = Math.max(highestContinuationEpoch, epoch);
        givenUpInEpoch.put(computer, epoch);
        // A voter that loses this continuation may join a history in which computers removed earlier still vote.
        goneAtMs.keySet().stream()
                .filter(SimulatedComputer::isRemoved)
                .forEach(gone -> givenUpInEpoch.putIfAbsent(gone, epoch));
    }

    /**
     * A voter that has lost its copy of a continuation may join the earlier history, in which the others still vote.
     */
    private boolean votesAgain(SimulatedComputer givenUp, List<SimulatedComputer> talking) {
        return talking.stream()
                .filter(voters::contains)
                .map(one -> one.node().inside().view())
                .filter(Objects::nonNull)
                .anyMatch(view -> EpochGeneration.isHigher(
                                givenUpInEpoch.get(givenUp), view.id().epoch())
                        && view.contains(givenUp.node().uid()));
    }

    /** Returns how many changes have begun. */
    int changes() {
        return changes;
    }

    /** Notes that the groups start again from single replicas. */
    void onRecovery() {
        List.copyOf(voters).forEach(this::onChange);
    }

    boolean votes(SimulatedComputer computer) {
        return voters.contains(computer);
    }

    boolean isChanging() {
        return !changing.isEmpty();
    }

    /** Returns true if these computers are a majority, whichever of the unfinished changes a group has made. */
    boolean isMajority(List<SimulatedComputer> talking) {
        return wasMajority(talking, venue.world().nowMs());
    }

    /** Returns the same for an earlier time, at which computers that are gone by now still had a vote. */
    boolean wasMajority(List<SimulatedComputer> talking, long atMs) {
        long present = voters.stream().filter(talking::contains).count();
        long absent = voters.size()
                - present
                + changing.stream()
                        .filter(one -> !talking.contains(one) || one.isDamaged())
                        .count();
        absent += givenUpInEpoch.keySet().stream()
                .filter(one -> !talking.contains(one) && !changing.contains(one) && votesAgain(one, talking))
                .count();
        return present
                > absent
                        + goneAtMs.values().stream()
                                .filter(goneMs -> goneMs > atMs)
                                .count();
    }

    /** Ends the changes that every group has made. Nothing that the nodes do takes a vote away here. */
    void update() {
        if (changing.isEmpty() && venue.computers(SimulatedComputer::mayReturn).isEmpty()) {
            return;
        }
        List<NodeInspection> nodes = venue.computers(SimulatedComputer::isAwake).stream()
                .flatMap(one -> one.nodes().stream())
                .filter(SimulatedNode::isAlive)
                .map(SimulatedNode::inside)
                .toList();
        NodeInspection manager = nodes.stream()
                .filter(NodeInspection::isMember)
                .max(Comparator.comparing(NodeInspection::ringGroup, byRank()))
                .orElse(null);
        if (manager == null || !manager.ringState().duties().isUnited()) {
            return;
        }
        reopenLostRemovals(manager);
        List<Function<NodeInspection, Optional<ReplicatedGroup>>> groups = new ArrayList<>();
        groups.add(node -> Optional.ofNullable(node.ringGroup()));
        manager.ringState()
                .directory()
                .auctionsRunning()
                .forEach(sale ->
                        groups.add(node -> node.auction(sale.auctionId()).map(AuctionGroup::group)));
        for (SimulatedComputer computer : List.copyOf(changing)) {
            boolean isDone = groups.stream().allMatch(group -> nodes.stream()
                    .flatMap(node -> group.apply(node).stream())
                    .max(byRank())
                    .filter(leader -> leader.isConfigurationSettled() && leader.isQuorumReachable())
                    .filter(leader -> hasChanged(leader.committedConfiguration(), computer, group))
                    .isPresent());
            if (isDone
                    && !computer.isRejoining()
                    && !computer.isCloned()
                    && computer.isRemoved()
                            != manager.ringState()
                                    .event()
                                    .profile()
                                    .isVoter(computer.node().uid())) {
                changing.remove(computer);
                computer.onSilent(); // Its ten seconds as a voter begin now.

                computer.onRefilled();
                if (computer.isRemoved()) {
                    goneAtMs.put(computer, venue.world().nowMs());
                } else {
                    voters.add(computer);
                }
            }
        }
    }

    /** A finished removal is undone by a pending request to join, or by a history that lacks it and prevails. */
    private void reopenLostRemovals(NodeInspection manager) {
        if (manager.isManager() && manager.ringGroup().isQuorumReachable()) {
            venue.computers(one -> one.mayReturn()
                            && !changing.contains(one)
                            && manager.ringState()
                                    .event()
                                    .profile()
                                    .isVoter(one.node().uid()))
                    .forEach(this::onChange);
        }
    }

    private static Comparator<ReplicatedGroup> byRank() {
        return Comparator.comparingLong(ReplicatedGroup::epoch).thenComparing(ReplicatedGroup::isServing);
    }

    private static boolean hasChanged(
            Configuration configuration,
            SimulatedComputer computer,
            Function<NodeInspection, Optional<ReplicatedGroup>> group) {
        long votes = computer.nodes().stream()
                .filter(node -> configuration.contains(node.uid()))
                .count();
        SimulatedNode first = computer.node();
        return computer.isRemoved()
                ? votes == 0
                : votes == 1
                        && (!computer.isDamaged()
                                || first.isAlive() && first.inside().copyState() == CopyStatus.State.CURRENT)
                        && group.apply(first.inside())
                                .filter(own -> configuration.contains(first.uid(), own.logId()))
                                .isPresent();
    }
}
