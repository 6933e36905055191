package org.gavel.node.verification.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.verification.simulation.campaign.RunSpecBuilder.aRun;

import java.util.List;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.node.verification.simulation.check.Invariants;
import org.junit.jupiter.api.Test;

/** The judge of 'the cluster finds its way back' has to see each of the ways in which it did not, and nothing where it did. */
class HealingTest {
    private final World world = new World(7).startNodes(9);
    private final Invariants invariants = new Invariants(world);
    private final Customers nobody = new Customers(world, aRun(7, 60_000).nodes(9).faults(List.of()).build(), new Coverage());
    private final Healing healing = new Healing(world, invariants, new Tolerance(world), nobody);

    private String settledWithAnAuction() {
        return settledWithAnAuction(600_000);
    }

    private String settledWithAnAuction(long durationMs) {
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        String auctionId = StartedAuction.in(world, durationMs);
        assertThat(world.runUntil(healing::isHealed, 30_000)).as("%s", healing.problems()).isTrue();
        return auctionId;
    }

    @Test
    void shouldFindNothingWrongWithAClusterAtWorkAndWithOneThatHasHealed() {
        String auctionId = settledWithAnAuction();
        world.active(auctionId).kill();
        assertThat(healing.isHealed()).as("the moment after").isFalse();
        assertThat(world.runUntil(healing::isHealed, 30_000)).as("%s", healing.problems()).isTrue();
        assertThat(healing.excused()).isEmpty();
    }

    @Test
    void shouldMissAnInmWhileNoSideHasAMajority() {
        settledWithAnAuction();
        for (SimulatedNode one : world.nodes()) {
            world.nodes().stream().filter(other -> other != one).forEach(other -> world.cut(one.host(), other.host()));
        }
        world.run(30_000);
        assertThat(healing.problems()).containsExactly("the nodes do not agree on one view and one manager");
        world.heal();
        assertThat(world.runUntil(healing::isHealed, 60_000)).as("%s", healing.problems()).isTrue();
    }

    @Test
    void shouldDemandThreeFollowersWhereNodesAreIdleAndNeverMore() {
        assertThat(Healing.wrongStrength(2, false)).isNull();
        assertThat(Healing.wrongStrength(2, true)).contains("idle");
        assertThat(Healing.wrongStrength(3, true)).isNull();
        assertThat(Healing.wrongStrength(4, false)).contains("keeps nodes");
    }

    @Test
    void shouldExcuseAnAuctionThatLostTheMajorityOfItsCopiesAndNameIt() {
        String auctionId = settledWithAnAuction();
        world.followers(auctionId).stream().limit(2).forEach(SimulatedNode::kill);
        assertThat(world.runUntil(healing::isHealed, 60_000)).as("%s", healing.problems()).isTrue();
        assertThat(healing.excused()).containsExactly(auctionId);
    }

    /** Its end is told to the INM within milliseconds; the judge has to see them, as it would see years. */
    @Test
    void shouldDemandThatTheRingSettlesAnEndThatIsCommitted() {
        String auctionId = settledWithAnAuction(20_000);
        assertThat(healing.over()).isEmpty();
        assertThat(world.runUntil(() -> invariants.isOver(auctionId), 30_000)).isTrue();
        assertThat(healing.problems()).containsExactly(auctionId + " has ended, but the ring has not settled it");
        assertThat(healing.over()).containsExactly(auctionId);

        assertThat(world.runUntil(healing::isHealed, 1_000)).as("%s", healing.problems()).isTrue();
    }

    /** Only the last copy knows the end: no active will come, and the ring has to hear it all the same. */
    @Test
    void shouldDemandItOfTheLastCopyThatKnowsTheEnd() {
        String auctionId = settledWithAnAuction(20_000);
        SimulatedNode manager = world.manager();
        List<SimulatedNode> copies = world.nodes().stream().filter(n -> auctionId.equals(n.inside().auctionId())).toList();
        SimulatedNode last = world.followers(auctionId).get(0);
        world.run(18_500);
        world.network().withoutDetours();
        copies.forEach(n -> world.cut(n.host(), manager.host()));
        assertThat(world.runUntil(() -> last.inside().auctionState().phase().isOver(), 3_000)).isTrue();
        copies.stream().filter(n -> n != last).forEach(SimulatedNode::kill);
        world.heal();
        assertThat(world.runUntil(world::isSettled, 10_000)).isTrue();
        assertThat(healing.problems()).containsExactly(auctionId + " has ended, but the ring has not settled it");

        assertThat(world.runUntil(healing::isHealed, 30_000)).as("%s", healing.problems()).isTrue();
    }

    @Test
    void shouldDemandThatTheNodesOfAnAuctionThatIsOverAreSetFree() {
        String auctionId = settledWithAnAuction(20_000);
        assertThat(world.runUntil(() -> !healing.over().isEmpty() && healing.isHealed(), 30_000)).isTrue();
        List<String> over = healing.over();
        assertThat(healing.stillServed(over)).as("its active, three followers, and the ring's word").hasSize(5).allMatch(p -> p.contains(auctionId));

        assertThat(world.runUntil(() -> healing.stillServed(over).isEmpty(), 40_000)).as("%s", healing.stillServed(over)).isTrue();
    }
}
