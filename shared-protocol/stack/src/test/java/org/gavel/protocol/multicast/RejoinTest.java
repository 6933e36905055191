package org.gavel.protocol.multicast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.multicast.Member.unstable;
import static org.gavel.protocol.multicast.Member.upTo;

import java.util.List;
import java.util.stream.LongStream;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A live member that is evicted rejoins as the same incarnation but without its multicast state. Its earlier messages
 * must still be delivered.
 */
class RejoinTest {
    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(1));
    private final Member a = new Member(network.newHost("a"), 0xA);
    private final Member b = new Member(network.newHost("b"), 0xB);
    private final Member c = new Member(network.newHost("c"), 0xC);
    private final List<Member> all = List.of(a, b, c);

    private void installAll(long number, List<Member> members) {
        members.forEach(m -> m.install(number, members));
        network.run(10);
    }

    @Test
    void shouldDeliverFromAMemberThatWasEvictedAndRejoined() {
        Member d = new Member(network.newHost("d"), 0xD);
        installAll(1, all);
        a.say();
        a.say();
        network.run(2000);
        installAll(2, List.of(b, c));
        a.forgetAll();
        installAll(3, List.of(b, c, a));
        a.say();
        network.run(2000);
        installAll(4, List.of(b, c, a, d));
        a.say();
        network.run(2000);

        assertThat(b.gotFrom(a)).isEqualTo(upTo(4));
        assertThat(c.gotFrom(a)).isEqualTo(upTo(4));
        assertThat(a.gotFrom(a)).isEqualTo(upTo(4));
        assertThat(d.gotFrom(a)).isEqualTo(List.of(4L));
        assertThat(unstable(a, b, c, d)).isZero();
    }

    @Test
    void shouldIgnoreReportsFromARejoinedMembersEarlierSession() {
        installAll(1, all);
        network.cut(a.host, b.host);
        a.say();
        network.run(1000);
        installAll(2, List.of(a, b));
        c.forgetAll();
        a.install(3, all);
        b.install(3, all);
        network.run(600);
        c.install(3, all);
        a.say();
        network.run(2000);
        assertThat(c.gotFrom(a)).isEqualTo(upTo(2));
    }

    /** Sends a message from a that reaches only b. */
    private void sendToOneMemberOnly() {
        network.cut(a.host, c.host);
        network.cut(b.host, c.host);
        a.say();
        network.run(5);
    }

    /** The parameter is the number of earlier messages that had reached every member. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void shouldDeliverAnEvictedMembersUnstableMessagesAfterItRejoins(long before) {
        installAll(1, all);
        LongStream.range(0, before).forEach(i -> a.say());
        network.run(2000);
        sendToOneMemberOnly();
        b.install(2, List.of(b, c));
        network.run(5);
        a.forgetAll();
        a.host.execute(
                () -> a.links.close(c.ref)); // A node does this too. Otherwise the link would deliver the message.
        c.install(2, List.of(b, c));
        for (Member m : List.of(c, a)) {
            m.install(3, List.of(b, c, a));
        }
        network.mend(a.host, c.host);
        a.say();
        network.run(2000);
        assertThat(c.gotFrom(a))
                .hasSize((int) before + 1)
                .doesNotContain(before + 1)
                .contains(before + 2);
        b.install(3, List.of(b, c, a));
        network.mend(b.host, c.host);
        network.run(5000);

        assertThat(b.gotFrom(a)).isEqualTo(upTo(before + 2));
        assertThat(c.gotFrom(a))
                .as("agreement takes priority over the view")
                .containsExactlyInAnyOrderElementsOf(upTo(before + 2));
        assertThat(unstable(a, b, c)).isZero();
    }

    /** If {@code evicted} is false, the process restarts as the same member, and the others never see it leave. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldRepairUnstableMessagesOfARejoinedMemberThatStaysSilent(boolean evicted) {
        installAll(1, all);
        sendToOneMemberOnly();
        if (evicted) {
            b.install(2, List.of(b, c));
            network.run(5);
        }
        a.forgetAll();
        a.host.execute(() -> a.links.close(c.ref));
        b.host.execute(() -> b.links.close(c.ref));
        if (evicted) {
            c.install(2, List.of(b, c));
            all.forEach(m -> m.install(3, List.of(b, c, a)));
        }
        network.run(5);
        network.heal();
        network.run(5000);

        assertThat(c.gotFrom(a)).isEqualTo(upTo(1));
        assertThat(unstable(b)).isZero();
    }
}
