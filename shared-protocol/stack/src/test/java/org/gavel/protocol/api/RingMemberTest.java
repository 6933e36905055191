package org.gavel.protocol.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.testing.TestProfile;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the stack's entry point on a simulated LAN, where the nodes replicate a list of lines. */
class RingMemberTest {
    private final List<Node> nodes = new ArrayList<>();
    private final List<String> reasonsToStop = new ArrayList<>();
    private SimulatedNetwork network = new SimulatedNetwork(1);

    @Test
    void shouldKeepTheStateWhileNodesJoinAndTheManagerCrashes() {
        // Three nodes discover each other by broadcast. The highest ID bootstraps the ring, and admits the others.
        Node amber = start("amber", 10);
        Node birch = start("birch", 40);
        start("coral", 30);
        amber.submit("before the ring");
        assertThatAllAgreeOn("birch", "before the ring");

        // Two more nodes discover that ring. They receive its log, and then a view includes them.
        start("delta", 20);
        start("ember", 5);
        birch.submit("{\"type\":\"dissolve\"}");
        assertThatAllAgreeOn("birch", "before the ring", "{\"type\":\"dissolve\"}");

        // The others notice the crash, and LCR elects the highest remaining ID. It takes over the log and evicts birch.
        crash(birch);
        amber.submit("during the election");
        assertThatAllAgreeOn("coral", "before the ring", "{\"type\":\"dissolve\"}", "during the election");
    }

    @Test
    void shouldGiveALateNodeASnapshot() {
        Node amber = start("amber", 10);
        String[] lines = IntStream.range(0, 500).mapToObj(i -> "line " + i).toArray(String[]::new);
        List.of(lines).forEach(amber::submit);
        assertThatAllAgreeOn("amber", lines);

        Node birch = start("birch", 40);

        assertThatAllAgreeOn("amber", lines);
        assertThat(birch.member().status().orElseThrow().state().isRestored).isTrue();
    }

    @Test
    void shouldNotRepeatACommandOfAMemberThatWasEvictedBeforeItsCommit() {
        Node amber = start("amber", 10);
        Node birch = start("birch", 20);
        Node coral = start("coral", 30);
        birch.submit("first");
        assertThatAllAgreeOn("coral", "first");

        network.cut(birch.host(), amber.host());
        network.cut(coral.host(), amber.host());
        amber.submit("once");
        network.run(100);
        network.partition(List.of(amber.host()), List.of(birch.host(), coral.host()));
        network.run(20_000);
        assertThat(coral.lines()).containsExactly("first", "once");
        assertThat(coral.member().status().orElseThrow().members()).hasSize(2);
        network.heal();

        assertThatAllAgreeOn("coral", "first", "once");
        amber.submit("last");
        assertThatAllAgreeOn("coral", "first", "once", "last");
    }

    @Test
    void shouldStopANodeWhoseIdIsTaken() {
        start("amber", 10);
        assertThatAllAgreeOn("amber");

        start("birch", 10);
        network.run(10_000);

        assertThat(reasonsToStop).first().asString().contains("already in use by 'amber'");
    }

    @Test
    void shouldStopEveryNodeWithTheReasonIfApplyThrows() {
        start("amber", 10);
        Node birch = start("birch", 20);
        assertThatAllAgreeOn("birch");

        birch.submit("");
        network.run(1_000);

        assertThat(reasonsToStop)
                .hasSize(2)
                .allMatch(reason -> reason.contains("IllegalArgumentException: an empty line"));
    }

    @Test
    void shouldRefuseACommandThatNoEntryHolds() {
        assertThatThrownBy(() -> start("amber", 10).member().submit("x".repeat(300_000)))
                .hasMessageContaining("split it");
    }

    static LongStream seeds() {
        return LongStream.range(0, TestProfile.size(10, 200)).map(i -> TestSeed.or(1) + i);
    }

    /** Every tenth seed has ten times the example's three nodes. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldApplyEachCommandOnceAndInOrderDespiteLossAndACrash(long seed) {
        network = new SimulatedNetwork(seed);
        int size = seed % 10 == 0 ? 30 : 3 + (int) (seed % 3);
        IntStream.rangeClosed(1, size).forEach(id -> start("n" + id, id));
        assertThatAllAgreeOn("n" + size);
        network.faults(Faults.NONE.withLoss(10).withDuplicates(5).withReordering(10));
        Node manager = nodes.get(size - 1);
        List<Node> writers = List.copyOf(nodes.subList(0, size - 1));

        for (int round = 0; round < 10; round++) {
            for (Node writer : writers) {
                writer.submit(writer.host().name() + " " + round);
            }
            network.run(1 + seed % 7);
            if (round == seed % 9) {
                crash(manager);
            }
        }

        network.runUntil(() -> nodes.stream().allMatch(node -> node.lines().size() >= 10 * writers.size()), 120_000);
        network.faults(Faults.NONE);
        List<String> lines = nodes.get(0).lines();
        assertThatAllAgreeOn("n" + (size - 1), lines.toArray(String[]::new));
        for (Node writer : writers) {
            String prefix = writer.host().name() + " ";
            assertThat(lines)
                    .filteredOn(line -> line.startsWith(prefix))
                    .isEqualTo(IntStream.range(0, 10)
                            .mapToObj(round -> prefix + round)
                            .toList());
        }
    }

    private void assertThatAllAgreeOn(String manager, String... lines) {
        network.run(20_000);
        assertThat(reasonsToStop).isEmpty();
        for (Node node : nodes) {
            RingMember.Status<Lines> status = node.member().status().orElseThrow();
            assertThat(status.manager().map(NodeRef::name)).isEqualTo(Optional.of(manager));
            assertThat(status.members())
                    .extracting(NodeRef::name)
                    .containsExactlyInAnyOrderElementsOf(
                            nodes.stream().map(each -> each.host().name()).toList());
            assertThat(node.lines()).containsExactly(lines);
        }
    }

    private Node start(String name, long id) {
        SimulatedHost host = network.newHost(name);
        Node node = new Node(host, new RingMember<>(host, "example", id, name, Lines::new, reasonsToStop::add));
        host.start(node.member().receiver()).execute(node.member()::start);
        nodes.add(node);
        return node;
    }

    private void crash(Node node) {
        node.host().crash();
        nodes.remove(node);
    }

    private record Node(SimulatedHost host, RingMember<Lines> member) {
        void submit(String line) {
            host.execute(() -> member.submit(line));
        }

        List<String> lines() {
            return member.status()
                    .map(status -> List.copyOf(status.state().all))
                    .orElse(List.of());
        }
    }

    private static final class Lines implements Replicated {
        private List<String> all = new ArrayList<>();
        private boolean isRestored;

        @Override
        public void apply(String command) {
            if (command.isEmpty()) {
                throw new IllegalArgumentException("an empty line");
            }
            all.add(command);
        }

        @Override
        public String snapshot() {
            return new Gson().toJson(all);
        }

        @Override
        public void restore(String snapshot) {
            all = new ArrayList<>(List.of(new Gson().fromJson(snapshot, String[].class)));
            isRestored = true;
        }
    }
}
