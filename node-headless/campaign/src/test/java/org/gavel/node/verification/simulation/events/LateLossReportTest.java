package org.gavel.node.verification.simulation.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Predicate;
import org.gavel.node.server.auction.AuctionGroup;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One of two computers may continue alone once the other has lost its log, but not because of a delayed message. */
class LateLossReportTest {

    private final Evening evening = Evening.on(2, 1);

    private static AuctionGroup sale(SimulatedComputer desk) {
        return desk.node().inside().auction(Evening.SALE).orElseThrow();
    }

    private SimulatedComputer desk(Predicate<SimulatedComputer> isWanted) {
        return evening.desks.stream().filter(isWanted).findFirst().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 5_000})
    void shouldStoreBidsOnBothDisksAfterADelayedPreVote(long untilPowerCutMs) {
        evening.awaitVotes();
        SimulatedComputer leader = desk(one -> sale(one).isAuctioneer());
        SimulatedComputer follower = desk(one -> one != leader);
        Message delayed = new Message.PreVote(1, ViewId.NONE, 0, sale(follower).logId());
        evening.loseLog(follower, sale(follower).number());
        evening.awaitVotes();

        NodeRef sender = follower.node().self();
        leader.node().host().execute(() -> sale(leader).onMessage(sender.peer(), sender, delayed));
        evening.world.run(untilPowerCutMs);
        follower.cutPower();

        assertThat(evening.sales.bidFrom(leader))
                .as("the sales that took no bid")
                .containsExactly(Evening.SALE);
        follower.switchOn();
        evening.assertWorks(leader, 10_000);
    }

    /** A delayed request to join, or a delayed report that the member has no replica, has this effect. */
    @Test
    void shouldKeepTheRingsQuorumAfterAFalseReport() {
        evening.awaitVotes();
        SimulatedComputer manager = desk(one -> one.node().inside().isManager());
        SimulatedComputer member = desk(one -> one != manager);
        ReplicatedGroup ring = manager.node().inside().ringGroup();
        Acceptor replica = new Acceptor(
                member.node().self(), member.node().inside().ringGroup().logId());
        long epoch = ring.epoch();

        manager.node().host().execute(() -> ring.onLost(replica));
        evening.world.run(1_000);

        assertThat(ring.epoch()).isEqualTo(epoch);
        assertThat(ring.replicas().isLost(replica)).isFalse();
        evening.assertWorks(manager, 1_000);
    }
}
