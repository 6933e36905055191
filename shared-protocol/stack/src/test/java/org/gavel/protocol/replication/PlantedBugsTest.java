package org.gavel.protocol.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.Test;

/** Protocol.md section 7: 'each of these breaks within 8 to 17 steps'. Here are the steps; the judge of {@link TestCluster} sees what a bug would do. */
class PlantedBugsTest extends ScenarioLab {
    @Test
    void shouldTakeTheHighestLastEntryNotTheMostCommonValue() {
        five(1);
        serve(1, 1);
        c.run(50);
        only(n(1), n(2));
        c.submit(n(1), X, 1);
        c.run(50);
        assertThat(n(2).group.lastIndex()).isEqualTo(2);
        only(n(3), n(4), n(5));
        serve(3, 2);
        c.submit(n(3), Y, 1);
        c.run(50);
        assertThat(c.commandsCommitted()).containsExactly("902.1");
        // Two hold X, one holds Y: Y it is.
        only(n(1), n(2), n(3));
        serve(1, 3);
        c.run(50);
        assertThat(c.commandsCommitted()).containsExactly("902.1");
        assertThat(n(1).group.committedIndex()).isEqualTo(4);
    }

    @Test
    void shouldTakeTheHighestLastEntryNotTheLongestLog() {
        threeOfFive(2);
        serve(1, 1);
        c.run(50);
        only(n(1));
        for (int i = 1; i <= 6; i++) {
            c.submit(n(1), X, i);
        }
        only(n(2), n(3));
        serve(2, 2);
        c.submit(n(2), Y, 1);
        c.run(50);
        assertThat(n(1).group.lastIndex()).isGreaterThan(n(3).group.lastIndex());
        only(n(1), n(3));
        serve(1, 3);
        c.run(50);
        assertThat(c.commandsCommitted()).containsExactly("902.1");
    }

    @Test
    void shouldKeepTheEpochOfTheOldTail() {
        threeOfFive(3);
        serve(1, 1);
        c.run(50);
        only(n(1));
        c.submit(n(1), X, 1);
        only(n(1), n(2));
        serve(1, 4);
        assertThat(n(1).group.entry(2).epoch()).isEqualTo(1);
        assertThat(n(1).group.entry(3).epoch()).isEqualTo(4);
        assertThat(n(1).group.entry(3).kind()).isEqualTo(LogEntry.Kind.EMPTY);
        assertThat(n(2).group.entry(2).bytes()).isEqualTo(n(1).group.entry(2).bytes());
    }

    /** Ongaro and Ousterhout 2014, figure 8, with our empty entry: it stands behind the tail, and the tail waits for it. */
    @Test
    void shouldNotCommitAnOldEntryBeforeTheOwnEmptyOneBehindIt() {
        threeOfFive(4);
        serve(1, 1);
        c.run(50);
        only(n(1));
        c.submit(n(1), X, 1);
        only(n(2), n(3));
        c.wires.lost = m -> m instanceof Message.Append;
        n(3).run(() -> n(3).group.takeOver(2));
        c.run(20);
        assertThat(n(3).group.entry(2).epoch()).isEqualTo(2);
        only(n(1), n(2));
        c.wires.lost = m -> m instanceof Message.Append a && a.prevIndex() >= 2 && n(2).group.lastIndex() >= 2;
        n(1).run(() -> n(1).group.takeOver(3));
        c.run(100);
        assertThat(n(2).group.lastIndex()).as("X is held by a majority").isEqualTo(2);
        assertThat(n(1).group.committedIndex()).as("but is not committed").isEqualTo(1);
        c.wires.lost = m -> false;
        only(n(2), n(3));
        serve(3, 4);
        c.run(50);
        assertThat(c.commandsCommitted()).isEmpty();
        assertThat(n(2).group.entry(2).epoch()).isEqualTo(2);
    }

