package org.gavel.node.runtime.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.junit.jupiter.api.Test;

/** Checks how bids are classified and counted. */
class BidMeterTest {
    private static final Uid ANNA = new Uid(7);
    private static final long ENDS_AT_MS = 60_000;
    private static final long MINIMUM_CENTS = 5_500;

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final BidMeter meter = new BidMeter(registry);

    private void commit(String type, Outcome.Result result, long cents, long atMs) {
        meter.onAccepted();
        Outcome outcome = Outcome.of(
                type,
                result,
                ANNA,
                "anna",
                cents,
                new Standing(5_000, ANNA, "anna", MINIMUM_CENTS, 3, ENDS_AT_MS),
                false,
                "");
        meter.onCommitted(
                LogEntry.create(0, 1, 1, atMs, LogEntry.Kind.COMMAND, ANNA, 1, 1, 1, new byte[0]), outcome.toJson());
    }

    private String text() {
        return PrometheusTextFormatWriter.create().toDebugString(registry.scrape());
    }

    @Test
    void shouldCountAcceptedAndRejectedBidsSeparately() {
        commit("join", Outcome.Result.ACCEPTED, 0, 10);
        commit("bid", Outcome.Result.ACCEPTED, 6_000, 20);
        commit("bid", Outcome.Result.REJECTED, MINIMUM_CENTS - 1, 30);
        commit("bid", Outcome.Result.REJECTED, MINIMUM_CENTS, 40); // This stands for the seller's own bid.
        commit("bid", Outcome.Result.REJECTED, 1, ENDS_AT_MS);
        commit("bid", Outcome.Result.REJECTED, 9_000, ENDS_AT_MS + 1);

        assertThat(text())
                .contains(
                        "gavel_bids_accepted_total 1.0\n",
                        "{reason=\"too_low\"} 1.0\n",
                        "{reason=\"other\"} 1.0\n",
                        "{reason=\"not_open\"} 2.0\n",
                        "gavel_bid_commit_seconds_count 5\n");
    }

    /** The next leader answers those commands and measures their latency itself. */
    @Test
    void shouldForgetCommandsInFlightWhenTheNodeStopsLeading() {
        meter.onAccepted();
        meter.onLeadershipLost();
        commit("bid", Outcome.Result.ACCEPTED, 6_000, 20);

        assertThat(text()).contains("gavel_bid_commit_seconds_count 1\n");
    }
}
