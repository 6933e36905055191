package org.gavel.desktop.screens.sale.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.desktop.screens.sale.OlderBids;
import org.gavel.desktop.testing.FakeHistories;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.NoAnswerException;
import org.junit.jupiter.api.Test;

class HistoryFollowerTest {
    private static final long TICK_MS = 50;

    private final FakeHistories cluster = new FakeHistories();
    private final HistoryFollower follower =
            new HistoryFollower(() -> cluster, HistoryQuery.of("lamp-1", "").limitedTo(2), Runnable::run, () -> {});
    private long nowMs;

    private void showFor(long ms) {
        for (long endMs = nowMs + ms; nowMs < endMs; nowMs += TICK_MS) {
            follower.follow(cluster.lines.size(), nowMs);
        }
    }

    private void bid() {
        cluster.lines.add(FakeHistories.bid(cluster.lines.size() + 1, "noa", 100));
    }

    @Test
    void shouldCoalesceChangesAndAskNothingWhileIdle() {
        for (int i = 0; i < 4; i++) {
            bid();
            showFor(TICK_MS);
        }
        showFor(60_000);
        assertThat(cluster.queries).extracting(HistoryQuery::afterSeq).containsExactly(-1L, 1L);
        assertThat(follower.page(OlderBids.NONE).lines()).isEqualTo(cluster.lines);
    }

    @Test
    void shouldAskAgainWhenItIsShownAgain() {
        showFor(TICK_MS);
        nowMs += HistoryFollower.HIDDEN_MS;
        showFor(TICK_MS);
        assertThat(cluster.queries).hasSize(2);
    }

    @Test
    void shouldLoadEarlierLinesOnDemand() {
        bid();
        bid();
        bid();
        showFor(HistoryFollower.PAUSE_MS);
        assertThat(follower.page(OlderBids.NONE).lines()).hasSize(2);
        follower.loadEarlier();
        showFor(TICK_MS);
        assertThat(follower.page(OlderBids.NONE).lines()).isEqualTo(cluster.lines);
    }

    @Test
    void shouldReportAFailureUntilARetrySucceeds() {
        cluster.failure = new NoAnswerException("no node answers");
        showFor(HistoryFollower.RETRY_MS);
        assertThat(follower.gaps(OlderBids.NONE)).contains("no node answers");
        cluster.failure = null;
        showFor(TICK_MS);
        assertThat(follower.gaps(OlderBids.NONE)).isEmpty();
        assertThat(cluster.queries).hasSize(2);
    }
}
