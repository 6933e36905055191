package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.identity.Uid;

/** A simulated event: computers with four durable nodes each, and one auction whose replicas are spread over them. */
final class Computers {
    static final long PATIENCE_MS = 60_000;
    static final long AUCTION_MS = 240_000;
    private static final int NODES_PER_COMPUTER = 4;

    final World world;
    final List<String> computers;
    final String auctionId;
    private long nextCents = 100_000;
    private int clients;

    Computers(long seed, boolean secured) {
        this(seed, secured, List.of("olive", "pearl", "quartz"));
    }

    Computers(long seed, boolean secured, List<String> computers) {
        this.computers = computers;
        int nodes = NODES_PER_COMPUTER * computers.size();
        world = new World(seed, WorldSettings.DEFAULTS.withLasting(true).withFounders(nodes));
        if (secured) {
            SimulatedSecurity.secure(world);
        }
        for (int i = 0; i < nodes; i++) {
            world.startNode(new Uid(1L + i << 56), computers.get(Math.floorMod(i + seed, computers.size())));
        }
        assertThat(world.runUntil(world::isSettled, PATIENCE_MS)).isTrue();
        auctionId = answer(clientOn(computers.get(0)).start("lamp", AUCTION_MS)).auctionId();
        world.run(10_000);
    }

    SimulatedClient clientOn(String computer) {
        return world.newClientOn("guest-" + ++clients, computer);
    }

    List<SimulatedNode> nodesOn(String computer) {
        return world.livingNodes().stream()
                .filter(node -> node.machine().equals(computer))
                .toList();
    }

    /** Places a bid above all earlier ones, requires it to be accepted, and returns its amount in cents. */
    long bid(SimulatedClient bidder) {
        nextCents += 10_000;
        assertThat(answer(bidder.bid(auctionId, nextCents)).accepted()).isTrue();
        return nextCents;
    }

    <T> T answer(CompletableFuture<T> request) {
        assertThat(world.runUntil(request::isDone, PATIENCE_MS))
                .as(() -> "an answer; the nodes are " + String.join("\n", world.states()))
                .isTrue();
        return request.join();
    }
}
