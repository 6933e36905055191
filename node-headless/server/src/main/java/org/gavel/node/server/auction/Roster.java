package org.gavel.node.server.auction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gavel.protocol.heartbeat.Health;
import org.gavel.protocol.heartbeat.PeerHealth;
import org.gavel.protocol.heartbeat.PeerTable;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.replication.Configuration;

/**
 * The members of one auction in ring order. It shows the node's table of health as the auction must see it. The state
 * of each log is in the group's {@code ReplicaTable}.
 */
public final class Roster implements PeerHealth {

    private final PeerTable table;
    private final Supplier<List<Uid>> ring;

    /**
     * The members that have reported having no replica, and have not shown one since. Tokens must skip them. They may
     * be no acceptors, so this node may not know any log ID of theirs.
     */
    private final Set<PeerId> withoutReplica = new HashSet<>();

    private List<NodeRef> members;

    /** The supplier returns the ring's members in order, or none while this node is outside the ring. */
    Roster(List<NodeRef> members, PeerTable table, Supplier<List<Uid>> ring) {
        this.ring = ring;
        this.members = List.copyOf(members);
        this.table = table;
    }

    /** Forgetting a node changes only the ring's quorum. A node without a replica is of no more use than a dead one. */
    @Override
    public Health of(PeerId peer) {
        Health health = table.of(peer);
        return health == Health.FORGOTTEN || !health.isDead() && withoutReplica.contains(peer)
                ? Health.PRESUMED_DEAD
                : health;
    }

    @Override
    public Set<PeerId> confirmedDead() {
        return table.confirmedDead();
    }

    List<NodeRef> members() {
        return members;
    }

    List<NodeRef> living() {
        return members.stream().filter(member -> !isDead(member)).toList();
    }

    List<NodeRef> dead() {
        return members.stream().filter(this::isDead).toList();
    }

    boolean contains(PeerId peer) {
        return members.stream().anyMatch(member -> member.peer().equals(peer));
    }

    /** Returns the member with this node ID, or null. */
    NodeRef member(Uid uid) {
        for (NodeRef member : members) {
            if (member.uid().equals(uid)) {
                return member;
            }
        }
        return null;
    }

    public boolean isLiving(PeerId peer) {
        return contains(peer) && !of(peer).isDead();
    }

    /** Adds a node that has a replica, in place of any other incarnation. Returns false if it was a member. */
    public boolean add(NodeRef node) {
        withoutReplica.remove(node.peer());
        return !contains(node.peer())
                && replace(inRingOrder(Stream.concat(
                                members.stream().filter(member -> !member.uid().equals(node.uid())), Stream.of(node))
                        .toList()));
    }

    /**
     * Puts the members into the ring's order, and returns false if they had it. Only the auctioneer does so. The others
     * take its order from a committed configuration, so all agree on it whichever view of the ring they have.
     */
    boolean followRing() {
        return replace(inRingOrder(members));
    }

    /** Sorts nodes by their places in the ring. One that is not in the ring keeps its position in the list. */
    List<NodeRef> inRingOrder(List<NodeRef> nodes) {
        List<Uid> order = ring.get();
        Iterator<NodeRef> sorted = nodes.stream()
                .filter(node -> order.contains(node.uid()))
                .sorted(Comparator.comparingInt(node -> order.indexOf(node.uid())))
                .iterator();
        List<NodeRef> result = new ArrayList<>(nodes);
        result.replaceAll(node -> order.contains(node.uid()) ? sorted.next() : node);
        return List.copyOf(result);
    }

    /** Sets the members, and returns false if that changes nothing. */
    public boolean replace(List<NodeRef> named) {
        boolean isChanged = !named.equals(members);
        members = List.copyOf(named);
        withoutReplica.removeIf(peer -> !contains(peer));
        return isChanged;
    }

    /**
     * Takes the members of a committed configuration, and keeps the auctioneer, which may have inherited that entry.
     */
    boolean adopt(Configuration configuration, NodeRef auctioneer) {
        if (configuration == null || configuration.payload() == null || configuration.index() == 0) {
            return false;
        }
        List<NodeRef> named = new ArrayList<>(GroupMembers.parse(configuration.payload()));
        if (auctioneer != null && named.stream().noneMatch(auctioneer::sameStart)) {
            named.add(auctioneer);
        }
        return !named.isEmpty() && replace(named);
    }

    /** Records whether a member has any replica, and returns true if that is news. */
    boolean setHasReplica(PeerId peer, boolean hasReplica) {
        return hasReplica ? withoutReplica.remove(peer) : contains(peer) && withoutReplica.add(peer);
    }
}
