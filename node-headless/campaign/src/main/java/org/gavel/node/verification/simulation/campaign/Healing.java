package org.gavel.node.verification.simulation.campaign;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.verification.simulation.Operation;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.Invariants;
import org.gavel.protocol.identity.NodeRef;

/**
 * The 'eventually' part of protocol.md section 13: what must hold at some moment within 30 s of the last fault. An auction that has lost a majority of its
 * copies (its nodes were put out of the ring while they could not be reached, and dropped them) is promised no more bids and excused, as is one most of whose nodes
 * have ended between being let elect and the first active; both are counted. It stands still until a person releases its item. But it has to be settled if its end is
 * committed and one that lives can tell it. Its nodes answer for the result then, some for longer than the 30 s: they are asked for
 * when the run is over. Every start is answered, and one whose nodes were never let elect lapses: there is no excuse for these.
 */
final class Healing {
    private static final int FOLLOWERS = 3;

    private final World world;
    private final Invariants invariants;
    private final Tolerance tolerance;
    private final Customers customers;

    Healing(World world, Invariants invariants, Tolerance tolerance, Customers customers) {
        this.world = world;
        this.invariants = invariants;
        this.tolerance = tolerance;
        this.customers = customers;
    }

    boolean isHealed() {
        return world.isSettled() && problems().isEmpty();
    }

    /** Beside a ring that works. */
    List<SimulatedNode> leftOver() {
        return world.manager() == null ? List.of() : world.livingNodes().stream().filter(tolerance::isLeftOver).toList();
    }

    /** Sentences; empty if all is well. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        SimulatedNode manager = world.manager();
        if (!world.isSettled() || manager == null) {
            problems.add("the nodes do not agree on one view and one manager");
            return problems;
        }
        RingState state = manager.inside().ringState();
        checkManager(manager, state, problems);
        for (DirectoryEntry auction : state.directory().auctions()) {
            boolean open = !auction.stage().isOver();
            if (open && isEndKnown(auction)) {
                problems.add(auction.auctionId() + " has ended, but the ring has not settled it");
            } else if (open && !isExcused(auction)) {
                checkAuction(auction, manager, state, problems);
            }
        }
        checkDuties(state, problems);
        for (Operation operation : customers.unanswered()) {
            if (operation.kind() == Operation.Kind.START || operation.kind() == Operation.Kind.SALE || !isExcused(operation.auctionId())) {
                problems.add("unanswered: " + operation);
            }
        }
        customers.awaitedByGuests().stream().filter(auctionId -> !isExcused(auctionId)).forEach(auctionId -> problems.add("a guest has no answer from " + auctionId));
        return problems;
    }

    /** Auctions whose end is committed, or that the ring has called off. */
    List<String> over() {
        SimulatedNode manager = world.manager();
        return manager == null ? List.of()
            : manager.inside().ringState().directory().auctions().stream().filter(a -> a.stage().isOver() || isEndKnown(a)).map(DirectoryEntry::auctionId).toList();
    }

    /** Sentences on those auctions that keep nodes from other duties; empty once all are settled, and their nodes free. */
    List<String> stillServed(List<String> over) {
        SimulatedNode manager = world.manager();
        if (manager == null) {
            return List.of("there is no manager");
        }
        RingState state = manager.inside().ringState();
        List<String> problems = new ArrayList<>();
        for (String auctionId : over) {
            state.directory().auction(auctionId).filter(a -> !a.freed()).ifPresent(a -> problems.add(auctionId + " is over (" + a.stage() + "), but its nodes have not been released"));
            world.livingNodes().stream().filter(n -> n.inside().auction(auctionId).isPresent()).forEach(n -> problems.add(n + " serves " + auctionId + ", which is over"));
        }
        return problems;
    }

    /** Auctions that have lost a majority of their copies. */
    List<String> excused() {
        SimulatedNode manager = world.manager();
        return manager == null ? List.of() : manager.inside().ringState().directory().auctions().stream().filter(a -> !a.stage().isOver()).filter(this::isExcused)
            .map(DirectoryEntry::auctionId).toList();
    }

    /** Too few copies are left, or, once its nodes were let elect, too few of them that could refuse to make any. */
    private boolean isExcused(DirectoryEntry auction) {
        return auction.stage() != AuctionStage.ASSIGNED
            && (isExcused(auction.auctionId()) || auction.stage() == AuctionStage.ELECTING && !tolerance.mostLive(auction.group().acceptors()));
    }

    private boolean isExcused(String auctionId) {
        return !tolerance.isAuctionAlive(auctionId);
    }

    /** Its end is committed, and either one that lives knows that, or those who live can find it out. */
    private boolean isEndKnown(DirectoryEntry auction) {
        String auctionId = auction.auctionId();
        return invariants.isOver(auctionId) && (!isExcused(auctionId)
            || world.livingNodes().stream().flatMap(n -> n.inside().auction(auctionId).stream()).anyMatch(replica -> replica.machine().state().phase().isOver()));
    }

    private void checkManager(SimulatedNode manager, RingState state, List<String> problems) {
        for (NodeRef node : state.view().nodes()) {
            if (state.duties().auctionOf(node.uid()).isEmpty() && node.uid().compareTo(manager.uid()) > 0) {
                problems.add(node + " is idle with a higher node ID than the manager " + manager);
            }
        }
    }

    private void checkAuction(DirectoryEntry auction, SimulatedNode manager, RingState state, List<String> problems) {
        String auctionId = auction.auctionId();
        SimulatedNode active = world.active(auctionId);
        if (active == null) {
            problems.add(auctionId + " (" + auction.stage() + ") has no auctioneer");
            return;
        }
        long followers = active.inside().auction(auctionId).orElseThrow().livingMembers().stream().filter(m -> world.followers(auctionId).stream().anyMatch(f -> f.self().sameStart(m))).count();
        // Whoever still answers for a result is idle for the ring, which may not have known it for a node of that auction, and free only later.
        boolean anyIdle = state.duties().availableNodes().stream().anyMatch(n -> !n.sameStart(manager.self()) && state.duties().mayJoin(n, auction)
            && world.livingNodes().stream().anyMatch(one -> one.self().sameStart(n) && one.inside().hasRoom()));
        String wrong = wrongStrength(followers, anyIdle);
        if (wrong != null) {
            problems.add(auctionId + " has " + followers + " followers " + wrong);
        }
    }

    /** Null if so many followers are right. */
    static String wrongStrength(long followers, boolean anyIdle) {
        return followers > FOLLOWERS ? "and keeps nodes from other auctions" : followers < FOLLOWERS && anyIdle ? "although nodes are idle" : null;
    }

    private void checkDuties(RingState state, List<String> problems) {
        for (SimulatedNode node : world.livingNodes()) {
            for (AuctionGroup replica : node.inside().auctions()) {
                String auctionId = replica.auctionId();
                DirectoryEntry auction = state.directory().auction(auctionId).orElse(null);
                boolean lost = auction != null && !auction.stage().isOver() && isExcused(auctionId); // each copy that is left has to stay
                String problem = lost ? null : complaint(auction, node);
                if (problem != null) {
                    problems.add(node + " serves " + auctionId + problem);
                }
            }
        }
    }

    /** Nobody is named any more for an auction that is over; its nodes go together, once all clients know. */
    private static String complaint(DirectoryEntry auction, SimulatedNode node) {
        if (auction == null) {
            return ", which the ring does not know";
        }
        boolean named = auction.stage().isOver() || auction.group().members().stream().anyMatch(m -> m.sameStart(node.self()));
        return auction.freed() ? ", which is over" : named ? null : ", which continues without it";
    }
}
