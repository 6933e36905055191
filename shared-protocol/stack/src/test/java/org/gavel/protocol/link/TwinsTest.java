package org.gavel.protocol.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.link.Party.number;
import static org.gavel.protocol.link.Party.range;

import java.util.List;
import java.util.stream.LongStream;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the links when two processes have the same node ID and incarnation, as after cloning a data folder. */
class TwinsTest {
    private SimulatedNetwork network;
    private Party peer;
    private Party original;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 20);
    }

    private void connect(long seed) {
        network = new SimulatedNetwork(seed);
        peer = new Party(network.newHost("peer", "first"), 0xA, 100);
        original = startOn("second");
        original.sendNumbers(peer, 1, 3);
        peer.sendNumbers(original, 1, 3);
        network.run(2_000);
    }

    private Party startOn(String machine) {
        return new Party(network.newHost("twin", machine), 0xB, 100);
    }

    private static void broadcast(Party party) {
        party.host.execute(() -> party.links.broadcast(5, number(999)));
    }

    /** Sends a number again whenever the link reports it as undelivered, as the protocols do. */
    private void sendUntilDelivered(Party from, Party to, long number) {
        from.send(to, number(number));
        for (int i = 0; i < 20; i++) {
            network.run(50);
            if (from.undelivered.remove(number(number))) {
                from.send(to, number(number));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldIgnoreACloneWhileTheOriginalAnswers(long seed) {
        connect(seed);
        Party clone = startOn("third");
        clone.sendNumbers(peer, 101, 103);
        broadcast(clone);
        network.run(3_000);
        original.sendNumbers(peer, 4, 6);
        peer.sendNumbers(clone, 4, 6);
        network.run(50);

        assertThat(peer.numbersFrom(original)).isEqualTo(range(1, 6));
        assertThat(original.numbersFrom(peer)).isEqualTo(range(1, 6));
        assertThat(clone.got).isEmpty();
        assertThat(original.undelivered).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldReturnToTheOriginalAfterACloneOnTheSameMachine(long seed) {
        connect(seed);
        Party clone = startOn("second");
        clone.send(peer, number(101));
        network.run(100);
        sendUntilDelivered(original, peer, 4);
        sendUntilDelivered(clone, peer, 102);
        sendUntilDelivered(peer, original, 4);

        assertThat(peer.numbersFrom(original)).containsExactly(1L, 2L, 3L, 101L, 4L);
        assertThat(original.numbersFrom(peer)).isEqualTo(range(1, 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldHearTheOriginalAgainAfterTheCloneIsGone(long seed) {
        connect(seed);
        network.partition(List.of(original.host), List.of(peer.host));
        Party clone = startOn("third");
        sendUntilDelivered(clone, peer, 101);
        sendUntilDelivered(peer, clone, 101);
        clone.host.crash();
        network.heal();
        sendUntilDelivered(original, peer, 4);
        sendUntilDelivered(peer, original, 4);

        assertThat(peer.numbersFrom(original)).containsExactly(1L, 2L, 3L, 101L, 4L);
        assertThat(original.numbersFrom(peer)).isEqualTo(range(1, 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldFollowARestartOnAnotherPortAtOnce(long seed) {
        connect(seed);
        original.host.crash();
        startOn("second").send(peer, number(4));
        network.run(10);

        assertThat(peer.numbersFrom(original)).isEqualTo(range(1, 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldFollowARestartOnAnotherMachineAfterAShortWait(long seed) {
        connect(seed);
        original.host.crash();
        Party restarted = startOn("third");
        restarted.send(peer, number(4));
        network.run(300);

        assertThat(peer.numbersFrom(original)).isEqualTo(range(1, 4));
        assertThat(peer.links.current(original.ref).address()).isEqualTo(restarted.host.address());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldDeliverEverythingOnceAndInOrderAcrossAMove(long seed) {
        connect(seed);
        network.faults(Faults.NONE.withLoss(10).withDuplicates(30).withReordering(30));
        for (int n = 4; n <= 100; n++) {
            original.send(peer, number(n));
            broadcast(original);
            network.run(5);
            if (n == 50) {
                original.host.move();
            }
        }
        network.run(5_000);

        assertThat(peer.numbersFrom(original)).filteredOn(n -> n != 999).isEqualTo(range(1, 100));
        assertThat(original.undelivered).isEmpty();
        assertThat(original.twins).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldTellBothTwinsWhichHasRunLonger(long seed) {
        connect(seed);
        Party clone = startOn("third");
        broadcast(clone);
        network.run(3_000);
        broadcast(original);
        network.run(3_000);

        assertThat(original.twins).containsExactly(new Party.Twin(clone.host.address(), true));
        assertThat(clone.twins).containsExactly(new Party.Twin(original.host.address(), false));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNameOneSeniorAmongTwinsThatStartTogether(long seed) {
        network = new SimulatedNetwork(seed);
        network.faults(Faults.NONE.withLoss(20).withDuplicates(30).withReordering(50));
        Party one = startOn("second");
        Party other = startOn("third");
        for (int i = 0; i < 10; i++) {
            broadcast(one);
            broadcast(other);
            network.run(300);
        }

        assertThat(one.twins).hasSize(1);
        assertThat(other.twins).hasSize(1);
        assertThat(one.twins.get(0).isSenior()).isNotEqualTo(other.twins.get(0).isSenior());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotTakeADelayedDatagramOfThePreviousProcessForATwin(long seed) {
        connect(seed);
        Party next = startOn("second");
        network.clog(original.host, next.host, 200);
        broadcast(original);
        network.run(10);
        original.host.crash();
        network.run(3_000);

        assertThat(next.twins).isEmpty();
    }
}
