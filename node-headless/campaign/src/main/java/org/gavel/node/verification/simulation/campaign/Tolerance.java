package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.Acceptor;

/**
 * What a group survives: as long as a majority of its acceptors keep their copies, in every configuration that may count (protocol.md sections 7 to 9). Faults
 * that destroy more are not injected, as nothing is promised then; a group may still come to it by itself, when nodes that were put out of the ring drop theirs.
 */
final class Tolerance {
    private static final int LIVING_MIN = 5;

    private final World world;
    /** Ended, and on their way back with their disks. */
    private final Set<SimulatedNode> awaited = new HashSet<>();

    /** True if nothing is withheld, as in a run with disasters. */
    private boolean lifted;

    Tolerance(World world) {
        this.world = world;
    }

    /** Allows every fault from now on. */
    void lift() {
        lifted = true;
    }

    boolean isLifted() {
        return lifted;
    }

    /** This node is about to end, and will bring its copies back. */
    void awaits(SimulatedNode node) {
        awaited.add(node);
    }

    /** Whoever lives, or will again with all that it has stored. */
    private List<SimulatedNode> lasting() {
        return world.nodes().stream().filter(n -> n.isAlive() || awaited.contains(n)).toList();
    }

    /** True if every group still has its majority without this node. */
    boolean allowsEndOf(SimulatedNode victim) {
        List<SimulatedNode> left = new ArrayList<>(lasting());
        if (!left.remove(victim) || left.size() < LIVING_MIN) {
            return false;
        }
        boolean ringLives = victim.inside().ringGroup() == null || isRingAlive(victim.inside().foundation(), left);
        return ringLives && canStillTell(victim, left) && victim.inside().auctions().stream().allMatch(replica -> isAuctionAlive(replica.auctionId(), left));
    }

    /** Whom a ring has not taken in yet goes over to the next one that it hears, now or when it is back, though a view under way may count its copy. */
    private static boolean isTakenIn(SimulatedNode node) {
        return node.inside().isMember();
    }

    /** A newcomer that has its ring's log: the INM may count its copy in the next moment, whatever has become of it; a ring of one would wait for it for ever. */
    boolean isOnItsWayIn(SimulatedNode node) {
        return !lifted && !node.inside().isMember() && node.inside().ringGroup() != null;
    }

    /**
     * True if too few machines to found a ring that sells would then know nothing of the victim's, which may sell. Nodes keep their logs in memory: one that is started
     * again knows of no ring, and whoever was put out of its ring may found another one. If so many as {@code founders} of them meet while they reach nobody of that ring,
     * they sell again what it sold (protocol.md section 4 has no rule against that), such as 8 of 14 machines beside a ring that had shrunk to 6.
     *
     * @param machines all that there are, those included that are down and come back, and those that may still come: they know of no ring either
     */
    boolean allowsForgettingOf(SimulatedNode victim, int machines, int founders) {
        long foundation = victim.inside().foundation();
        if (!knows(victim, foundation) || !victim.inside().ringState().founded()) {
            return true;
        }
        long knowing = lasting().stream().filter(n -> n != victim && knows(n, foundation)).count();
        return machines - knowing < founders;
    }

    private static boolean knows(SimulatedNode node, long foundation) {
        return node.inside().isMember() && node.inside().foundation() == foundation;
    }

    /**
     * Whoever has gone over to another ring is missed by the one that it left until it says so: a ring whose majority ended unheard waits for the operator's word
     * (protocol.md section 8).
     */
    private boolean canStillTell(SimulatedNode victim, List<SimulatedNode> left) {
        return left.stream().filter(n -> n.inside().foundation() != victim.inside().foundation()).map(n -> n.inside().ringGroup()).filter(Objects::nonNull)
            .map(ReplicatedGroup::latestConfiguration).filter(Objects::nonNull).map(Configuration::acceptors)
            .filter(waitedFor -> waitedFor.stream().anyMatch(a -> a.node().sameStart(victim.self())))
            .allMatch(waitedFor -> mostAre(waitedFor, left));
    }

    /**
     * True of a member whose ring went on while it was off, and is no more: most of the view that it knows are gone for good, and nobody is left who knows a later one.
     * That ring may have sold since, for all it knows, so it waits for a person.
     */
    boolean isLeftOver(SimulatedNode node) {
        long foundation = node.inside().foundation();
        return node.inside().isMember() && world.livingNodes().stream().filter(n -> knows(n, foundation))
            .noneMatch(n -> mostLive(n.inside().ringGroup().committedConfiguration().acceptors()));
    }

