package org.gavel.protocol.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.link.Party.large;
import static org.gavel.protocol.link.Party.number;
import static org.gavel.protocol.link.Party.range;

import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

class LinkLayerTest {
    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(1));
    private final Party a = new Party(network.newHost("a"), 0xA, 100);
    private final Party b = new Party(network.newHost("b"), 0xB, 100);

    @Test
    void shouldDeliverInOrderAndPackOnePassIntoOneDatagram() {
        a.sendNumbers(b, 1, 10);
        network.run(100);

        assertThat(b.numbersFrom(a)).isEqualTo(range(1, 10));
        assertThat(a.links.counters().data()).isEqualTo(1);
        assertThat(b.links.counters().acksAlone()).isEqualTo(1);
        assertThat(b.got.get(0).group()).isEqualTo(5);
        assertThat(a.links.room(b.ref)).isEqualTo(1024);
        assertThat(a.links.counters().resent()).isZero();
    }

    @Test
    void shouldLetAcknowledgementsRideOnAnswers() {
        b.onMessage = () -> b.links.send(a.ref, 5, number(b.got.size()));
        a.onMessage = () -> {
            if (a.got.size() < 50) {
                a.links.send(b.ref, 5, number(a.got.size()));
            }
        };
        a.send(b, number(0));
        network.run(1000);

        assertThat(a.got).hasSize(50);
        assertThat(a.links.counters().acksAlone() + b.links.counters().acksAlone()).isEqualTo(1);
        assertThat(a.links.roundTripMicros(b.ref)).isBetween(100L, 1000L);
        assertThat(a.links.resendTimerMs(b.ref)).isEqualTo(30);
        network.run(10_000);
        assertThat(a.links.resendTimerMs(b.ref)).as("measured long ago").isEqualTo(100);
    }

    @Test
    void shouldJoinFragmentsAndNotAcknowledgeEachOneAlone() {
        a.send(b, large(1, 1 << 20));
        network.run(200);

        assertThat(b.numbersFrom(a)).containsExactly(1L);
        assertThat(((Message.Submit) b.got.get(0).message()).bytes()).isEqualTo(((Message.Submit) large(1, 1 << 20)).bytes());
        assertThat(a.links.counters().data()).isBetween(1_013L, 1_023L);
        assertThat(b.links.counters().sent()).isBetween(20L, 110L);
        assertThat(a.links.counters().resent()).isZero();
    }

    /** A log names the address of a process before this one; the two talk with each other already. */
    @Test
    void shouldWriteToAPeerWhereItsLinkGoesWhateverAddressIsNamed() {
        a.send(b, number(1));
        network.run(10);
        NodeRef before = new NodeRef(b.ref.uid(), b.ref.incarnation(), new Address(b.ref.address().ipv4(), 9), b.ref.name(), b.ref.process());
        a.host.execute(() -> a.links.sendUnreliable(before, 5, number(2)));
        network.run(10);

        assertThat(b.numbersFrom(a)).containsExactly(1L, 2L);
    }

    @Test
    void shouldFillLargerDatagramsWithinOneMachine() {
        Party here = new Party(network.newHost("here", "one machine"), 0xC, 100);
        Party there = new Party(network.newHost("there", "one machine"), 0xD, 100);
        here.host.execute(() -> {
            for (int n = 1; n <= 20; n++) {
                here.links.send(there.ref, 5, large(n, 300));
                here.links.send(b.ref, 5, large(n, 300));
            }
            here.links.send(there.ref, 5, large(21, 80_000));
        });
        network.run(100);

        assertThat(there.numbersFrom(here)).isEqualTo(range(1, 21));
        assertThat(b.numbersFrom(here)).isEqualTo(range(1, 20));
        assertThat(here.links.counters().data()).as("20 short ones to each, and three pieces of a long one").isEqualTo(1 + 7 + 3);
    }

    @Test
    void shouldSplitNothingAnewForOneThatMovesToAnotherMachine() {
        Party here = new Party(network.newHost("here", "one machine"), 0xC, 100);
        Party there = new Party(network.newHost("there", "one machine"), 0xD, 100);
        network.cut(here.host, there.host);
        here.send(there, large(1, 80_000));
        here.send(there, large(2, 5_000));
        network.run(50);
        there.host.move();
        network.mend(here.host, there.host);
        network.run(5_000);

        assertThat(there.numbersFrom(here)).isEqualTo(range(1, 2));
    }

    @Test
    void shouldDeliverToItselfWithoutNetworkAtTheEndOfThePass() {
        a.host.execute(() -> {
            a.links.send(a.ref, 7, number(1));
            a.links.send(a.ref, 7, number(2));
            assertThat(a.got).isEmpty();
        });
        network.run(1);

        assertThat(a.numbersFrom(a)).isEqualTo(range(1, 2));
        assertThat(a.host.datagramsSent()).isZero();
    }

    @Test
    void shouldOpenFromBothEndsAtOnceWithoutLosingAnything() {
        a.sendNumbers(b, 1, 100);
        b.sendNumbers(a, 1, 100);
        network.run(100);

        assertThat(b.numbersFrom(a)).isEqualTo(range(1, 100));
        assertThat(a.numbersFrom(b)).isEqualTo(range(1, 100));
        assertThat(a.undelivered).isEmpty();
        assertThat(b.undelivered).isEmpty();
    }
}
