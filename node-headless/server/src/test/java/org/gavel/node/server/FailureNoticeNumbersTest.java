package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.membership.VerdictWatcher;
import org.gavel.protocol.membership.ViewPayload;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.FailureCause;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests when a member restarts the sequence numbers of its failure notices. The others discard a number that they have
 * already seen from that member, even from an earlier process (protocol.md section 3).
 */
class FailureNoticeNumbersTest {
    private static final long SLOW_DISK_MS = 200;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 8);
    }

    /**
     * The member installs its first view before the view is on its disk, so its next process installs the same view as
     * new.
     */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotUseANumberAgainAfterAPowerCutInItsFirstView(long seed) {
        SimulatedCluster cluster = new SimulatedCluster(seed).lasting().start(4);
        cluster.settle();
        List<Running> members = List.copyOf(cluster.nodes);
        List<Long> numbers = new ArrayList<>();
        Running first = cluster.startNode(0x0100L << 48);
        Predicate<Message.Multicast> own = sent -> sent.origin().uid().equals(first.uid());
        first.node.participant().watchVerdicts(watcher(own, numbers));
        first.host.storeDelay(SLOW_DISK_MS);
        cluster.await("it is a member", () -> isMember(first), 20_000);
        first.host.execute(() -> first.node
                .participant()
                .announceFailure(new Message.Verdict(
                        members.get(0).node.self(), FailureCause.UNACKNOWLEDGED, false, List.of())));
        cluster.run(1);
        first.host.powerOff();

        Running second = cluster.restartWithDisk(first);
        second.node.participant().watchVerdicts(watcher(own, numbers));
        cluster.await("it is a member again", () -> isMember(second), 20_000);
        second.host.execute(() -> second.node
                .participant()
                .announceFailure(new Message.Verdict(
                        members.get(1).node.self(), FailureCause.UNACKNOWLEDGED, false, List.of())));
        cluster.start(1).settle();
        cluster.run(1_000);

        assertThat(numbers).isNotEmpty().doesNotHaveDuplicates();
    }

    /**
     * The others end the member's session and start another with the next view. The member must restart its numbers, or
     * a lost notice goes unnoticed.
     */
    @Test
    void shouldRestartTheNumbersOfALeaderThatAViewLeftOut() {
        SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).start(5);
        Map<Running, List<Long>> delivered = new LinkedHashMap<>();
        cluster.nodes.forEach(n -> n.node.participant()
                .watchVerdicts(watcher(sent -> true, delivered.computeIfAbsent(n, k -> new ArrayList<>()))));
        cluster.settle();
        Running manager = cluster.inm();
        List<Running> idle = cluster.idle();
        RingView first = manager.node.ring().view();
        RingView without = new RingView(
                        first.id(),
                        first.members().stream()
                                .filter(m -> !m.uid().equals(manager.uid()))
                                .toList(),
                        manager.uid())
                .next(manager.node.ring().group().epoch(), manager.uid());
        manager.host.execute(() -> manager.node
                .participant()
                .announceFailure(
                        new Message.Verdict(idle.get(0).node.self(), FailureCause.UNACKNOWLEDGED, false, List.of())));
        cluster.run(1_000);
        manager.host.execute(
                () -> manager.node.ring().group().reconfigure(without.acceptors(), ViewPayload.write(without)));
        cluster.await(
                "all have it",
                () -> cluster.nodes.stream().allMatch(n -> n.node.ring().view().size() == 4),
                5_000);
        manager.host.execute(() ->
                manager.node.ring().group().takeOver(manager.node.ring().group().epoch() + 1));
        cluster.settle();
        long back = manager.node.ring().view().id().number();
        manager.host.execute(() -> manager.node
                .participant()
                .announceFailure(
                        new Message.Verdict(idle.get(1).node.self(), FailureCause.UNACKNOWLEDGED, false, List.of())));
        cluster.run(1_000);

        assertThat(delivered.values())
                .allSatisfy(numbers -> assertThat(numbers).hasSize(2).last().isEqualTo((back << 32) + 1));
        assertThat(cluster.isSettled()).isTrue();
    }

    private static boolean isMember(Running one) {
        return one.node.ring() != null && one.node.ring().hasThisNode();
    }

    private static VerdictWatcher watcher(Predicate<Message.Multicast> wanted, List<Long> numbers) {
        return new VerdictWatcher() {
            @Override
            public void onSeat() {}

            @Override
            public void onView(RingView view) {}

            @Override
            public void onDelivered(Message.Multicast sent) {
                if (wanted.test(sent)) {
                    numbers.add(sent.sequence());
                }
            }
        };
    }
}
