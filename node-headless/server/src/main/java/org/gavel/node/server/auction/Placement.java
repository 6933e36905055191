package org.gavel.node.server.auction;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gavel.protocol.election.Quorum;
import org.gavel.protocol.identity.MachineId;
import org.gavel.protocol.identity.NodeRef;

/**
 * Decides which nodes serve an auction and which of them are its acceptors, so that the auction survives the loss of
 * any one machine (protocol.md section 9). That takes three acceptors on three machines. Among equally good nodes, the
 * one that the caller lists first is chosen.
 *
 * <p>New members come from the machine that has the fewest. The voters are the followers, unless only a choice with the
 * auctioneer is on three machines. The spare follower then receives the log without voting.
 *
 * <p>{@code Rebalancer} later moves a follower if that adds a machine, to a node that has been a member for three
 * heartbeats.
 *
 * <p>Replacing a follower that is presumed dead may give one machine a majority of the voters that it did not have
 * before. The auctioneer then waits until the ring has given that follower's place away. Its own machine may be the
 * faulty one: if it cannot receive, all others look dead to it, and they could not elect a successor after the change.
 *
 * <p>The manager does not step down to serve an auction, so a machine that runs only the manager does not count.
 */
public final class Placement {
    /** A follower that gives up its place, and the idle node that takes it. */
    public record Move(NodeRef leaving, NodeRef joining) {}

    private final Function<NodeRef, MachineId> machineOf;

    public Placement(Function<NodeRef, MachineId> machineOf) {
        this.machineOf = machineOf;
    }

    /** Returns true if these nodes run on enough machines to give each acceptor its own. */
    public boolean isSpread(List<NodeRef> nodes) {
        return machines(nodes.stream()) >= AuctionGroup.ACCEPTORS;
    }

    /** Returns true if a change of acceptors gives their majority to a machine that does not have it yet. */
    boolean movesMajority(List<NodeRef> current, List<NodeRef> wanted) {
        Optional<MachineId> after = machineOfMajority(wanted);
        return after.isPresent() && !after.equals(machineOfMajority(current));
    }

    private Optional<MachineId> machineOfMajority(List<NodeRef> nodes) {
        return nodes.stream()
                .filter(node -> Quorum.isMajority(onMachineOf(node, nodes), nodes.size()))
                .findFirst()
                .map(machineOf);
    }

    /** Chooses the members of a new auction, in the order of the idle nodes. */
    public List<NodeRef> firstMembers(List<NodeRef> idle) {
        List<NodeRef> chosen = additions(List.of(), idle, Placement::firstAuctioneer);
        return idle.stream().filter(chosen::contains).toList();
    }

    /**
     * Chooses the acceptors of a new auction: the three lowest node IDs, unless another choice spreads them. The
     * highest ID wins the first election, so it is an acceptor only if it is needed.
     */
    public List<NodeRef> firstAcceptors(List<NodeRef> members) {
        List<NodeRef> byId =
                members.stream().sorted(Comparator.comparing(NodeRef::uid)).toList();
        return onSeparateMachines(byId, node -> node)
                .orElse(byId.subList(0, Math.min(byId.size(), AuctionGroup.ACCEPTORS)));
    }

    /** Returns the first three candidates that run on three different machines, if there are any. */
    <T> Optional<List<T>> onSeparateMachines(List<T> candidates, Function<T, NodeRef> nodeOf) {
        Set<MachineId> used = new HashSet<>();
        List<T> chosen = new ArrayList<>();
        for (T candidate : candidates) {
            if (chosen.size() < AuctionGroup.ACCEPTORS && used.add(machineOf.apply(nodeOf.apply(candidate)))) {
                chosen.add(candidate);
            }
        }
        return chosen.size() == AuctionGroup.ACCEPTORS ? Optional.of(chosen) : Optional.empty();
    }

    /** Chooses idle nodes for the vacant places of a running auction. */
    public List<NodeRef> replacements(List<NodeRef> members, NodeRef auctioneer, List<NodeRef> idle) {
        return additions(members, idle, all -> auctioneer);
    }

    /**
     * Returns the next move towards spreading a full group, if the ring has enough machines. One move may free the node
     * that another group needs. Every move adds a machine, so moves cannot undo each other. The auctioneer never moves.
     */
    public Optional<Move> nextMove(List<NodeRef> members, NodeRef auctioneer, List<NodeRef> idle, List<NodeRef> ring) {
        if (isSpread(members) || !isSpread(ring) || idle.stream().allMatch(node -> onMachineOf(node, members) > 0)) {
            return Optional.empty();
        }
        List<NodeRef> followers = without(members, auctioneer);
        NodeRef leaving = Collections.max(followers, Comparator.comparingLong(node -> onMachineOf(node, followers)));
        return Optional.of(new Move(leaving, best(members, idle, all -> auctioneer)));
    }

    private List<NodeRef> additions(
            List<NodeRef> members, List<NodeRef> idle, Function<List<NodeRef>, NodeRef> auctioneerOf) {
        List<NodeRef> group = new ArrayList<>(members);
        List<NodeRef> left = new ArrayList<>(idle);
        while (group.size() < AuctionGroup.MEMBERS && !left.isEmpty()) {
            NodeRef next = best(group, left, auctioneerOf);
            left.remove(next);
            group.add(next);
        }
        return List.copyOf(group.subList(members.size(), group.size()));
    }

    /**
     * Prefers the machine with the fewest members. Next comes the one with the most idle nodes, which leaves other
     * auctions a choice, and then the node that spreads the followers, so that the auctioneer need not be an acceptor.
     */
    private NodeRef best(List<NodeRef> members, List<NodeRef> idle, Function<List<NodeRef>, NodeRef> auctioneerOf) {
        return Collections.min(
                idle,
                Comparator.<NodeRef>comparingLong(node -> onMachineOf(node, members))
                        .thenComparingLong(node -> -onMachineOf(node, idle))
                        .thenComparingLong(node -> {
                            List<NodeRef> all = Stream.concat(members.stream(), Stream.of(node))
                                    .toList();
                            return -machines(without(all, auctioneerOf.apply(all)).stream());
                        }));
    }

    private static NodeRef firstAuctioneer(List<NodeRef> members) {
        return Collections.max(members, Comparator.comparing(NodeRef::uid));
    }

    private static List<NodeRef> without(List<NodeRef> nodes, NodeRef excluded) {
        return nodes.stream().filter(node -> !node.sameStart(excluded)).toList();
    }

    private long onMachineOf(NodeRef node, List<NodeRef> nodes) {
        return nodes.stream()
                .map(machineOf)
                .filter(machineOf.apply(node)::equals)
                .count();
    }

    private long machines(Stream<NodeRef> nodes) {
        return nodes.map(machineOf).distinct().count();
    }
}
