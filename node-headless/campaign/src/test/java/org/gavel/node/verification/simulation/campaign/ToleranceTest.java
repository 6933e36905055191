package org.gavel.node.verification.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.verification.simulation.campaign.RunSpecBuilder.aRun;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the campaign may destroy, and what it has to spare, as nothing is promised beyond. */
class ToleranceTest {
    private static final int NODES = 9;

    private final World world = new World(7).startNodes(NODES);
    private final Tolerance tolerance = new Tolerance(world);

    private String startAuction() {
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        String auctionId = StartedAuction.in(world);
        assertThat(world.runUntil(() -> world.followers(auctionId).size() == 3, 30_000)).isTrue();
        return auctionId;
    }

    @Test
    void shouldSpareTheMajorityOfAnAuctionsCopies() {
        String auctionId = startAuction();
        SimulatedNode active = world.active(auctionId);
        List<SimulatedNode> followers = world.followers(auctionId);
        assertThat(followers).allMatch(tolerance::allowsEndOf);
        followers.get(0).kill();
        assertThat(followers.subList(1, 3)).as("two of three acceptors are left").noneMatch(tolerance::allowsEndOf);
        assertThat(tolerance.allowsEndOf(active)).as("it leads them, and keeps no copy that counts").isTrue();
        assertThat(tolerance.isAuctionAlive(auctionId)).isTrue();
        SimulatedNode idle = world.livingNodes().stream().filter(n -> n.inside().auctionId() == null && !n.inside().isManager()).findFirst().orElseThrow();
        assertThat(tolerance.allowsEndOf(idle)).as("it keeps no copy").isTrue();

        assertThat(world.runUntil(() -> followers.stream().skip(1).allMatch(tolerance::allowsEndOf), 30_000)).as("once another has taken its place").isTrue();
    }

    @Test
    void shouldTakeAnAuctionForLostOnlyWithoutAMajorityOfItsCopies() {
        String auctionId = startAuction();
        List<SimulatedNode> followers = world.followers(auctionId);
        followers.get(0).kill();
        assertThat(tolerance.isAuctionAlive(auctionId)).isTrue();
        followers.get(1).kill();
        assertThat(tolerance.isAuctionAlive(auctionId)).as("one of three").isFalse();
    }

    @Test
    void shouldSpareTheMajorityOfTheRingsCopies() {
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        for (int left = NODES; left > NODES / 2 + 1; left--) {
            SimulatedNode next = world.livingNodes().get(0);
            assertThat(tolerance.allowsEndOf(next)).as("%d of %d are left", left, NODES).isTrue();
            next.kill();
        }
        assertThat(world.livingNodes()).noneMatch(tolerance::allowsEndOf);
    }

    @Test
    void shouldTakeAMemberForLeftOverOnlyOnceNobodyCanTellItOfALaterView() {
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        List<SimulatedNode> others = new ArrayList<>(world.livingNodes());
        SimulatedNode away = others.remove(0);
        world.partition(List.of(away.host()), others.stream().map(SimulatedNode::host).toList());
        while (others.size() > 3) {
            others.remove(0).kill();
            world.run(20_000);
            assertThat(tolerance.isLeftOver(away)).as("%d others go on", others.size()).isFalse();
        }
        others.forEach(SimulatedNode::kill);
        assertThat(tolerance.isLeftOver(away)).isTrue();
    }

    /** The view under way counts ten copies, of which six must last; but the tenth goes over to the next ring that it hears. */
    @ParameterizedTest(name = "it is off for a while: {0}")
    @ValueSource(booleans = {false, true})
    void shouldNotCountOnANewcomerThatIsNotTakenInYet(boolean off) {
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        List<SimulatedNode> members = new ArrayList<>(world.livingNodes());
        SimulatedNode newcomer = world.startNode(new Uid(0x7L << 48));
        assertThat(world.runUntil(() -> members.stream().allMatch(n -> n.inside().ringGroup().latestConfiguration().acceptors().size() == NODES + 1), 30_000)).isTrue();
        assertThat(newcomer.inside().isMember()).isFalse();
        if (off) {
            tolerance.awaits(newcomer);
            newcomer.powerOff();
        }
        for (int left = NODES; left > (NODES + 1) / 2 + 1; left--) {
            SimulatedNode next = members.remove(0);
            assertThat(tolerance.allowsEndOf(next)).as("%d of %d are left", left, NODES).isTrue();
            next.kill();
        }
        assertThat(members).noneMatch(tolerance::allowsEndOf);
    }

