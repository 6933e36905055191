package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Tests that a second node with the ID of a running node is refused, and that the first one keeps its place. */
class DuplicateNodeIdTest {
    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));

    @Test
    void shouldRefuseASecondNodeWithTheSameId() {
        cluster.start(4).settle();
        Running duplicate = cluster.startNode(0x2000L << 48);
        cluster.await("the duplicate is refused", () -> !duplicate.refusals.isEmpty(), 10_000);

        assertThat(duplicate.refusals.get(0))
                .contains("is already in use")
                .contains(cluster.nodes.get(1).node.self().address().toString());
        duplicate.host.crash();
        cluster.settle();
    }

    /**
     * The manager cannot reach the older incarnation and starts to send its log to the duplicate, which is refused and
     * exits.
     */
    @Test
    void shouldReadmitANodeAfterARefusedDuplicateTookItsPlace() {
        cluster.start(5).settle();
        Running older = cluster.nodes.get(1);
        Running manager = cluster.inm();
        cluster.net.cut(manager.host, older.host);
        cluster.net.cut(older.host, manager.host);
        Running duplicate = cluster.startNode(0x2000L << 48);
        cluster.net.cut(manager.host, duplicate.host);
        cluster.await(
                "the older incarnation is evicted",
                () -> manager.node.ring().view().size() == 4,
                10_000);
        assertThat(duplicate.refusals).isNotEmpty();
        duplicate.host.crash();
        cluster.net.heal();

        cluster.settle();
        assertThat(manager.node.ring().isMember(older.node.self().peer())).isTrue();
    }

    /**
     * The older incarnation responds again before a view evicts it. It stays a member, so replication to it must
     * resume.
     */
    @Test
    void shouldResumeReplicationAfterADuplicateWasMistakenForARestart() {
        mistakeDuplicateForRestart(manager -> {});
    }

    /**
     * The manager starts a new epoch in between. Its role restarts, while its group keeps sending the log to the
     * duplicate.
     */
    @Test
    void shouldResumeReplicationWhenANewEpochStillExpectsTheRefusedDuplicate() {
        mistakeDuplicateForRestart(manager ->
                manager.node.ring().group().takeOver(manager.node.ring().group().epoch() + 1));
    }

    private void mistakeDuplicateForRestart(Consumer<Running> meanwhile) {
        cluster.start(5).settle();
        Running older = cluster.nodes.get(1);
        Running manager = cluster.inm();
        cluster.net.cut(manager.host, older.host);
        Running duplicate = cluster.startNode(0x2000L << 48);
        cluster.await("the duplicate is refused", () -> !duplicate.refusals.isEmpty(), 10_000);
        duplicate.host.crash();
        cluster.run(
                130); // The manager believes that the older incarnation is dead, and sends its log to the duplicate.
        manager.host.execute(() -> meanwhile.accept(manager));
        cluster.net.heal();
        older.host.execute(() -> older.node
                .context()
                .links()
                .sendUnreliable(
                        manager.node.self(),
                        Links.NODE_GROUP,
                        new Message.Probe(1, manager.node.self().peer())));
        cluster.startNode(0x0800L << 48);

        cluster.settle();
        assertThat(older.node.ring().view()).isEqualTo(manager.node.ring().view());
        assertThat(older.node.ring().view().size()).isEqualTo(6);
    }

    @Test
    void shouldKeepAManagerThatCannotReachItselfWhenItsDuplicateStarts() {
        cluster.start(4).settle();
        Running manager = cluster.inm();
        cluster.net.cut(manager.host, manager.host); // Datagrams to its own address are lost, as any datagram can be.
        Running duplicate = cluster.startNode(0x4000L << 48);
        cluster.await("the duplicate is refused", () -> !duplicate.refusals.isEmpty(), 10_000);
        duplicate.host.crash();
        cluster.run(1_000);

        assertThat(cluster.inm()).isSameAs(manager);
        assertThat(manager.node.ring().hasThisNode())
                .as("it is a member of the view that it leads")
                .isTrue();
        cluster.settle();
    }
}