    @Test
    void shouldCommitAnEntryByTheConfigurationBeforeItInTheLog() {
        threeOfFive(5);
        serve(1, 1);
        c.run(50);
        only(n(1));
        configure(1, 1, 4, 5);
        only(n(1), n(2), n(4));
        // 4 promises, then is gone: the new configuration has no majority that holds.
        c.wires.lost = m -> m instanceof Message.Append;
        n(1).run(() -> n(1).group.takeOver(2));
        c.run(20);
        assertThat(n(1).group.status().role()).isEqualTo(GroupStatus.Role.LEADER);
        only(n(1), n(2), n(3));
        c.wires.lost = m -> false;
        c.run(100);
        assertThat(n(1).group.committedIndex()).as("the change, by the old ones").isEqualTo(2);
        assertThat(n(1).group.isServing()).as("its own empty entry waits for the new ones").isFalse();
        only(n(1), n(4));
        c.run(100);
        assertThat(n(1).group.isServing()).isTrue();
    }

    @Test
    void shouldNotCommitAChangeByTheNewAcceptorsAlone() {
        threeOfFive(6);
        serve(1, 1);
        c.run(50);
        only(n(1), n(4), n(5));
        configure(1, 1, 4, 5);
        c.run(100);
        assertThat(n(4).group.lastIndex()).isEqualTo(2);
        assertThat(n(1).group.committedIndex()).isEqualTo(1);
        only(n(1), n(2));
        c.run(50);
        assertThat(n(1).group.committedIndex()).isGreaterThanOrEqualTo(2);
    }

    @Test
    void shouldNotAppendBehindAPendingChange() {
        threeOfFive(7);
        serve(1, 1);
        c.run(50);
        only(n(1));
        configure(1, 1, 4, 5);
        assertThat(c.submit(n(1), X, 1).kind()).isEqualTo(SubmitResult.Kind.QUEUED);
        n(1).run(() -> assertThat(n(1).group.propose("{}".getBytes(StandardCharsets.UTF_8), 0)).isZero());
        n(1).run(() -> assertThat(n(1).group.reconfigure(List.of(c.acceptor(n(1))), "{}")).isFalse());
        assertThat(n(1).group.lastIndex()).isEqualTo(2);
    }

    /** Also: never starting from one that is merely in the log. */
    @Test
    void shouldNotAskForPromisesInTheNewestConfigurationOnly() {
        threeOfFive(8);
        serve(1, 1);
        c.run(50);
        only(n(1), n(4));
        configure(1, 1, 4, 5);
        c.run(20);
        only(n(4), n(5));
        assertThat(n(4).group.latestConfiguration().index()).isEqualTo(2);
        assertThat(c.takeOver(n(4), 2)).as("a majority of the change that nobody committed").isFalse();
        only(n(2), n(3));
        serve(2, 3);
        c.submit(n(2), Y, 1);
        c.run(50);
        only(n(2), n(3), n(4));
        serve(4, 5);
        assertThat(c.commandsCommitted()).containsExactly("902.1");
    }

    @Test
    void shouldNotAskForPromisesInTheKnownConfigurationOnly() {
        threeOfFive(9);
        serve(1, 1);
        c.run(50);
        c.wires.only(c.nodes, n(1), n(2), n(4));
        configure(1, 1, 4, 5);
        c.run(15);
        c.submit(n(1), Y, 1);
        c.wires.only(c.nodes, n(1), n(4));
        n(1).run(() -> n(1).peerUp(n(4).ref));
        c.run(100);
        assertThat(c.commandsCommitted()).as("by the new ones").containsExactly("902.1");
        only(n(2), n(3));
        assertThat(c.takeOver(n(3), 2)).as("a majority of the old ones, one of which knows of the change").isFalse();
        only(n(2), n(3), n(4), n(5));
        assertThat(c.takeOver(n(3), 3)).as("one that was put out: one of the new ones knows").isFalse();
        serve(5, 4);
        assertThat(c.commandsCommitted()).containsExactly("902.1");
        assertThat(n(5).group.committedIndex()).isGreaterThanOrEqualTo(3);
    }

