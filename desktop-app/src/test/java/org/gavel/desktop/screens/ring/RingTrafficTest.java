package org.gavel.desktop.screens.ring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.gavel.desktop.model.Partition;
import org.gavel.desktop.model.Tick;
import org.gavel.desktop.screens.ring.BidJourneys.Hop;
import org.gavel.desktop.screens.ring.BidJourneys.Journey;
import org.gavel.desktop.screens.ring.BidJourneys.Leg;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the heartbeats, bids and links that the ring draws with what simulated nodes really do. */
@Tag("ci")
class RingTrafficTest {
    private static final String AUCTION = "lamp-1";

    private final WatchedWorld watched = new WatchedWorld(5);
    private final World world = watched.world();
    private final Heartbeats heartbeats = new Heartbeats();
    private final BidJourneys bids = new BidJourneys();
    private final List<Heartbeats.Link> pulses = new ArrayList<>();
    private final List<Journey> frames = new ArrayList<>();
    private SimulatedClient tove;

    @BeforeEach
    void startAnAuction() {
        world.startNodes(7);
        run(6_000);
        world.newClient("sela").start("lamp", 600_000);
        run(2_000);
        tove = world.newClient("tove");
        tove.join(AUCTION);
        run(6_000);
        pulses.clear();
    }

    private void run(long ms) {
        watched.run(ms, this::take);
    }

    private void take(Tick tick) {
        pulses.addAll(heartbeats.advance(tick.view(), Partition.NONE));
        bids.absorb(tick.events(), tick.view().nowMs());
        frames.addAll(bids.at(tick.view().nowMs()));
    }

    private long pulses(SimulatedNode from, SimulatedNode to) {
        return pulses.stream()
                .filter(new Heartbeats.Link(from.uid(), to.uid())::equals)
                .count();
    }

    private List<Hop> hops() {
        return frames.stream().flatMap(frame -> frame.hops().stream()).toList();
    }

    private List<Uid> followersOf(Leg leg) {
        return hops().stream()
                .filter(hop -> hop.leg() == leg)
                .map(Hop::party)
                .distinct()
                .toList();
    }

    @Test
    void shouldPulseOncePerPeriodBetweenTheNodesThatMonitorEachOther() {
        run(20_000);
        SimulatedNode auctioneer = world.active(AUCTION);
        for (SimulatedNode follower : world.followers(AUCTION)) {
            assertThat(pulses(auctioneer, follower)).isBetween(9L, 11L);
            assertThat(pulses(follower, auctioneer)).isBetween(9L, 11L);
        }
        assertThat(pulses(auctioneer, world.manager())).isBetween(9L, 11L);
        Set<Uid> leaders = Set.of(auctioneer.uid(), world.manager().uid());
        assertThat(pulses).allMatch(link -> leaders.contains(link.from()) || leaders.contains(link.to()));
    }

    @Test
    void shouldShowNoHeartbeatAfterItsSenderFellSilent() {
        SimulatedNode follower = world.followers(AUCTION).get(0);
        run(4_000);
        assertThat(pulses(follower, world.active(AUCTION))).isPositive();
        follower.pause(60_000);
        run(50);
        pulses.clear();
        run(4_000);
        assertThat(pulses).isNotEmpty().noneMatch(link -> link.from().equals(follower.uid()));
    }

    @Test
    void shouldShowEachHeartbeatInExactlyOneFocus() {
        run(4_000);
        Focus auction = Focus.of(watched.view(), AUCTION);
        Focus manager = Focus.of(watched.view(), "");
        assertThat(pulses)
                .anyMatch(link -> auction.joins(link.from(), link.to()))
                .anyMatch(link -> manager.joins(link.from(), link.to()))
                .noneMatch(link -> auction.joins(link.from(), link.to()) == manager.joins(link.from(), link.to()));
    }

