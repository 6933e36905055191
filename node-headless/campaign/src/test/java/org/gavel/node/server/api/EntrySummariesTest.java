package org.gavel.node.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.monitor.EntrySummary;
import org.gavel.protocol.monitor.LogLine;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.MonitorJson;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.trace.TraceJson;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what a node's status reveals about the entries of an auction's log. */
class EntrySummariesTest {
    private static final String LAMP = "lamp-1";
    private static final long LIMIT_MS = 30_000;
    private static final long MAXIMUM_CENTS = 987_600;

    private final World world = new World(1).startNodes(5);
    private final Set<EntrySummary> everReported = new HashSet<>();

    @BeforeEach
    void startAuction() {
        world.runUntil(world::isSettled, LIMIT_MS);
        answer(world.newClient("sela").start("lamp", 600_000));
        world.afterStepOfNode(node ->
                Optional.ofNullable(node.status().auction()).ifPresent(log -> everReported.addAll(log.entries())));
    }

    private <T> T answer(CompletableFuture<T> request) {
        assertThat(world.runUntil(request::isDone, LIMIT_MS)).isTrue();
        world.run(3_000);
        return request.join();
    }

    @Test
    void shouldTellAnAcceptedBidFromARejectedOneOnEveryReplica() throws MalformedException {
        SimulatedClient ada = world.newClient("ada");
        assertThat(answer(ada.bid(LAMP, 9_000)).accepted()).isTrue();
        assertThat(answer(ada.bid(LAMP, 8_000)).accepted()).isFalse();

        for (SimulatedNode node :
                List.of(world.active(LAMP), world.followers(LAMP).get(0))) {
            NodeStatus status = MonitorJson.readStatus(TraceJson.write(node.status()));
            assertThat(status.auction().entries())
                    .hasSameSizeAs(status.auction().tail())
                    .endsWith(new EntrySummary("bid", 9_000L, null), EntrySummary.REJECTED);
        }
    }

    @Test
    void shouldRevealNeitherAMaximumNorANameBeforeOrAfterTheCommit() {
        SimulatedClient ada = world.newClient("ada");
        answer(ada.join(LAMP));
        BidResult first = answer(ada.say(LAMP, SaleWord.bid(BidKind.MAXIMUM, "", MAXIMUM_CENTS, 0)));
        BidResult raised = answer(ada.say(LAMP, SaleWord.bid(BidKind.MAXIMUM, "", 2 * MAXIMUM_CENTS, 0)));

        assertThat(List.of(first, raised)).allMatch(BidResult::accepted);
        page(0).forEach(line -> everReported.add(line.summary()));
        assertThat(everReported).extracting(EntrySummary::cents).containsOnly(null, first.priceCents());
        assertThat(everReported)
                .extracting(EntrySummary::kind)
                .isSubsetOf("empty", "config", "open", "join", "bid", "command");
    }

    private List<LogLine> page(long fromIndex) {
        SimulatedNode follower = world.followers(LAMP).get(0);
        long group = follower.status().details().elections().get(1).group();
        return follower.inside().logPage(new LogPage.Query(group, fromIndex)).lines();
    }

    @Test
    void shouldKeepABidInAShortStatusAndEveryEntryInThePages() {
        SimulatedClient ada = world.newClient("ada");
        answer(ada.bid(LAMP, 9_000));
        for (int i = 0; i < LogPage.ENTRIES; i++) {
            world.runUntil(ada.bid(LAMP, 8_000)::isDone, LIMIT_MS);
        }
        NodeStatus.LogStatus log = world.followers(LAMP).get(0).status().auction();
        assertThat(log.earlier())
                .hasSizeLessThan(4)
                .extracting(LogLine::summary)
                .contains(new EntrySummary("bid", 9_000L, null));
        assertThat(Stream.concat(page(0).stream(), page(LogPage.ENTRIES).stream())
                        .map(LogLine::index))
                .hasSizeGreaterThan(LogPage.ENTRIES)
                .isEqualTo(LongStream.rangeClosed(1, log.lastIndex()).boxed().toList());
        assertThat(page(Long.MAX_VALUE)).isEmpty();
        assertThat(page(Long.MIN_VALUE)).isEmpty();
    }

    @Test
    void shouldRefuseAReportWhoseEntriesDoNotMatchItsTail() {
        String json = TraceJson.write(world.active(LAMP).status());
        for (String broken : List.of(
                json.replace("\"kind\":\"open\"", ""),
                json.replace("\"entries\":[", "\"entries\":[{\"kind\":\"bid\"},"))) {
            assertThatThrownBy(() -> MonitorJson.readStatus(broken)).isInstanceOf(MalformedException.class);
        }
    }
}