    /** A change is committed by the old acceptors: that no majority of the new ones holds its entry must not lose it. */
    @Test
    void shouldNotLoseAChangeThatNoMajorityOfTheNewOnesHolds() {
        threeOfFive(30);
        serve(1, 1);
        c.run(50);
        only(n(1), n(2), n(3));
        configure(1, 1, 4, 5);
        c.run(100);
        assertThat(n(2).group.committedConfiguration().index()).isEqualTo(2);
        assertThat(n(4).group.lastIndex()).isEqualTo(1);
        only(n(2), n(4), n(5));
        serve(2, 2);
        assertThat(n(2).group.committedConfiguration().index()).isEqualTo(2);
        assertThat(n(2).group.entry(2).epoch()).isEqualTo(1);
        assertThat(n(4).group.lastIndex()).isGreaterThanOrEqualTo(3);
    }

    /** The same, while a new acceptor holds a fenced leader's junk of a higher epoch from the time when it was none. */
    @Test
    void shouldNotTakeALogThatPartsFromWhatIsKnownCommitted() {
        threeOfFive(31);
        serve(1, 1);
        c.run(50);
        only(n(1));
        configure(1, 1, 4, 5);
        for (int epoch = 2; epoch <= 3; epoch++) {
            only(n(2), n(3));
            c.wires.lost = m -> m instanceof Message.Append;
            long asked = epoch;
            n(2).run(() -> n(2).group.takeOver(asked));
            c.run(20);
            assertThat(n(2).group.status().role()).isEqualTo(GroupStatus.Role.LEADER);
        }
        c.wires.lost = m -> false;
        only(n(2), n(4));
        c.run(50);
        assertThat(n(4).group.entry(3).epoch()).as("junk").isEqualTo(3);
        only(n(1), n(3), n(5));
        c.wires.lost = m -> m instanceof Message.Append;
        n(1).run(() -> n(1).group.takeOver(4));
        c.run(20);
        assertThat(n(1).group.status().role()).isEqualTo(GroupStatus.Role.LEADER);
        c.wires.lost = m -> false;
        only(n(1), n(3));
        c.run(100);
        assertThat(n(3).group.committedConfiguration().index()).as("committed by 1 and 3").isEqualTo(2);
        assertThat(n(5).group.lastIndex()).isEqualTo(1);
        only(n(3), n(4), n(5));
        serve(3, 5);
        c.run(50);
        assertThat(n(4).group.entry(2).epoch()).isEqualTo(1);
        assertThat(n(4).group.entry(2).kind()).isEqualTo(LogEntry.Kind.CONFIG);
    }

    @Test
    void shouldStillAnswerWithLogAndPromiseWhenPutOut() {
        threeOfFive(10);
        serve(1, 1);
        c.submit(n(1), X, 1);
        c.run(50);
        configure(1, 1, 2, 4);
        c.run(200);
        List<Message> answers = new ArrayList<>();
        c.tap = (node, m) -> {
            if (node == n(5) && m.type().name().startsWith("PROMISE")) {
                answers.add(m);
            }
        };
        long known = n(3).group.committedConfiguration().index();
        n(3).run(() -> n(3).group.onMessage(n(5).ref.peer(), n(5).ref, new Message.Prepare(9, 1, known, 0, 0)));
        n(3).run(() -> n(3).group.onMessage(n(4).ref.peer(), n(4).ref, new Message.Prepare(8, 1, known, 0, 0)));
        c.run(20);
        assertThat(answers).hasSize(1);
        Message.Promise promise = (Message.Promise) answers.get(0);
        assertThat(promise.lastIndex()).isGreaterThanOrEqualTo(3);
        assertThat(promise.logId()).isEqualTo(TestCluster.logIdOf(3, 1));
        assertThat(n(3).group.promisedEpoch()).isEqualTo(9);
    }

    @Test
    void shouldNotCountAReturnerWithoutItsLog() {
        threeOfFive(11);
        serve(1, 1);
        c.run(50);
        only(n(1), n(3));
        c.submit(n(1), Y, 1);
        c.run(50);
        assertThat(c.commandsCommitted()).containsExactly("902.1");
        n(3).host.crash();
        c.restart(n(3), false);
        only(n(2), n(3));
        assertThat(c.takeOver(n(2), 2)).isFalse();
        only(n(1), n(2));
        serve(2, 3);
        assertThat(c.commandsCommitted()).containsExactly("902.1");
    }

