package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.Release;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/**
 * Tests a rolling upgrade during an auction: the nodes are restarted one by one, as docs/reference/commands.md
 * describes.
 */
class UpdateTest {
    private static final String LAMP = "lamp-1";
    private static final int NODES = 6;

    private final SimulatedCluster cluster =
            new SimulatedCluster(TestSeed.or(3)).lasting().start(NODES);
    private final Bidder mika = cluster.bidder("mika");
    private final List<BidResult> answers = new ArrayList<>();
    private long cents = 10_000;

    /** The others may count it as confirmed dead, so a process that is slow to exit must not acknowledge anything. */
    @Test
    void shouldSendNothingAfterItsThreeGoodbyes() {
        cluster.settle();
        cluster.run(5_000);
        Running leaver = cluster.inm();
        long before = leaver.host.datagramsSent();

        leaver.host.execute(() -> leaver.node.shutDown(() -> {}));
        cluster.run(10_000);

        assertThat(leaver.host.datagramsSent() - before).isEqualTo(3 * (NODES - 1));
    }

    @Test
    void shouldKeepEveryAcceptedBidDuringARollingRestart() {
        cluster.settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 3_600_000);
        cluster.join(mika, LAMP);
        cluster.await("four nodes sell it", () -> cluster.isWhole(LAMP), 20_000);

        for (Running node : List.copyOf(cluster.nodes)) {
            CompletableFuture<BidResult> inFlight = bid();
            node.host.execute(() -> node.node.shutDown(() -> node.host.atFlush(node.host::crash)));
            answers.add(cluster.await("the answer to a bid that was in flight", inFlight, 20_000));
            cluster.await("the node has left", () -> !node.host.isAlive(), 3_000);
            answers.add(cluster.await("the answer to a bid while a node is away", bid(), 20_000));
            cluster.restartWithDisk(node);
            answers.add(cluster.await("the answer to a bid while a node comes back", bid(), 20_000));
            cluster.await(
                    "all nodes are back",
                    () -> cluster.isSettled() && cluster.alive().size() == NODES,
                    40_000);
        }

        assertThat(answers).hasSize(3 * NODES).allMatch(BidResult::accepted);
        List<Long> told = mika.events.get(LAMP).stream()
                .filter(event -> event.kind() == EventKind.BID)
                .map(AuctionEvent::seq)
                .toList();
        assertThat(told).isEqualTo(answers.stream().map(BidResult::seq).toList());
        assertThat(cluster.group(cluster.active(LAMP), LAMP)
                        .machine()
                        .state()
                        .standing()
                        .bids())
                .isEqualTo(answers.size());
    }

    /** A member keeps its place in the ring, and resumes by itself once the others run its version. */
    @Test
    void shouldWarnOnceAboutAnIncompatibleVersion() {
        cluster.settle();
        Running member = cluster.nodes.get(0);
        Running joining = cluster.startNode(0x7777L << 48);

        for (int i = 0; i < 3; i++) {
            refuse(member);
            refuse(joining);
        }
        cluster.run(50);

        assertThat(member.otherVersions)
                .singleElement()
                .asString()
                .startsWith("the node at ")
                .contains(" runs Gavel 0.1.0, protocol ", "but this program is Gavel " + Release.name())
                .endsWith("stop all nodes, upgrade them and start them again; no stored data is lost");
        assertThat(member.refusals).isEmpty();
        assertThat(joining.refusals).isNotEmpty().allMatch(member.otherVersions.get(0)::equals);
    }

    /** Sends the refusal with which a node of another version answers every message. */
    private void refuse(Running node) {
        byte[] refusal = DatagramCodec.refusal(
                DatagramCodec.clusterId(SimulatedCluster.NAME), "use the same release of Gavel everywhere");
        mika.host.execute(() -> mika.host.send(node.host.address(), refusal, refusal.length));
    }

    private CompletableFuture<BidResult> bid() {
        cents += 1_000;
        return mika.client.bid(LAMP, cents, "");
    }
}
