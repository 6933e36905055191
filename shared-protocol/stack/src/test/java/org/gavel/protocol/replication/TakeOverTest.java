package org.gavel.protocol.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.Test;

/** What a candidate makes of a change of acceptors at the end of the best log. */
class TakeOverTest extends ScenarioLab {
    /** The leader was cut off when it proposed the change, and one of the two that it names has ended: a majority of them would never promise. */
    @Test
    void shouldLeaveOutAChangeThatCannotHaveBeenCommitted() {
        cutOffWithAChange();
        n(4).host.crash();
        only(n(1), n(2), n(3), n(5));

        serve(5, 3);
        assertThat(n(5).group.latestConfiguration().acceptors()).hasSize(5);
    }

    /** Those two may have committed more behind it. */
    @Test
    void shouldWaitForThoseWhoMayHaveCommittedIt() {
        cutOffWithAChange();
        n(4).host.crash();
        n(3).host.crash();
        only(n(1), n(2), n(5));

        assertThat(c.takeOver(n(5), 3)).isFalse();
        assertThat(n(5).events).as("it counts those that it waits for").last().asString().contains("has 1 of 2 promises");
    }

    /** The candidate was away while that node came back as another start: it has asked the former one by the time that a promise names the change. */
    @Test
    void shouldAskTheLaterStartThatAChangeNames() {
        threeOfFive(43);
        serve(2, 1);
        c.run(50);
        only(n(2), n(3), n(4));
        n(3).host.crash();
        c.restart(n(3), false, n(1));
        only(n(2), n(3), n(4));
        n(2).run(() -> n(2).group.addLearner(n(3).ref, n(3).group.logId()));
        c.run(500);
        configure(2, 2, 3, 4);
        c.run(500);
        assertThat(n(2).group.latestConfiguration().acceptors()).contains(c.acceptor(n(3)));
        n(4).host.crash();
        n(2).host.crash();
        c.restart(n(2), true, n(1));
        n(1).run(() -> n(1).group.setMembers(List.of(n(1).ref, n(2).ref)));
        c.wires.only(c.nodes, n(1), n(2), n(3));

        serve(1, 2);
    }

    /** The first leader told its time on to one that had not heard of the second: bidders of the second would lose that time. */
    @Test
    void shouldGoOnFromTheTimeOfTheLastLeaderThatAnyOfThemFollowed() {
        five(43);
        serve(5, 1);
        c.run(50);
        only(n(1), n(2), n(3));
        serve(3, 2);
        c.run(50);
        n(1).timeMs = 10_000;
        n(2).timeMs = 10_500;
        n(4).timeMs = 17_000;
        n(3).host.crash();
        n(5).host.crash();
        only(n(1), n(2), n(4));

        serve(4, 3);
        assertThat(n(4).timeMs).isEqualTo(10_500);
    }

    private void cutOffWithAChange() {
        five(43);
        serve(5, 1);
        c.run(50);
        only(n(5));
        configure(5, 4, 5);
        c.run(50);
        assertThat(n(5).group.latestConfiguration().acceptors()).hasSize(2);
        for (int other = 1; other <= 3; other++) { // each has promised a later epoch meanwhile: the leader cannot go on with that change
            assertThat(c.takeOver(n(other), 2)).isFalse();
        }
    }

    /** A link to a node that has restarted loses its first messages, and only their sender learns of that. */
    @Test
    void shouldRepeatAPromiseThatWasLostWithItsLink() {
        threeOfFive(44);
        only(n(1), n(2));
        c.wires.lost = message -> message instanceof Message.Promise;
        n(1).run(() -> n(1).group.takeOver(1));
        c.run(100);
        c.wires.lost = message -> false;
        n(2).run(() -> n(2).group.onUndelivered(n(1).ref));
        c.run(100);
        assertThat(n(1).group.isServing()).isTrue();
    }

    /** An earlier candidate has failed, so this one must ask for its promises a second time. */
    @Test
    void shouldDoWithoutAnAcceptorThatDoesNotRepeatItsPromiseInTime() {
        five(46);
        serve(5, 1);
        c.run(50);
        n(5).host.crash();
        c.wires.lost = message -> message instanceof Message.Promise;
        assertThat(c.takeOver(n(1), 2)).isFalse();
        List<Long> repeaters = new ArrayList<>();
        c.wires.lost = message -> message instanceof Message.Promise promise && promise.round() > 0
                && repeaters.add(promise.logId()) && promise.logId() == repeaters.get(0);

        n(4).run(() -> n(4).group.takeOver(3));
        c.run(900);
        assertThat(n(4).group.isServing()).isFalse();
        c.run(500);

        assertThat(n(4).group.isServing()).isTrue();
    }

    /** The late answer of each slow acceptor arrives while the candidate is waiting for that of the other. */
    @Test
    void shouldGiveUpIfTwoAcceptorsRepeatTheirPromisesTooLateInTurns() {
        five(47);
        serve(5, 1);
        c.run(50);
        n(5).host.crash();
        c.wires.lost = message -> message instanceof Message.Promise;
        assertThat(c.takeOver(n(1), 2)).isFalse();
        c.wires.lost = message -> message instanceof Message.Promise promise
                && (deliverLate(promise, n(2), 900) || deliverLate(promise, n(3), 1_500));

        n(4).run(() -> n(4).group.takeOver(3));
        c.run(3_000);
        assertThat(n(4).group.role()).isEqualTo(GroupStatus.Role.CANDIDATE);
        c.run(7_000);

        assertThat(n(4).group.role()).isEqualTo(GroupStatus.Role.FOLLOWER);
    }

    /** Returns true if the promise is from that node. It then reaches node 4 late, and after 2 s if it is repeated. */
    private boolean deliverLate(Message.Promise promise, TestNode from, long firstDelayMs) {
        boolean isItsPromise = promise.logId() == from.group.logId();
        if (isItsPromise) {
            n(4).host.schedule(promise.round() == 0 ? firstDelayMs : 2_000, () -> n(4).group.onMessage(from.ref.peer(), from.ref, promise));
        }
        return isItsPromise;
    }

    @Test
    void shouldNotRepeatAPromiseAfterLeavingTheGroup() {
        threeOfFive(45);
        serve(1, 1);
        c.run(50);
        List<Message> promises = new ArrayList<>();
        c.tap = (node, message) -> promises.add(message);
        n(2).run(() -> {
            n(2).group.onUndelivered(n(1).ref);
            n(2).group.close();
        });
        c.run(200);
        assertThat(promises).noneMatch(Message.Promise.class::isInstance);
    }
}
