package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.state.items.CatalogueItem;
import org.gavel.node.server.state.items.ItemStatus;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests machines that an operator has forgotten and that return with their disks (protocol.md section 8). */
class ForgottenMachinesTest {
    private static final String LAMP = "lamp-1";
    private static final long HOUR_MS = 3_600_000;

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).lasting();

    /** The operator forgets four of six machines. After a restart, the remaining two need no further command. */
    @Test
    void shouldRememberAForgetCommandAfterAPowerCut() {
        cluster.losePower(forgetFourOfSix(), HOUR_MS);

        cluster.settle();
        assertThat(cluster.inm()).isNotNull();
    }

    /** The forgotten machines return with all their data, at the same time as the others. */
    @Test
    void shouldAdmitForgottenMachinesAsNewMembers() {
        forgetFourOfSix();
        cluster.losePower(cluster.nodes, HOUR_MS);

        cluster.settle();
    }

    /**
     * The forgotten machines are a majority of the old ring and start first, so for a while they know only the old
     * ring.
     */
    @ParameterizedTest(name = "{0} ms before the others")
    @ValueSource(longs = {100, 1_000, 3_500, 5_000, 7_000, 20_000})
    void shouldHonourAForgetCommandWhicheverMachinesReturnFirst(long gapMs) {
        List<Running> left = forgetFourOfSix();
        restartAfterTheForgottenMachines(left, gapMs);

        cluster.settle();
        assertThat(cluster.alive()).hasSize(6);
    }

    /** The five forgotten machines are a majority of nine and could sell the item a second time. */
    @Test
    void shouldKeepASaleMadeAfterAForgetCommand() {
        cluster.start(9).settle();
        List<Running> left = forget(5, 2);
        cluster.startAuction(cluster.bidder("sela"), "lamp", 10_000);
        Bidder mika = cluster.bidder("mika");
        cluster.join(mika, LAMP);
        assertThat(cluster.bid(mika, LAMP, 50_000).accepted()).isTrue();
        cluster.run(15_000);
        restartAfterTheForgottenMachines(left, 20_000);

        cluster.settle();
        assertThat(cluster.alive()).hasSize(9).allSatisfy(n -> assertThat(new NodeInspection(n.node)
                        .ringState()
                        .items()
                        .item("lamp")
                        .orElseThrow())
                .extracting(CatalogueItem::status, CatalogueItem::auctionId)
                .containsExactly(ItemStatus.SOLD, LAMP));
    }

    /** Only the read-only responder receives a command, but another node may be elected. */
    @Test
    void shouldPassAForgetCommandOnToTheOtherMembers() {
        cluster.start(7).settle();
        List<Running> off = List.copyOf(cluster.nodes.subList(0, 5));
        off.forEach(node -> node.host.powerOff());
        cluster.run(20_000);
        Bidder olga = cluster.bidder("olga");
        off.subList(0, 3).forEach(node -> olga.client.forget(node.node.self().name()));
        cluster.run(5_000);
        Running responder = cluster.nodes.get(6);
        responder.host.powerOff();
        cluster.run(20_000);

        List.of(off.get(3), off.get(4), responder)
                .forEach(node -> olga.client.forget(node.node.self().name()));

        cluster.await("a manager", () -> cluster.inm() != null, 30_000);
    }

    private void restartAfterTheForgottenMachines(List<Running> left, long gapMs) {
        List<Running> forgotten =
                cluster.nodes.stream().filter(n -> !left.contains(n)).toList();
        left.forEach(n -> n.host.powerOff());
        cluster.run(HOUR_MS);
        forgotten.forEach(cluster::restartWithDisk);
        cluster.run(gapMs);
        left.forEach(cluster::restartWithDisk);
    }

    private List<Running> forgetFourOfSix() {
        cluster.start(6).settle();
        return forget(4, 4);
    }

    /**
     * Forgets {@code count} machines. After {@code needed} commands the others have a quorum and evict the rest
     * themselves.
     */
    private List<Running> forget(int count, int needed) {
        List<Running> off = List.copyOf(cluster.nodes.subList(0, count));
        off.forEach(n -> n.host.powerOff());
        cluster.run(20_000);
        // One client, which looks for a quorum only once: the last command must come before the ring evicts that node.
        Bidder olga = cluster.bidder("olga");
        for (Running gone : off.subList(0, needed)) {
            cluster.await(
                    "forget " + gone.node.self().name(),
                    olga.client.forget(gone.node.self().name()),
                    20_000);
        }
        cluster.settle();
        return cluster.alive();
    }
}