    /** A ring of one counted a newcomer whose machine had just gone for good, and waited for it for ever. */
    @Test
    void shouldKnowWhoIsOnItsWayIntoARing() {
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        assertThat(world.livingNodes()).noneMatch(tolerance::isOnItsWayIn);
        SimulatedNode newcomer = world.startNode(new Uid(0x7L << 48));
        assertThat(tolerance.isOnItsWayIn(newcomer)).as("it has heard of none yet").isFalse();
        assertThat(world.runUntil(() -> tolerance.isOnItsWayIn(newcomer), 30_000)).isTrue();
        assertThat(world.runUntil(() -> newcomer.inside().isMember(), 30_000)).isTrue();
        assertThat(tolerance.isOnItsWayIn(newcomer)).isFalse();
    }

    /** Eight of fourteen machines started anew beside a ring that had shrunk to six founded another one, and sold again. */
    @Test
    void shouldSpareTheMemoryOfARingThatHasSold() {
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        int founders = NODES / 2 + 1;
        assertThat(tolerance.allowsForgettingOf(world.livingNodes().get(0), 20, founders)).as("nothing was sold").isTrue();
        startAuction();
        SimulatedNode one = world.livingNodes().get(0);
        assertThat(tolerance.allowsForgettingOf(one, NODES, founders)).isTrue();
        assertThat(tolerance.allowsForgettingOf(one, NODES - 1 + founders, founders)).as("as many know nothing of the ring as may found another").isFalse();
        assertThat(tolerance.allowsForgettingOf(one, NODES - 2 + founders, founders)).as("one less").isTrue();
        SimulatedNode newcomer = world.startNode(new Uid(0x7L << 48));
        assertThat(tolerance.allowsForgettingOf(newcomer, NODES - 1 + founders, founders)).as("it knows nothing itself").isTrue();
    }

    /**
     * Machines that are still to come know nothing of any ring: with those only that had come in the count, two more of twelve brought the seven
     * founders about.
     */
    @Test
    void shouldNeedFoundersAboveHalfOfAllMachinesThatMayEverCome() {
        for (long seed = 1; seed <= 200; seed++) {
            Plan plan = Plan.of(aRun(seed, 600_000).nodes(8).auctions(3).clients(6).build());
            assertThat(plan.founders()).as("of seed %d", seed).isGreaterThan(plan.machinesMax() / 2);
        }
        Plan twelve = Plan.of(aRun(570, 600_000).nodes(8).auctions(3).clients(6).build());
        assertThat(twelve.machinesMax()).isEqualTo(12);
    }

    /** A second ring sold, as the nodes of a run were told of half of its first machines only. */
    @Test
    void shouldTellTheNodesOfARunOfFoundersAboveHalfOfAllMachines() {
        RunSpec spec = LongStream.rangeClosed(1, 100).mapToObj(seed -> aRun(seed, 60_000).nodes(6).build())
            .filter(s -> Plan.of(s).joining() > 1).findFirst().orElseThrow();
        List<Integer> founders = new ArrayList<>();
        Run.of(spec, started -> founders.add(started.settings().founders()));
        assertThat(founders).isNotEmpty().allMatch(f -> f > Plan.of(spec).machinesMax() / 2);
    }

