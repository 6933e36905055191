package org.gavel.node.verification.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.WorldSettings;
import org.gavel.node.verification.simulation.check.ResumeCheck;
import org.junit.jupiter.api.Test;

/** Checks that time in which an auctioneer could not commit is given back after a power cut. */
class ResumeAfterOneWayCutTest {
    @Test
    void shouldResumeFromWhatTheFollowersKnewAndNotFromTheClockOfAnAuctioneerThatCouldNotSend() {
        World world = new World(7, WorldSettings.DEFAULTS.withLasting(true)).startNodes(4);
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        String auctionId = StartedAuction.in(world);
        SimulatedClient bidder = world.newClient("bidder");
        assertThat(world.runUntil(bidder.join(auctionId)::isDone, 30_000)).isTrue();
        SimulatedNode auctioneer = world.active(auctionId);
        List<SimulatedNode> followers = world.followers(auctionId);
        ResumeCheck check = new ResumeCheck(world);

        followers.get(0).powerOff();
        world.cut(auctioneer.host(), followers.get(1).host());
        bidder.bid(auctionId, 50_00);
        world.run(20_000);
        check.allGoOff();
        world.livingNodes().forEach(SimulatedNode::powerOff);
        world.heal();
        world.run(1_000);
        followers.forEach(follower -> world.restart(follower, true, true));

        assertThat(world.runUntil(() -> world.active(auctionId) != null, 30_000))
                .isTrue();
        assertThat(check.judge(id -> false)).isEqualTo(1);
    }
}