    /** What it had said to hold behind the damage is gone: for all others it is one without its log. */
    @Test
    void shouldNotCountAReturnerWhoseLogIsDamagedBeforeItsEnd() {
        threeOfFive(32);
        serve(1, 1);
        c.run(50);
        only(n(1), n(3));
        c.submit(n(1), Y, 1);
        c.submit(n(1), Y, 2);
        c.run(50);
        assertThat(c.commandsCommitted()).containsExactly("902.1", "902.2");
        byte[] damaged = n(3).group.entry(2).bytes().clone();
        damaged[damaged.length - 1] ^= 1;
        n(3).run(() -> n(3).host.store().storeEntries(7, 2, List.of(damaged, n(3).group.entry(3).bytes()), () -> { }));
        c.run(10);
        n(3).host.crash();
        TestNode again = c.restart(n(3), true);
        assertThat(again.corruption).singleElement().asString().contains("does not match its checksum");
        again.corruption.clear();
        only(n(2), again);
        assertThat(c.takeOver(n(2), 2)).isFalse();
        only(n(1), n(2));
        serve(2, 3);
        assertThat(c.commandsCommitted()).containsExactly("902.1", "902.2");
    }

    /** Worse: one that comes back under its old log id with nothing but a snapshot of the beginning is what the log id is for; with another id it does not count. */
    @Test
    void shouldNotCountAnotherLogOfTheSameNode() {
        threeOfFive(12);
        serve(1, 1);
        c.run(50);
        only(n(1), n(3));
        c.submit(n(1), Y, 1);
        c.run(50);
        n(3).host.crash();
        TestNode again = c.restart(n(3), false);
        only(n(2), again);
        n(2).run(() -> n(2).group.takeOver(2));
        c.run(5);
        n(2).run(() -> n(2).group.onMessage(again.ref.peer(), again.ref, new Message.Promise(2, again.group.logId(), 0, 0, 0, 0, 0, false, false, 0, 0, null, new byte[0])));
        c.run(50);
        assertThat(n(2).group.status().role()).isEqualTo(GroupStatus.Role.CANDIDATE);
    }

    @Test
    void shouldKeepItsPromiseAcrossARestart() {
        threeOfFive(13);
        n(3).run(() -> n(3).group.onMessage(n(1).ref.peer(), n(1).ref, new Message.Prepare(5, 1, 0, 0, 0)));
        c.run(10);
        n(3).host.crash();
        TestNode again = c.restart(n(3), true);
        assertThat(again.group.promisedEpoch()).isEqualTo(5);
        List<Message> answers = new ArrayList<>();
        c.tap = (node, m) -> answers.add(m);
        again.run(() -> again.group.onMessage(n(2).ref.peer(), n(2).ref, new Message.Prepare(5, 1, 0, 0, 0)));
        again.run(() -> again.group.onMessage(n(2).ref.peer(), n(2).ref, new Message.Prepare(4, 1, 0, 0, 0)));
        c.run(20);
        assertThat(answers).hasSize(2).allMatch(m -> m instanceof Message.PromiseRefused r && r.promisedEpoch() == 5);
    }

    @Test
    void shouldNotHoldWithAHoleBeforeIt() {
        threeOfFive(14);
        serve(1, 1);
        c.run(50);
        only(n(1), n(2));
        c.run(20);
        c.wires.lost = m -> m instanceof Message.Append a && a.prevIndex() == 1 && a.count() > 0;
        List<Message.Held> held = new ArrayList<>();
        c.tap = (node, m) -> {
            if (m instanceof Message.Held h) {
                held.add(h);
            }
        };
        c.submit(n(1), X, 1);
        c.submit(n(1), X, 2);
        c.run(100);
        assertThat(n(2).group.lastIndex()).isEqualTo(1);
        assertThat(held).allMatch(h -> h.index() <= 1);
        assertThat(n(1).group.committedIndex()).isEqualTo(1);
        c.wires.lost = m -> false;
        n(1).run(() -> n(1).peerUp(n(2).ref));
        c.run(50);
        assertThat(c.commandsCommitted()).containsExactly("901.1", "901.2");
    }
}
