package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A ring without a quorum cannot record that an auction has a new auctioneer. */
class StaleDirectoryTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 3, 6})
    void shouldFindAnAuctioneerBehindAFirewallThroughItsFollower(long seed) {
        Computers event = new Computers(seed, false);
        World world = event.world;
        String returning = world.active(event.auctionId).machine();
        // The machine with the highest follower stays, so that this follower becomes the auctioneer.
        List<String> others = event.computers.stream()
                .filter(one -> !one.equals(returning))
                .sorted(Comparator.comparing(one -> event.nodesOn(one).stream()
                        .filter(node -> node.inside().auctionId() != null)
                        .map(SimulatedNode::uid)
                        .max(Comparator.naturalOrder())
                        .orElseThrow()))
                .toList();
        List<SimulatedNode> off = event.nodesOn(returning);
        List<SimulatedNode> lost = event.nodesOn(others.get(0));
        List<SimulatedNode> replicas =
                off.stream().filter(node -> node.inside().auctionId() != null).toList();
        off.forEach(SimulatedNode::powerOff);
        lost.forEach(SimulatedNode::powerOff);
        world.run(15_000);
        replicas.forEach(node -> world.restart(node, true, true));
        world.run(15_000);
        MachineFault.FIREWALL.inject(world, others.get(1), new SplittableRandom(seed));
        world.run(15_000);

        SimulatedNode auctioneer = world.active(event.auctionId);
        assertThat(auctioneer.machine()).as("the machine behind the firewall").isEqualTo(others.get(1));
        assertThat(auctioneer
                        .inside()
                        .ringState()
                        .directory()
                        .auction(event.auctionId)
                        .orElseThrow()
                        .group()
                        .activeNode()
                        .uid())
                .as("the auctioneer in the directory")
                .isNotEqualTo(auctioneer.uid());
        event.bid(event.clientOn(returning));
    }
}
