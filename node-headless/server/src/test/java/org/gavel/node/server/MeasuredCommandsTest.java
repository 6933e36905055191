package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.replication.CommandMeter;
import org.gavel.protocol.wire.LogEntry;
import org.junit.jupiter.api.Test;

/** Tests that a meter sees each command of an auction once, whichever node leads when the command is committed. */
class MeasuredCommandsTest {
    private static final String LAMP = "lamp-1";
    private static final int BIDS = 12;

    private final SimulatedCluster cluster = new SimulatedCluster(5).start(7);
    private final List<String> bids = new ArrayList<>();

    /** Fails if a commit arrives while no command is in flight. */
    private final class Meter implements CommandMeter {
        private final Deque<Boolean> inFlight = new ArrayDeque<>();

        @Override
        public void onAccepted() {
            inFlight.add(true);
        }

        @Override
        public void onCommitted(LogEntry entry, byte[] outcome) {
            inFlight.remove();
            String text = new String(outcome, StandardCharsets.UTF_8);
            if (text.startsWith("{\"type\":\"bid\"")) {
                bids.add(text);
            }
        }

        @Override
        public void onLeadershipLost() {
            inFlight.clear();
        }
    }

    @Test
    void shouldMeasureEachBidOnceDespiteAFailover() {
        cluster.nodes.forEach(running -> running.node.measure(new Meter()));
        cluster.settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        Bidder mika = cluster.bidder("mika");
        cluster.join(mika, LAMP);

        for (int i = 0; i < BIDS; i++) {
            if (i == BIDS / 2) {
                Running auctioneer = cluster.active(LAMP);
                auctioneer.host.crash();
                cluster.await("another auctioneer", () -> cluster.active(LAMP) != null, 30_000);
            }
            cluster.bid(mika, LAMP, 10_000 + 1_000L * i);
        }

        assertThat(bids)
                .hasSize(BIDS)
                .doesNotHaveDuplicates()
                .allMatch(outcome -> outcome.contains("\"result\":\"accepted\""));
    }
}
