package org.gavel.node.runtime.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Unit;
import java.util.ArrayDeque;
import java.util.Deque;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.replication.CommandMeter;
import org.gavel.protocol.wire.LogEntry;

/** Counts and times bids at their auctioneer only, so that the sum over all nodes counts each bid once. */
final class BidMeter implements CommandMeter {
    private static final double[] BOUNDS = {
        0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10
    };

    private final Counter accepted;
    private final Counter refused;
    private final Counter onTurnedAway;
    private final Histogram latency;
    /** The arrival times of the commands in flight, oldest first. */
    private final Deque<Long> arrivalsNs = new ArrayDeque<>();

    BidMeter(PrometheusRegistry registry) {
        accepted = Counter.builder()
                .name("gavel_bids_accepted")
                .help("Bids that were accepted")
                .withoutExemplars()
                .register(registry);
        refused = Counter.builder()
                .name("gavel_bids_refused")
                .help("Bids that were rejected by the auction rules")
                .labelNames("reason")
                .withoutExemplars()
                .register(registry);
        for (String reason : new String[] {"too_low", "not_open", "other"}) {
            refused.initLabelValues(reason);
        }
        onTurnedAway = Counter.builder()
                .name("gavel_commands_turned_away")
                .help("Commands that had to be retried because too many were in flight")
                .withoutExemplars()
                .register(registry);
        latency = Histogram.builder()
                .name("gavel_bid_commit")
                .unit(Unit.SECONDS)
                .help("Time from a bid's arrival at the auctioneer to its commit")
                .classicOnly()
                .classicUpperBounds(BOUNDS)
                .withoutExemplars()
                .register(registry);
    }

    @Override
    public void onAccepted() {
        arrivalsNs.add(System.nanoTime());
    }

    @Override
    public void onTurnedAway() {
        onTurnedAway.inc();
    }

    @Override
    public void onLeadershipLost() {
        arrivalsNs.clear();
    }

    @Override
    public void onCommitted(LogEntry entry, byte[] outcome) {
        Long sinceNs = arrivalsNs.poll();
        ReportedOutcome result = ReportedOutcome.of(outcome);
        if (sinceNs != null && result.isBid()) {
            latency.observe(Unit.nanosToSeconds(System.nanoTime() - sinceNs));
            count(result, entry.timeMs());
        }
    }

    private void count(ReportedOutcome bid, long atMs) {
        if (bid.isAccepted()) {
            accepted.inc();
        } else if (atMs >= bid.endsAtMs()) {
            refused.labelValues("not_open").inc();
        } else {
            refused.labelValues(bid.amountCents() < bid.minimumCents() ? "too_low" : "other")
                    .inc();
        }
    }
}
