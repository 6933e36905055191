package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.tools.demo.Verdict;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.monitor.NodeStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Seven real processes; kill -9 of each role while bids flow (protocol.md section 13, items 3 to 6). */
@Tag("ci")
class CrashIT {
    private static final int NODES = 7;
    private static final int BIDS = 20;

    @Test
    void shouldKeepEveryAcceptedBidThroughKillOfTheAuctioneer() throws Exception {
        killWhileBidding(Duty.ACTIVE);
    }

    @Tag("release")
    @ParameterizedTest(name = "shouldKeepEveryAcceptedBidThroughKillOf [{0}]")
    @EnumSource(names = {"FOLLOWER", "INM", "IDLE"})
    void shouldKeepEveryAcceptedBidThroughKillOf(Duty role) throws Exception {
        killWhileBidding(role);
    }

    private static void killWhileBidding(Duty role) throws Exception {
        try (ProcessCluster cluster = new ProcessCluster()) {
            cluster.start(NODES);
            try (OneLotSale sale = new OneLotSale(cluster)) {
                sale.awaitMoreBids(BIDS);

                NodeStatus victim = cluster.awaitRole(role);
                LocalNode process = cluster.process(victim);
                process.kill();
                assertThat(process.awaitEnd(ProcessCluster.PATIENCE_MS)).isTrue();
                sale.awaitMoreBids(BIDS);

                Verdict verdict = sale.sell();
                assertThat(verdict.complaints()).isEmpty();
                assertThat(verdict.winner()).isNotEmpty();
            }
            cluster.awaitSettled(NODES - 1);
            cluster.awaitAllIdle();
        }
    }
}
