package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.gavel.node.tools.demo.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repeatedly kills all nodes, which are real processes with real disks, while bids flow (protocol.md section 7). */
@Tag("release")
class PowerCutIT {
    private static final int NODES = 4;
    private static final int CUTS = 2;
    private static final int BIDS_BETWEEN = 10;
    private static final int IN_FLIGHT = 300;

    @TempDir
    Path disks;

    @Test
    void shouldKeepEveryAcceptedBidThroughKillsOfAllNodes() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            DiskNodes nodes = new DiskNodes(cluster, disks);
            nodes.add(NODES).awaitRing();
            try (OneLotSale sale = new OneLotSale(cluster)) {
                sale.awaitMoreBids(BIDS_BETWEEN);
                for (int cut = 0; cut < CUTS; cut++) {
                    nodes.cutPower();
                    sale.awaitMoreBids(BIDS_BETWEEN);
                }
                Verdict verdict = sale.sell();
                assertThat(verdict.complaints()).isEmpty();
                assertThat(verdict.winner()).isNotEmpty();
            }
        }
    }

    @Test
    void shouldKeepEveryAcknowledgedBidOnceWithHundredsInFlight() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            DiskNodes nodes = new DiskNodes(cluster, disks);
            nodes.add(NODES).awaitRing();
            try (OneLotSale sale = new OneLotSale(cluster)) {
                BidFlood flood = sale.flood(cluster.client("flo"), IN_FLIGHT);
                sale.awaitMoreBids(IN_FLIGHT);

                DiskNodes.switchOff(nodes.all());
                sale.awaitInFlight(IN_FLIGHT);
                flood.stop();
                nodes.restorePower();
                sale.awaitMoreBids(BIDS_BETWEEN);

                Verdict verdict = sale.sell();
                assertThat(verdict.complaints()).isEmpty();
                assertThat(verdict.accepted()).isGreaterThan(IN_FLIGHT);
            }
        }
    }
}
