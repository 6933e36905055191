package org.gavel.protocol.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** When an acceptor that was put out may hear of it: it gives its copy up then, which the others need should the leader end before one of them knows. */
class PutOutAcceptorTest extends ScenarioLab {
    /** Its own empty entry stands behind the change, and went out before anybody knew that one committed. */
    @Test
    void shouldNotHearOfAChangeThatALaterLeaderInheritedBeforeTheNewOnesKnow() {
        threeOfFive(40);
        serve(5, 1);
        c.run(50);
        only(n(5), n(2));
        configure(5, 2, 3, 4);
        c.run(50);
        n(5).host.crash();
        only(n(1), n(2), n(4)); // 3 may hold the change, too: so it may be committed
        n(2).run(() -> n(2).group.setMembers(List.of()));
        n(2).run(() -> n(2).group.takeOver(2));
        changedAndCutOff(2);
        assertThat(n(1).group.committedConfiguration().index()).as("known to the one put out").isZero();

        c.wires.mend();
        c.run(200);
        assertThat(n(1).group.committedConfiguration().index()).isEqualTo(2);
    }

    /** One that was silent is not sent the log, but asks when it is back. */
    @Test
    void shouldNotBeDoneWithoutBeforeTheNewOnesKnow() {
        threeOfFive(41);
        serve(5, 1);
        c.run(50);
        n(5).run(() -> n(5).peerDown(n(1).ref));
        configure(5, 2, 3, 4);
        changedAndCutOff(5);
        assertThat(n(2).group.committedConfiguration().index()).isZero();
        assertThat(n(5).group.isDoneWithout(n(1).ref)).as("nobody else knows").isFalse();

        c.wires.mend();
        c.run(200);
        assertThat(n(5).group.isDoneWithout(n(1).ref)).isTrue();
    }

    /** The new acceptors are gone, but for itself, before the old ones let it commit the change, and with that begin to serve. */
    @Test
    void shouldServeAsPausedWhereTheInheritedAcceptorsAreTooFew() {
        threeOfFive(42);
        serve(5, 1);
        c.run(50);
        only(n(5), n(2));
        configure(5, 2, 3, 4);
        c.run(50);
        n(5).host.crash();
        only(n(1), n(2), n(4));
        n(2).run(() -> n(2).peerDown(n(3).ref));
        n(2).run(() -> n(2).group.takeOver(2));
        assertThat(c.network.runUntil(() -> n(2).group.status().role() == GroupStatus.Role.LEADER, 1_000)).isTrue();
        c.wires.slow(n(1), n(2), 200);
        c.run(100);
        n(4).host.crash();
        n(2).run(() -> n(2).peerDown(n(4).ref));
        c.run(500);

        assertThat(n(2).group.isServing()).isTrue();
        assertThat(n(2).events).last().isEqualTo("paused: 1 of 3 voters");
    }

    /** In the moment in which the leader finds the change committed nobody hears it any more but the one that is put out. */
    private void changedAndCutOff(int leader) {
        assertThat(c.network.runUntil(() -> n(leader).group.committedConfiguration().index() == 2, 1_000)).isTrue();
        for (int other = 2; other <= 4; other++) {
            if (other != leader) {
                c.wires.cut(n(leader), n(other));
            }
        }
        c.run(500);
        assertThat(n(3).group.committedConfiguration().index()).isZero();
        assertThat(n(4).group.committedConfiguration().index()).isZero();
    }
}
