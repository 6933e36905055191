package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.gavel.node.ring.VerdictWatcher;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The processes of one data directory are one member, and the others take a number that they have seen from it for a repeat (protocol.md section 3). */
class VerdictNumbersTest {
    private static final long SLOW_DISK_MS = 200;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 8);
    }

    /** The others commit its view, and it installs that, before its own disk has it: its next process installs the same view as news. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotUseANumberAgainAfterAPowerCutInItsFirstView(long seed) {
        SimulatedCluster cluster = new SimulatedCluster(seed).lasting().start(4);
        cluster.settle();
        List<Running> members = List.copyOf(cluster.nodes);
        List<Long> numbers = new ArrayList<>();
        Running first = cluster.startNode(0x0100L << 48);
        first.node.seat().watchVerdicts(ownNumbers(first, numbers));
        first.host.storeDelay(SLOW_DISK_MS);
        cluster.await("it is a member", () -> isMember(first), 20_000);
        first.host.execute(() -> first.node.seat().tell(members.get(0).node.self(), "so it seems"));
        cluster.run(1);
        first.host.powerOff();

        Running second = cluster.restartWithDisk(first);
        second.node.seat().watchVerdicts(ownNumbers(second, numbers));
        cluster.await("it is a member again", () -> isMember(second), 20_000);
        second.host.execute(() -> second.node.seat().tell(members.get(1).node.self(), "so it seems"));
        cluster.start(1).settle();
        cluster.run(1_000);

        assertThat(numbers).isNotEmpty().doesNotHaveDuplicates();
    }

    private static boolean isMember(Running one) {
        return one.node.ring() != null && one.node.ring().hasThisNode();
    }

    private static VerdictWatcher ownNumbers(Running sender, List<Long> numbers) {
        return new VerdictWatcher() {
            @Override
            public void onSeat() { }

            @Override
            public void onView(RingView view) { }

            @Override
            public void onDelivered(Message.Multicast sent) {
                if (sent.origin().uid().equals(sender.uid())) {
                    numbers.add(sent.sequence());
                }
            }
        };
    }
}