    /** True if a majority of the auction's acceptors is there. */
    boolean isAuctionAlive(String auctionId) {
        return isAuctionAlive(auctionId, lasting());
    }

    /** True if most of these very starts live. */
    boolean mostLive(List<Acceptor> acceptors) {
        return mostAre(acceptors, lasting());
    }

    private static boolean mostAre(List<Acceptor> acceptors, List<SimulatedNode> among) {
        return count(acceptors, among) > acceptors.size() / 2;
    }

    private static long count(List<Acceptor> acceptors, List<SimulatedNode> among) {
        return acceptors.stream().filter(a -> among.stream().anyMatch(n -> n.self().sameStart(a.node()))).count();
    }

    /** Returns true if these nodes are a quorum of every ring that has had its founders. */
    boolean hasRingQuorum(List<SimulatedNode> left) {
        return world.livingNodes().stream().filter(n -> isTakenIn(n) && n.inside().ringState().founded()).map(n -> n.inside().foundation()).distinct()
            .allMatch(foundation -> isRingAlive(foundation, left));
    }

    private boolean isRingAlive(long foundation, List<SimulatedNode> left) {
        return survives(left, n -> n.inside().foundation() == foundation && isTakenIn(n) ? lasting(n, Links.RING_GROUP, n.inside().ringGroup()) : null);
    }

    boolean isAuctionAlive(String auctionId, List<SimulatedNode> left) {
        return survives(left, n -> n.inside().auction(auctionId).map(replica -> lasting(n, replica.number(), replica.group())).orElse(null));
    }

    /** Null where a node that has ended had not stored this copy yet: it will not bring it back. */
    private static ReplicatedGroup lasting(SimulatedNode node, long number, ReplicatedGroup copy) {
        boolean kept = node.isAlive() || copy != null && node.host().store().recover(number).filter(stored -> stored.logId() == copy.logId()).isPresent();
        return kept ? copy : null;
    }

    /**
     * What the victim alone knows to be committed ends with it: those left have to find it out from a majority of the newest configuration that they know themselves
     * (protocol.md section 7), so that one has to be whole as well as the newest of all. A newcomer may know more, but nobody asks it.
     */
    private boolean survives(List<SimulatedNode> left, Function<SimulatedNode, ReplicatedGroup> group) {
        List<SimulatedNode> asked = left.stream().filter(node -> {
            ReplicatedGroup copy = group.apply(node);
            return copy != null && copy.configurations().stream().anyMatch(c -> c.contains(node.uid(), copy.logId()));
        }).toList();
        return isAlive(lasting(), left, group) && isAlive(asked, left, group);
    }

    /** The newest configuration known committed, and those that may follow it, each with a majority of its own copies among those left. */
    private static boolean isAlive(List<SimulatedNode> knowing, List<SimulatedNode> left, Function<SimulatedNode, ReplicatedGroup> group) {
        Configuration newest = null;
        for (SimulatedNode node : knowing) {
            ReplicatedGroup known = group.apply(node);
            Configuration committed = known == null ? null : known.committedConfiguration();
            if (committed != null && (newest == null || committed.index() > newest.index())) {
                newest = committed;
            }
        }
        if (newest == null) {
            return true;
        }
        for (SimulatedNode node : knowing) {
            ReplicatedGroup known = group.apply(node);
            Configuration latest = known == null ? null : known.latestConfiguration();
            if (latest != null && latest.index() >= newest.index() && !hasMajority(latest, left, group)) {
                return false;
            }
        }
        return hasMajority(newest, left, group);
    }

    private static boolean hasMajority(Configuration configuration, List<SimulatedNode> left, Function<SimulatedNode, ReplicatedGroup> group) {
        int copies = 0;
        for (Acceptor acceptor : configuration.acceptors()) {
            for (SimulatedNode node : left) {
                ReplicatedGroup copy = node.uid().equals(acceptor.node().uid()) ? group.apply(node) : null;
                copies += copy != null && copy.logId() == acceptor.logId() ? 1 : 0;
            }
        }
        return copies >= configuration.acceptors().size() / 2 + 1;
    }
}