    /**
     * An acceptor has ended, and only the active, whom nobody asks for its copy, knows that a newcomer counts in its
     * place. Without a second one the last could never find it out.
     */
    @Test
    void shouldNotCountOnWhatOnlyOneKnowsWhomNobodyAsks() {
        String auctionId = startAuction();
        SimulatedNode active = world.active(auctionId);
        List<SimulatedNode> followers = world.followers(auctionId);
        followers.get(0).kill();
        assertThat(world.runUntil(() -> knowsAReplacement(active), 30_000)).isTrue();
        List<SimulatedNode> left = followers.subList(1, 3);
        assertThat(left).as("the word of it is on its way").noneMatch(ToleranceTest::knowsAReplacement).noneMatch(tolerance::allowsEndOf);
        assertThat(world.runUntil(() -> left.stream().allMatch(ToleranceTest::knowsAReplacement), 1_000)).isTrue();
        assertThat(left).allMatch(tolerance::allowsEndOf);
    }

    @Test
    void shouldNotCountOnWhatOnlyTheVictimKnows() {
        String auctionId = startAuction();
        SimulatedNode active = world.active(auctionId);
        List<SimulatedNode> followers = world.followers(auctionId);
        followers.get(0).kill();
        assertThat(world.runUntil(() -> knowsAReplacement(active), 30_000)).isTrue();
        SimulatedNode told = followers.get(1);
        SimulatedNode untold = followers.get(2);
        world.followers(auctionId).stream().filter(f -> f != told).forEach(f -> world.cut(active.host(), f.host()));
        assertThat(world.runUntil(() -> knowsAReplacement(told), 1_000)).isTrue();
        assertThat(knowsAReplacement(untold)).isFalse();
        assertThat(tolerance.allowsEndOf(told)).as("the other one could never find it out").isFalse();
        assertThat(tolerance.allowsEndOf(untold)).as("who knows it is left").isTrue();
    }

    private static boolean knowsAReplacement(SimulatedNode acceptor) {
        return acceptor.inside().auctionGroup().committedConfiguration().index() > 0;
    }

    /** Two of three members had gone over to another ring, and ended before the third, which waited for them, had heard of it. */
    @Test
    void shouldSpareThoseForWhoseWordTheirFormerRingWaits() {
        List<SimulatedNode> nodes = world.nodes();
        List<SimulatedNode> few = nodes.subList(0, 3);
        world.partition(few.stream().map(SimulatedNode::host).toList(), nodes.subList(3, NODES).stream().map(SimulatedNode::host).toList());
        assertThat(world.runUntil(() -> nodes.stream().allMatch(n -> n.inside().isMember()), 30_000)).isTrue();
        SimulatedNode unheard = few.get(0);
        world.heal();
        nodes.stream().filter(n -> n != unheard).forEach(n -> world.cut(n.host(), unheard.host()));
        long other = nodes.get(NODES - 1).inside().foundation();
        assertThat(world.runUntil(() -> few.stream().skip(1).allMatch(n -> n.inside().isMember() && n.inside().foundation() == other), 30_000)).isTrue();
        assertThat(tolerance.allowsEndOf(few.get(1))).as("another can still tell").isTrue();
        few.get(1).kill();
        assertThat(tolerance.allowsEndOf(few.get(2))).as("nobody else can").isFalse();
        world.heal();
        assertThat(world.runUntil(() -> unheard.inside().foundation() == other, 30_000)).isTrue();
        assertThat(tolerance.allowsEndOf(few.get(2))).isTrue();
    }

    /** The others count on its copies, whenever it gets round to ending. */
    @Test
    void shouldBringBackWhoWasToldToEndWhileItWasPaused() {
        assertThat(world.runUntil(world::isSettled, 30_000)).isTrue();
        SimulatedNode paused = world.livingNodes().get(0);
        paused.pause(5_000);

        new Restarts(world, aRun(7, 60_000).nodes(NODES).auctions(1).clients(3).build(), tolerance, new Coverage())
            .plan(paused, new Restarts.Comeback(100, true, Restarts.Disk.WHOLE, true), new SplittableRandom(1));
        paused.terminate();
        world.run(6_000);

        assertThat(world.livingNodes()).hasSize(NODES).doesNotContain(paused);
    }
}
