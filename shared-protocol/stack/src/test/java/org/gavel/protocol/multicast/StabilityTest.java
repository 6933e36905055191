package org.gavel.protocol.multicast;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a multicast becomes stable, and what that costs. */
class StabilityTest {
    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(1));

    private List<Member> ring(int size) {
        List<Member> ring = IntStream.rangeClosed(1, size)
                .mapToObj(id -> new Member(network.newHost("m" + id), id))
                .toList();
        ring.forEach(member -> member.install(1, ring));
        network.run(10);
        return ring;
    }

    private long datagramsOfOneMessage(List<Member> ring) {
        long before = network.counters().arrived();
        ring.get(0).say();
        network.run(20_000);
        return network.counters().arrived() - before;
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100})
    void shouldCostEachMemberThreeDatagrams(int size) {
        List<Member> ring = ring(size);

        assertThat(datagramsOfOneMessage(ring)).isLessThanOrEqualTo(3L * size);
        assertThat(Member.unstable(ring.toArray(Member[]::new))).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100})
    void shouldNotMakeEverybodySendWhileOneMemberIsUnplugged(int size) {
        List<Member> ring = ring(size);
        datagramsOfOneMessage(ring);
        ring.get(1).host.powerOff();

        assertThat(datagramsOfOneMessage(ring)).isLessThanOrEqualTo(20L * size);
    }

    @Test
    void shouldSendAPresumedDeadMemberNothingUntilItAnswersAgain() {
        List<Member> ring = ring(2);
        ring.get(0).dead.add(ring.get(1).ref.peer());

        assertThat(datagramsOfOneMessage(ring)).isZero();

        ring.get(0).dead.clear();
        network.run(2_000);
        assertThat(ring.get(1).gotFrom(ring.get(0))).containsExactly(1L);
        assertThat(Member.unstable(ring.toArray(Member[]::new))).isZero();
    }

    @Test
    void shouldReachAMemberThatOnlyACrashedOriginPresumedDead() {
        List<Member> ring = ring(4);
        ring.get(0).dead.add(ring.get(3).ref.peer());
        ring.get(0).say();
        network.run(10);
        assertThat(ring.get(3).got).isEmpty();

        ring.get(0).host.powerOff();
        network.run(10_000);

        assertThat(ring.get(3).gotFrom(ring.get(0))).containsExactly(1L);
    }

    @Test
    void shouldReachAMemberThatTheOriginCannot() {
        List<Member> ring = ring(5);
        network.cut(ring.get(0).host, ring.get(4).host);

        ring.get(0).say();
        network.run(3_000);

        assertThat(ring.get(4).gotFrom(ring.get(0))).containsExactly(1L);
    }

    @Test
    void shouldNotDeliverAgainWhatAForgottenOriginHasSent() {
        List<Member> ring = ring(2);
        Member receiver = ring.get(0);
        for (int view = 1; view <= FifoMulticast.ORIGINS_MAX + 1; view++) {
            receiver.install(view, ring);
            forward(ring.get(1), receiver, view);
        }

        forward(ring.get(1), receiver, 1);
        network.run(10);

        assertThat(receiver.got).hasSize(FifoMulticast.ORIGINS_MAX + 1);
        assertThat(receiver.got.values()).containsOnly(List.of(1L));
    }

    /** Passes on the first message of an origin that was a member only in this view. */
    private static void forward(Member from, Member to, long view) {
        PeerId origin = new PeerId(new Uid(1_000 + view), 1);
        long start = new MessageStream.Id(origin, view).start();
        byte[] content = new MessageCodec().encode(Links.RING_GROUP, new Message.DeliveredUpTo(1));
        Message.Multicast message = new Message.Multicast(origin, new ViewId(77, 1, view), start + 1, start, content);
        to.host.execute(() -> to.multicast.onMessage(from.ref.peer(), message));
    }
}
