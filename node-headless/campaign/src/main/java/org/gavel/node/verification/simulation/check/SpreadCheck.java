package org.gavel.node.verification.simulation.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.AuctionPhase;
import org.gavel.protocol.replication.Configuration;
import org.gavel.protocol.wire.Acceptor;

/**
 * Checks that every running auction has its acceptors on three machines, where its own and the idle nodes allow that.
 * It goes by the simulation's machines, not by what the nodes believe.
 */
public final class SpreadCheck {
    private final World world;

    public SpreadCheck(World world) {
        this.world = world;
    }

    /** Returns the auctioneers of the running auctions that should survive the loss of any one machine. */
    public List<AuctionGroup> spreadAuctioneers() {
        return auctioneers().filter(SpreadCheck::isSpread).toList();
    }

    /** Describes each auction that could be spread but is not. */
    public List<String> problems() {
        return List.copyOf(problemsByAuction().values());
    }

    /** Returns the same descriptions under their auctions' IDs. */
    public Map<String, String> problemsByAuction() {
        Map<String, String> problems = new LinkedHashMap<>();
        auctioneers()
                .filter(auctioneer -> !isSpread(auctioneer) && couldBeSpread(auctioneer))
                .forEach(auctioneer -> problems.put(
                        auctioneer.auctionId(),
                        "the acceptors of " + auctioneer.auctionId()
                                + " are not on three machines: "
                                + auctioneer.group().committedConfiguration().acceptors().stream()
                                        .map(acceptor -> acceptor.node() + " on " + machineOf(acceptor))
                                        .toList()));
        return problems;
    }

    private Stream<AuctionGroup> auctioneers() {
        return world.livingNodes().stream()
                .flatMap(node -> node.inside().auctions().stream())
                .filter(replica -> replica.isAuctioneer()
                        && !replica.isPaused()
                        && replica.machine().state().phase() == AuctionPhase.RUNNING);
    }

    private static boolean isSpread(AuctionGroup auctioneer) {
        Configuration committed = auctioneer.group().committedConfiguration();
        return areEnough(committed.acceptors().stream().map(SpreadCheck::machineOf));
    }

    private boolean couldBeSpread(AuctionGroup auctioneer) {
        String auctionId = auctioneer.auctionId();
        return areEnough(world.livingNodes().stream()
                .filter(node -> node.inside().auction(auctionId).isPresent() || isAvailable(node))
                .map(SimulatedNode::machine));
    }

    /** The ring holds the nodes of an auction that has ended until its bidders have the result. */
    private static boolean isAvailable(SimulatedNode node) {
        return node.inside().isMember()
                && !node.inside().isManager()
                && node.inside().hasRoom()
                && (node.inside().ringState().duties().sharesNodes()
                        || node.inside()
                                .ringState()
                                .duties()
                                .auctionOf(node.uid())
                                .filter(auction -> auction.stage().isOver())
                                .isEmpty());
    }

    private static String machineOf(Acceptor acceptor) {
        return acceptor.node().process().host();
    }

    private static boolean areEnough(Stream<String> machines) {
        return machines.distinct().count() >= AuctionGroup.ACCEPTORS;
    }
}
