package org.gavel.protocol.multicast;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** b is so far behind that it gets an image of the state: it never installs a view that the others had, though it never left. */
class SkippedViewsTest {
    private final SimulatedNetwork network = new SimulatedNetwork(TestSeed.or(1));
    private final Member a = new Member(network.newHost("a"), 0xA);
    private final Member b = new Member(network.newHost("b"), 0xB);
    private final Member c = new Member(network.newHost("c"), 0xC);
    private final Member d = new Member(network.newHost("d"), 0xD);

    private void install(long number, List<Member> members, Member... at) {
        for (Member member : at) {
            member.install(number, members);
        }
        network.run(10);
    }

    /** Only b has what a sent last; c, who saw both of them come, dies with a. */
    @Test
    void shouldPassOnWhatOneSentWhoCameBackInASkippedView() {
        install(1, List.of(a, b, c), a, b, c);
        install(2, List.of(b, c), b, c);
        a.forgetAll();
        install(3, List.of(b, c, a), a, c);
        install(4, List.of(b, c, a, d), a, b, c, d);
        network.cut(a.host, c.host);
        network.cut(a.host, d.host);
        a.say();
        network.run(5);
        assertThat(b.gotFrom(a)).containsExactly(1L);

        a.host.crash();
        c.host.crash();
        install(5, List.of(b, d), b, d);
        network.run(5_000);

        assertThat(d.gotFrom(a)).as("as b did").containsExactly(1L);
        assertThat(b.multicast.unstable() + d.multicast.unstable()).isZero();
    }

    /** d came and a went in views that b skipped: what a told them both has to reach d as well. */
    @Test
    void shouldPassOnToOneWhoCameInASkippedView() {
        install(1, List.of(a, b, c), a, b, c);
        install(2, List.of(a, b, c, d), a, c, d);
        network.cut(a.host, c.host);
        network.cut(a.host, d.host);
        a.say();
        network.run(5);
        a.host.crash();
        c.host.crash();
        install(3, List.of(b, c, d), b, d);
        install(4, List.of(b, d), b, d);
        network.run(5_000);

        assertThat(b.gotFrom(a)).containsExactly(1L);
        assertThat(d.gotFrom(a)).as("as b did").containsExactly(1L);
        assertThat(b.multicast.unstable() + d.multicast.unstable()).isZero();
    }

    /** a was put out and is back, both in views that b skipped: it has forgotten what it told b to have, and needs it to go on. c cannot hear b, so b still keeps it. */
    @Test
    void shouldNotCountOnWhatOneSaidBeforeASkippedView() {
        install(1, List.of(a, b, c), a, b, c);
        network.cut(b.host, c.host);
        network.cut(c.host, b.host);
        b.say();
        network.run(1_000);
        install(2, List.of(b, c), c);
        a.forgetAll();
        install(3, List.of(b, c, a), a, b, c);
        b.say();
        network.run(5_000);

        assertThat(a.gotFrom(b)).containsExactly(1L, 2L);
    }

    /** d came and went in a view that b skipped, and reached a only. */
    @Test
    void shouldDeliverWhatOneSaidWhoCameAndWentInASkippedView() {
        install(1, List.of(a, b, c), a, b, c);
        install(2, List.of(a, b, c, d), a, c, d);
        network.cut(d.host, b.host);
        network.cut(d.host, c.host);
        d.say();
        network.run(5);
        d.host.crash();
        install(3, List.of(a, b, c), a, b, c);
        network.run(5_000);

        assertThat(List.of(a, b, c)).allSatisfy(m -> assertThat(m.gotFrom(d)).as("what %s got", m.ref).containsExactly(1L));
        assertThat(a.multicast.unstable() + b.multicast.unstable() + c.multicast.unstable()).isZero();
    }
}
