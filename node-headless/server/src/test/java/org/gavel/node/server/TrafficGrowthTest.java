package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.identity.Address;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the bytes that each kind of client adds to a lab of twelve nodes, at five bids a second. */
@Tag("release")
class TrafficGrowthTest {
    private static final int NODES = 12;
    private static final int IP_AND_UDP_BYTES = 28;
    private static final int SECONDS = 6;
    private static final long WITHOUT_CLIENTS = new Lab().bitsPerSecond();

    enum Party {
        APP,
        BIDDER,
        DESK,
        WEB_NODE
    }

    @ParameterizedTest
    @CsvSource({"APP,3", "APP,10", "BIDDER,10", "DESK,3", "WEB_NODE,3"})
    void shouldCostAtMostTwelveTimesAsMuchForTenTimesTheClients(Party party, int count) {
        long few = new Lab().add(party, count).bitsPerSecond() - WITHOUT_CLIENTS;
        long many = new Lab().add(party, 10 * count).bitsPerSecond() - WITHOUT_CLIENTS;

        System.out.printf("%s: %d add %d kbit/s, %d add %d%n", party, count, few / 1_000, 10 * count, many / 1_000);
        assertThat(many).isGreaterThan(few).isLessThanOrEqualTo(12 * few);
        assertThat(many + WITHOUT_CLIENTS).isLessThan(20_000_000);
    }

    private static final class Lab {
        private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));
        private final WebEvening evening = new WebEvening(cluster);
        private final List<SimulatedCluster.Bidder> bidders =
                new ArrayList<>(List.of(cluster.bidder("anna"), cluster.bidder("ben")));

        /** A broadcast counts once for each of these listeners. */
        private int listeners = NODES;

        private long bytes;

        Lab() {
            cluster.start(NODES).settle();
            cluster.net.traceMessages();
            evening.beginSale(10);
            bidders.forEach(bidder -> cluster.join(bidder, WebEvening.SALE));
        }

        Lab add(Party party, int count) {
            switch (party) {
                case APP -> {
                    listeners += count;
                    SimulatedApp.open(cluster, count).forEach(app -> join(app.bidder));
                }
                case BIDDER -> IntStream.range(0, count).forEach(i -> join(cluster.bidder("bidder-" + i)));
                case DESK -> IntStream.range(0, count).forEach(i -> pollLedger(cluster.bidder("desk-" + i)));
                case WEB_NODE -> IntStream.range(0, count).forEach(i -> evening.webNode());
            }
            return this;
        }

        private void join(SimulatedCluster.Bidder bidder) {
            cluster.join(bidder, WebEvening.SALE);
        }

        private void pollLedger(SimulatedCluster.Bidder desk) {
            desk.client.ledger().thenRun(() -> desk.host.schedule(1_000, () -> pollLedger(desk)));
        }

        long bitsPerSecond() {
            cluster.run(5_000);
            cluster.net.dropWhen(sent -> {
                bytes += (sent.length() + IP_AND_UDP_BYTES) * (sent.to().equals(Address.NONE) ? listeners : 1L);
                return false;
            });
            for (int i = 0; i < 5 * SECONDS; i++) {
                CompletableFuture<BidResult> bid =
                        bidders.get(i % 2).client.say(WebEvening.SALE, SaleWord.bid("1", 10_00L * (i + 1), 0));
                cluster.run(200);
                assertThat(bid).isCompletedWithValueMatching(BidResult::accepted);
            }
            return 8 * bytes / SECONDS;
        }
    }
}
