package org.gavel.node.verification.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.verification.simulation.check.Invariants;
import org.gavel.node.verification.simulation.check.Violation;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.history.LateBid;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.replication.ReplicatedGroup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The ring loses its quorum while the manager still hears an auction, which keeps its own. */
class PausedLogTest {
    private static final long BOUND_MS = 30_000;
    private static final int NODES = 11;

    private final World world = new World(1, WorldSettings.DEFAULTS.withLasting(true));
    private String auctionId;
    private ReplicatedGroup ring;
    private List<SimulatedNode> idle;

    @BeforeEach
    void startAnAuction() {
        new Invariants(world).disturbed(true);
        IntStream.rangeClosed(1, NODES).forEach(node -> world.startNode(new Uid(node), "machine-" + node));
        assertThat(world.runUntil(world::isSettled, BOUND_MS)).isTrue();
        var started =
                world.newClient("seller").start(world.settings().items().get(0).id(), 15_000);
        assertThat(world.runUntil(started::isDone, BOUND_MS)).isTrue();
        auctionId = started.join().auctionId();
        world.run(2_000);
        ring = world.manager().inside().ringGroup();
        idle = world.livingNodes().stream()
                .filter(node ->
                        !node.inside().isManager() && node.inside().auctions().isEmpty())
                .toList();
    }

    private void cutOffIdleNodes(long ms) {
        idle.forEach(node -> node.host().isolate(ms));
        assertThat(world.runUntil(ring::isPausedLeader, BOUND_MS)).isTrue();
    }

    private long waiting(String type) {
        return LongStream.rangeClosed(ring.committedIndex() + 1, ring.lastIndex())
                .mapToObj(index -> new String(ring.entry(index).body(), StandardCharsets.UTF_8))
                .filter(body -> body.startsWith("{\"type\":\"" + type + "\""))
                .count();
    }

    @Test
    void shouldAppendAResultOnceAndCommitItWhenTheQuorumReturns() {
        cutOffIdleNodes(70_000);

        world.run(60_000);

        assertThat(waiting("settle")).isOne();
        assertThat(world.runUntil(this::isSettled, BOUND_MS)).isTrue();
    }

    private boolean isSettled() {
        return world.manager() != null
                && world.manager()
                        .inside()
                        .ringState()
                        .directory()
                        .auction(auctionId)
                        .filter(auction -> auction.stage() == AuctionStage.FINISHED && auction.freed())
                        .isPresent();
    }

    @Test
    void shouldAppendANewAuctioneerOnce() {
        cutOffIdleNodes(70_000);

        world.active(auctionId).powerOff();
        world.run(60_000);

        assertThat(waiting("activated")).isOne();
    }

    @Test
    void shouldAppendALateBidOnce() {
        assertThat(world.runUntil(this::isSettled, BOUND_MS)).isTrue();
        SimulatedClient guest = world.newClient("guest");
        LateBid late = new LateBid(
                auctionId, "", new HistoryLine.Person(guest.uid(), "guest", 0), HistoryLine.Source.PHONE, 99_00);
        idle.forEach(node -> node.host().isolate(70_000));

        guest.host().execute(() -> guest.client().histories().reportLate(late));
        world.run(10_000);

        assertThat(waiting("late")).isOne();
    }

    @Test
    void shouldAppendNoEntryForABackup() {
        cutOffIdleNodes(70_000);

        assertThat(ring.appendNoOp()).isNegative();
    }

    @Test
    void shouldFailARunInWhichAPausedLogKeepsGrowing() {
        SimulatedNode manager = world.manager();
        cutOffIdleNodes(70_000);

        assertThatThrownBy(() -> {
                    for (int second = 0; second < 20; second++) {
                        byte[] command = new DirectoryCommand.Freed("lamp-" + second).toBytes();
                        manager.host().execute(() -> ring.propose(command, 0));
                        world.run(1_000);
                    }
                })
                .isInstanceOf(Violation.class)
                .hasMessageContaining("keeps appending to the log of the ring");
    }
}
