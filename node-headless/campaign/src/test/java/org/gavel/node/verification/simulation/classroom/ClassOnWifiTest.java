package org.gavel.node.verification.simulation.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.gavel.node.server.DatagramCount;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.MessageType;
import org.gavel.testing.TestProfile;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays a few seeds of the scoreboard's hardest cells, with thirty nodes. */
class ClassOnWifiTest {
    private static final long FIRST_SEED = TestSeed.or(1);
    private static final int SEEDS = Integer.getInteger("gavel.seeds", TestProfile.size(2, 10));

    @ParameterizedTest
    @CsvSource({
        "MANAGER_AND_NOMINEE_KILLED, 30/20, 6000",
        "MANAGER_AND_NOMINEE_KILLED, 30/20/pauses, 7000",
        "SUCCESSOR_UNPLUGGED, 30/0, 2000",
        "THIRD_CLOSED_THEN_MANAGER_KILLED, 30/5, 4000",
        "THREE_HIGHEST_CLOSED, 30/10, 4000"
    })
    void shouldSoonHaveAManagerAgain(Incident incident, String conditions, long leaderlessMsMax) {
        List<Score> scores = Scoreboard.play(incident, Conditions.parse(conditions), FIRST_SEED, SEEDS);

        assertThat(scores).allSatisfy(score -> {
            assertThat(score.leaderlessMs()).isBetween(1L, leaderlessMsMax);
            assertThat(score.failedRequests()).isZero();
            assertThat(score.needlessElections()).isZero();
            assertThat(score.needlessEvictions()).isZero();
        });
    }

    @Test
    @Tag("release")
    void shouldNotLetAWaitingBidderOverloadAStarvedClass() {
        List<Score> scores = Scoreboard.play(Incident.MANAGER_KILLED, Conditions.starved(30), FIRST_SEED, SEEDS);

        assertThat(scores)
                .allSatisfy(score -> assertThat(score.needlessElections()).isZero());
    }

    /** Every member hears the bidder's search, and could forward it to the manager or probe the auctioneer. */
    @Test
    void shouldKeepTheLeadersOfAClassThatBecomesStarved() {
        assertThat(Scoreboard.play(Incident.NOTHING, Conditions.starved(30), FIRST_SEED, SEEDS))
                .allSatisfy(score -> {
                    assertThat(score.needlessElections()).isZero();
                    assertThat(score.waitMs()).isBetween(1L, 1_000L);
                });
    }

    /** The network returns just as a member that is no candidate begins its pre-vote, and reaches the manager last. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldGiveTheManagerARoundToReturnAfterAnOutage(long seed) {
        Classroom room = new Classroom(Conditions.onWifi(10, 0), seed);
        room.prepare();
        World world = room.world();
        SimulatedHost manager = room.manager().host();
        SimulatedHost asker = room.auctioneer().host();
        AtomicLong returnMs = new AtomicLong(Long.MAX_VALUE / 2);
        world.network()
                .cutWhen((from, to) -> world.nowMs() < returnMs.get() + (from == manager || to == manager ? 20 : 0));
        world.network()
                .onSend(
                        sent -> sent.from() == asker && DatagramCount.beginsWith(sent, MessageType.PRE_VOTE),
                        sent -> returnMs.accumulateAndGet(world.nowMs(), Math::min));
        List<String> steps = new ArrayList<>();
        world.traces(event -> steps.add(event.group() == Links.RING_GROUP ? event.kind() : ""));

        room.run(20_000);

        assertThat(steps).contains("follows").doesNotContain("nominated");
    }

    @Test
    @Tag("release")
    void shouldNotSendMoreTheLongerThereIsNoManager() {
        World world = settledClass(Conditions.onWifi(30, 20));
        world.manager().powerOff();
        world.livingNodes().subList(0, 14).forEach(SimulatedNode::powerOff);

        long first = datagramsWithin(world, 30_000);
        long second = datagramsWithin(world, 30_000);
        long third = datagramsWithin(world, 30_000);

        assertThat(world.manager()).isNull();
        assertThat(second).isLessThanOrEqualTo(first);
        assertThat(third).as("within the noise of random loss").isLessThanOrEqualTo(second * 11 / 10);
    }

    /** Every one of the sixteen must grant the pre-vote, whose rounds have become rare while there was no quorum. */
    @Test
    @Tag("release")
    void shouldElectSoonAfterABareMajorityHasReturned() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            World world = settledClass(Conditions.onWifi(30, 20), seed);
            world.manager().powerOff();
            world.livingNodes().subList(0, 13).forEach(SimulatedNode::powerOff);
            world.livingNodes().subList(0, 2).forEach(node -> node.isolate(30_000));
            world.run(30_000);

            assertThat(world.runUntil(() -> world.manager() != null, 10_000))
                    .as("a manager, with seed %d", seed)
                    .isTrue();
        }
    }

    /** No voter is new then, but the same ones have become enough. */
    @Test
    @Tag("release")
    void shouldElectSoonAfterAnOperatorHasMadeTheQuorumSmaller() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            World world = settledClass(Conditions.onWifi(30, 20), seed);
            SimulatedNode former = world.manager();
            former.powerOff();
            world.livingNodes().subList(0, 14).forEach(SimulatedNode::powerOff);
            world.run(30_000);

            world.newClient("olga").client().forget(former.name());

            assertThat(world.runUntil(() -> world.manager() != null, 15_000))
                    .as("a manager, with seed %d", seed)
                    .isTrue();
        }
    }

    /** Half of the class is gone, and the client cannot hear the member that answers in place of the manager. */
    @Test
    void shouldTellASearchingClientThatTheClusterHasNoManager() {
        Conditions conditions = Conditions.onWifi(10, 0);
        World world = settledClass(conditions);
        world.livingNodes().stream()
                .filter(node -> rankOf(node) > conditions.nodes() / 2)
                .forEach(SimulatedNode::kill);
        SimulatedNode responder = world.livingNodes().stream()
                .max(Comparator.comparing(SimulatedNode::uid))
                .orElseThrow();
        world.network()
                .cutWhen((from, to) -> from == responder.host() && to.name().equals("lea"));
        world.clientTimeoutMs(8_000);

        CompletableFuture<?> list = world.newClient("lea").client().list();
        world.run(7_900);
        assertThat(list).isNotDone();
        world.run(200);

        assertThat(list.handle((answer, failure) -> failure.getMessage()).getNow(""))
                .contains("the cluster has no manager");
    }

    private static long rankOf(SimulatedNode node) {
        return node.uid().value() >> 56;
    }

    private static World settledClass(Conditions conditions) {
        return settledClass(conditions, FIRST_SEED);
    }

    private static World settledClass(Conditions conditions, long seed) {
        return Classroom.settled(conditions, seed).world();
    }

    private static long datagramsWithin(World world, long ms) {
        long before = datagrams(world);
        world.run(ms);
        return datagrams(world) - before;
    }

    private static long datagrams(World world) {
        return world.livingNodes().stream()
                .mapToLong(node -> node.host().datagramsSent())
                .sum();
    }
}
