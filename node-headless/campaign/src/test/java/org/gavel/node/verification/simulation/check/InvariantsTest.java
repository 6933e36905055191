package org.gavel.node.verification.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.junit.jupiter.api.Test;

/** The checks look at a node after a whole step: it may have left a ring or an auction in the one in which it did what counts. */
class InvariantsTest {
    private final World world = new World(1).startNodes(9);
    private final Invariants invariants = new Invariants(world);

    private <T> T answer(CompletableFuture<T> future) {
        assertThat(world.runUntil(future::isDone, 30_000)).as("answered").isTrue();
        return future.join();
    }

    private boolean isSettled(String auctionId, SimulatedNode node) {
        return node.inside().ringState().directory().auction(auctionId).orElseThrow().stage().isOver();
    }

    /** What an active had answered last 'was in no committed log', as the others had left before they knew it committed. */
    @Test
    void shouldKnowWhatAnActiveCommittedInTheStepInWhichItLeft() {
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        String auctionId = answer(world.newClient("sela").start("lamp", 20_000)).auctionId();
        SimulatedNode manager = world.manager();
        SimulatedNode active = world.active(auctionId);
        assertThat(world.runUntil(() -> isSettled(auctionId, manager), 30_000)).isTrue();
        world.clog(active.host(), manager.host(), 100); // so long the ring does not hear that nobody needs the auction's nodes any more
        assertThat(world.runUntil(() -> isSettled(auctionId, active), 50)).isTrue();
        ReplicatedGroup log = active.inside().auctionGroup();
        active.host().execute(() -> log.propose("{\"type\":\"close\"}".getBytes(StandardCharsets.UTF_8), 30_000)); // void, as a late bid
        assertThat(world.runUntil(() -> log.lastIndex() > log.committedIndex(), 40)).isTrue();
        long late = log.lastIndex();

        active.pause(200); // then it reads that its followers hold the bid, and that the ring has set them all free
        assertThat(world.runUntil(() -> world.followers(auctionId).isEmpty(), 199)).isTrue();
        assertThat(world.runUntil(() -> active.inside().auctionId() == null, 200)).isTrue();
        assertThat(invariants.committed(auctionId)).isEqualTo(late);
    }

    /** One auction seemed to belong to two rings, as the node had left its own by the time it was looked at. */
    @Test
    void shouldKnowTheRingOfAnAuctionWhoseNodeIsPutOutInTheStepInWhichItIsAssigned() {
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        SimulatedNode late = world.nodes().get(3);
        world.network().withoutDetours();
        world.clog(late.host(), world.manager().host(), 14_000); // its last heartbeat comes when it has been put out, and is answered with that
        world.run(2_100);
        late.pause(11_910);
        String auctionId = answer(world.newClient("sela").start("lamp", 600_000)).auctionId();

        assertThat(world.runUntil(() -> late.inside().auctionId() != null, 12_000)).isTrue();
        assertThat(late.inside().foundation()).as("put out").isZero();
        assertThat(late.inside().auctionFoundation()).isEqualTo(world.active(auctionId).inside().foundation());
    }
}