    @Test
    void shouldStopThePulsesOfALinkThatLosesItsHeartbeats() {
        SimulatedNode follower = world.followers(AUCTION).get(0);
        SimulatedNode auctioneer = world.active(AUCTION);
        world.cut(follower.host(), auctioneer.host());
        run(2_500);
        pulses.clear();
        run(2_500);
        assertThat(pulses(follower, auctioneer)).isZero();
        assertThat(pulses(auctioneer, follower)).isPositive();
    }

    @Test
    void shouldPlayABidToTheAuctioneerToItsFollowersAndBack() {
        assertThat(frames).as("starting and joining are not bids").allMatch(frame -> frame.hops()
                .isEmpty());
        frames.clear();
        tove.bid(AUCTION, 12_550);
        run(4_000);
        assertThat(hops().stream().map(Hop::leg))
                .isSorted()
                .containsOnly(Leg.BID, Leg.COPY, Leg.ACKNOWLEDGEMENT, Leg.ANSWER);
        List<Uid> followers =
                world.followers(AUCTION).stream().map(SimulatedNode::uid).toList();
        assertThat(followersOf(Leg.COPY)).containsExactlyInAnyOrderElementsOf(followers);
        assertThat(followersOf(Leg.ACKNOWLEDGEMENT)).containsExactlyInAnyOrderElementsOf(followers);
        assertThat(frames.get(frames.size() - 1))
                .extracting(Journey::bidder, Journey::auctioneer, Journey::cents, Journey::accepted)
                .containsExactly("tove", world.active(AUCTION).uid(), 12_550L, true);
        assertThat(bids.at(watched.view().nowMs())).isEmpty();
    }

    @Test
    void shouldPlayABidOnToTheOtherBidders() {
        SimulatedClient other = world.newClient("ulla");
        other.join(AUCTION);
        run(3_000);

        tove.bid(AUCTION, 12_550);
        run(4_000);

        assertThat(followersOf(Leg.MULTICAST)).hasSize(1);
    }

    @Test
    void shouldShowNoCopyForAFollowerThatDidNotReceiveIt() {
        SimulatedNode cutOff = world.followers(AUCTION).get(0);
        world.cut(world.active(AUCTION).host(), cutOff.host());
        tove.bid(AUCTION, 12_550);
        run(3_000);
        assertThat(followersOf(Leg.COPY)).hasSize(2).doesNotContain(cutOff.uid());
    }

    @Test
    void shouldPlayOnlyAFewOfManyBids() {
        for (int i = 1; i <= 12; i++) {
            tove.bid(AUCTION, 10_000L * i);
            run(300);
            assertThat(bids.at(watched.view().nowMs())).hasSizeBetween(0, BidJourneys.PLAYING_MAX);
        }
        assertThat(frames.stream().map(Journey::entry).distinct()).hasSizeGreaterThan(BidJourneys.PLAYING_MAX);
    }

    @Test
    void shouldBypassADeadNodeThatHasSteppedOutside() {
        Uid victim = watched.view().nodes().get(3).uid();
        world.node(world.nameOf(victim)).kill();
        run(12_000);
        assertThat(Arrows.of(watched.view())).hasSize(6).contains(new Arrows.Arrow(2, 4));
        assertThat(Arrows.outside(watched.view())).containsExactly(3);
    }

    @Test
    void shouldReplicateABidThatTravelsWithItsClientsJoin() {
        world.newClient("mika").client().bid(AUCTION, 5_500, null);
        run(5_000);

        List<Uid> followers =
                world.followers(AUCTION).stream().map(SimulatedNode::uid).toList();
        assertThat(followersOf(Leg.COPY)).containsExactlyInAnyOrderElementsOf(followers);
        assertThat(followersOf(Leg.ACKNOWLEDGEMENT)).containsExactlyInAnyOrderElementsOf(followers);
        assertThat(hops()).extracting(Hop::leg).contains(Leg.ANSWER);
    }
}
