package org.gavel.protocol.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DetoursTest {
    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(1));
    private final Party sender = new Party(network.newHost("sender"), 0xA, 100);
    private final Party receiver = new Party(network.newHost("receiver"), 0xB, 100);
    private final Party relay = new Party(network.newHost("relay"), 0xC, 100);
    private final Party spare = new Party(network.newHost("spare"), 0xD, 100);

    @BeforeEach
    void cutTheDirectLink() {
        List<Party> all = List.of(sender, receiver, relay, spare);
        List<NodeRef> members = all.stream().map(party -> party.ref).toList();
        all.forEach(party -> party.links.relays(members));
        network.partition(List.of(sender.host), List.of(receiver.host));
    }

    @Test
    void shouldDeliverOnceAndInOrderThroughARelay() {
        sender.sendNumbers(receiver, 1, 10);
        sender.send(receiver, Party.large(11, 100_000));
        network.run(3_000);

        assertThat(receiver.numbersFrom(sender))
                .isEqualTo(LongStream.rangeClosed(1, 11).boxed().toList());
        assertThat(sender.links.room(receiver.ref)).isEqualTo(LinkSettings.DEFAULTS.windowMessagesMax());
        assertThat(relay.got).isEmpty();
    }

    @Test
    void shouldChangeTheRelayWhenItFails() {
        network.partition(List.of(spare.host), List.of(receiver.host));
        sender.send(receiver, Party.number(1));
        network.run(3_000);

        relay.host.crash();
        network.mend(spare.host, receiver.host);
        network.mend(receiver.host, spare.host);
        sender.send(receiver, Party.number(2));
        network.run(3_000);

        assertThat(receiver.numbersFrom(sender)).containsExactly(1L, 2L);
    }

    /** On a lossy network, the only relay that works may miss a few checks in a row. */
    @Test
    void shouldReturnToARelayThatHasMissedItsChecks() {
        List<NodeRef> members = new ArrayList<>(List.of(sender.ref, receiver.ref, relay.ref));
        sender.links.relays(List.copyOf(members));
        spare.host.crash();
        sender.send(receiver, Party.number(1));
        network.run(3_000);
        for (int i = 0; i < 12; i++) {
            members.add(0, new Party(network.newHost("useless-" + i), 0x100 + i, 100).ref);
        }
        sender.links.relays(members);
        receiver.links.relays(members);

        network.partition(List.of(relay.host), List.of(receiver.host));
        sender.send(receiver, Party.number(2));
        network.run(2_500);
        network.mend(relay.host, receiver.host);
        network.mend(receiver.host, relay.host);
        network.run(3_000);

        assertThat(receiver.numbersFrom(sender)).containsExactly(1L, 2L);
    }

    /** A search slows down because its peer is probably dead, which a relayed message disproves. */
    @Test
    void shouldAnswerThroughARelayAtOnceAfterALongSearch() {
        network.partition(List.of(relay.host, spare.host), List.of(sender.host));
        receiver.send(sender, Party.number(1));
        network.run(17_000);
        network.mend(relay.host, sender.host);
        network.mend(sender.host, relay.host);

        sender.send(receiver, Party.number(1));
        network.run(2_000);

        assertThat(receiver.numbersFrom(sender)).containsExactly(1L);
        assertThat(sender.numbersFrom(receiver)).containsExactly(1L);
    }

    @Test
    void shouldLetAClientTryEveryRelayBeforeItsSearchSlowsDown() {
        List<NodeRef> members = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            members.add(new Party(network.newHost("useless-" + i), 0x100 + i, 100).ref);
        }
        members.add(relay.ref);
        sender.links.relays(members);

        sender.send(receiver, Party.number(1));
        network.run(7_000);

        assertThat(receiver.numbersFrom(sender)).containsExactly(1L);
    }

    @Test
    void shouldReturnToTheDirectPath() {
        sender.send(receiver, Party.number(1));
        network.run(3_000);
        network.heal();
        sender.send(receiver, Party.number(2));
        network.run(1_000);
        long relayed = relay.host.datagramsSent() + spare.host.datagramsSent();

        sender.send(receiver, Party.number(3));
        network.run(1_000);

        assertThat(receiver.numbersFrom(sender)).containsExactly(1L, 2L, 3L);
        assertThat(relay.host.datagramsSent() + spare.host.datagramsSent()).isEqualTo(relayed);
    }

    @Test
    void shouldNotRelayBetweenStrangers() {
        relay.links.relays(List.of(relay.ref, spare.ref));

        sender.host.execute(() -> sender.links.sendUnreliable(
                relay.ref, Links.LINK_GROUP, new Message.Relay(receiver.ref.address(), new byte[] {1})));
        network.run(100);

        assertThat(relay.links.counters().received()).isOne();
        assertThat(relay.host.datagramsSent()).isZero();
    }

    @Test
    void shouldDeliverNothingWhileTheReceiverIgnoresRelays() {
        receiver.links.ignoreRelays(true);
        sender.send(receiver, Party.number(1));
        network.run(3_000);
        assertThat(receiver.got).isEmpty();

        receiver.links.ignoreRelays(false);
        network.run(4_000);

        assertThat(receiver.numbersFrom(sender)).containsExactly(1L);
    }

    @Test
    void shouldIgnoreARelayThatIsNoMember() {
        receiver.links.relays(List.of(receiver.ref));

        sender.send(receiver, Party.number(1));
        network.run(3_000);

        assertThat(receiver.got).isEmpty();
    }

    @Test
    void shouldReturnToTheDirectPathWhileBothSidesSendInTurns() {
        sender.send(receiver, Party.number(1));
        network.run(3_000);
        network.heal();
        exchangeHeartbeats();
        long relayed = relay.host.datagramsSent() + spare.host.datagramsSent();

        exchangeHeartbeats();

        assertThat(relay.host.datagramsSent() + spare.host.datagramsSent()).isEqualTo(relayed);
    }

    private void exchangeHeartbeats() {
        for (int turn = 0; turn < 6; turn++) {
            Party from = turn % 2 == 0 ? sender : receiver;
            Party to = turn % 2 == 0 ? receiver : sender;
            from.host.execute(() -> from.links.sendUnreliable(to.ref, Links.NODE_GROUP, Party.number(0)));
            network.run(1_000);
        }
    }

    @Test
    void shouldSpareTheRelayOnceThePeerHasCrashed() {
        sender.send(receiver, Party.number(1));
        network.run(3_000);
        receiver.host.crash();
        long relayed = relay.host.datagramsSent() + spare.host.datagramsSent();

        sender.host.execute(() -> sender.links.onCrashed(receiver.ref));
        sender.send(receiver, Party.number(2));
        network.run(3_000);

        assertThat(relay.host.datagramsSent() + spare.host.datagramsSent()).isEqualTo(relayed);
    }
}
