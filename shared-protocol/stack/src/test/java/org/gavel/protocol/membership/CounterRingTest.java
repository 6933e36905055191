package org.gavel.protocol.membership;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.context.NodeControl;
import org.gavel.protocol.context.NodeSettings;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;

/** An example of the ring without any auction: five nodes on a simulated LAN replicate a counter. */
class CounterRingTest {
    private final SimulatedNetwork network = new SimulatedNetwork(1);
    private final List<Node> nodes = new ArrayList<>();

    @Test
    void shouldKeepCountingWhileNodesJoinAndTheManagerCrashes() {
        // Three nodes discover each other by broadcast. The highest ID bootstraps the ring, and admits the others.
        start("amber", 10);
        Node birch = start("birch", 40);
        Node coral = start("coral", 30);
        network.run(3_000);
        assertThatAllAgreeOn(birch, 0);

        birch.add(2);
        assertThatAllAgreeOn(birch, 2);

        // Two more nodes discover that ring. They receive its log, and then a view includes them.
        start("delta", 20);
        start("ember", 5);
        network.run(3_000);
        assertThatAllAgreeOn(birch, 2);

        // The others notice the crash, and LCR elects the highest remaining ID. It takes over the log and evicts birch.
        birch.host().crash();
        nodes.remove(birch);
        network.run(10_000);
        assertThatAllAgreeOn(coral, 2);

        coral.add(3);
        assertThatAllAgreeOn(coral, 5);
    }

    private void assertThatAllAgreeOn(Node manager, int count) {
        network.run(500);
        for (Node node : nodes) {
            assertThat(node.ring().leader()).isEqualTo(manager.self());
            assertThat(node.ring().view().nodes())
                    .containsExactlyInAnyOrderElementsOf(
                            nodes.stream().map(Node::self).toList());
            assertThat(node.ring().state().count).isEqualTo(count);
        }
    }

    private Node start(String name, long id) {
        SimulatedHost host = network.newHost(name);
        NodeSettings settings = new NodeSettings(
                "example",
                new Uid(id),
                1,
                name,
                host.process(),
                NodeSettings.HEARTBEAT_MS,
                NodeSettings.MIN_FOLLOWERS,
                NodeSettings.FOUNDERS,
                0,
                false,
                true);
        NodeControl control = refusal -> {
            throw new AssertionError(refusal);
        };
        Node node = new Node(host, new RingNode<>(settings, host, control, Counter::new));
        host.start(node.process().receiver()).execute(node.process()::start);
        nodes.add(node);
        return node;
    }

    private record Node(SimulatedHost host, RingNode<Counter> process) {
        NodeRef self() {
            return process.context().self();
        }

        RingGroup<Counter> ring() {
            return process.participant().ring();
        }

        /** Proposes a command, which only the manager can do. */
        void add(int amount) {
            host.execute(() -> ring().group().propose(Integer.toString(amount).getBytes(UTF_8), 0));
        }
    }

    /** The state machine. Each node has its own, and applies the same committed entries in the same order. */
    private static final class Counter implements RingMachine {
        private RingView view = RingView.NONE;
        private boolean isDissolved;
        private int count;

        @Override
        public byte[] apply(LogEntry entry) {
            if (entry.kind() == LogEntry.Kind.CONFIG) {
                view = viewIn(entry);
            } else if (!isUsersData(entry)) {
                isDissolved = !hasUsersData();
            } else if (!isDissolved) {
                count += Integer.parseInt(new String(entry.body(), UTF_8));
            }
            return "{}".getBytes(UTF_8);
        }

        private static RingView viewIn(LogEntry entry) {
            try {
                return ViewPayload.in(entry);
            } catch (MalformedException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public RingView view() {
            return view;
        }

        @Override
        public boolean hasUsersData() {
            return count != 0;
        }

        @Override
        public boolean isUsersData(LogEntry entry) {
            return entry.kind() == LogEntry.Kind.COMMAND
                    && Dissolution.in(entry).isEmpty();
        }

        @Override
        public byte[] snapshot() {
            return (count + " " + isDissolved + " " + ViewPayload.write(view)).getBytes(UTF_8);
        }

        @Override
        public void restore(byte[] snapshot) throws MalformedException {
            String[] fields = new String(snapshot, UTF_8).split(" ", 3);
            view = ViewPayload.read(fields[2]);
            isDissolved = Boolean.parseBoolean(fields[1]);
            count = Integer.parseInt(fields[0]);
        }
    }
}
