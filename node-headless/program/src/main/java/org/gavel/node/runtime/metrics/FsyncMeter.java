package org.gavel.node.runtime.metrics;

import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Unit;
import org.gavel.protocol.host.disk.DiskMeter;

/** Measures fsync latency. All methods except {@link #stalledMs} are called on the writer thread. */
final class FsyncMeter implements DiskMeter {
    private static final double[] BOUNDS = {
        0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 5
    };

    private final Histogram latency;
    /** The start time of the write in progress, or 0 if there is none. */
    private volatile long sinceNs;

    FsyncMeter(PrometheusRegistry registry) {
        latency = Histogram.builder()
                .name("gavel_disk_force")
                .unit(Unit.SECONDS)
                .help("Time taken to fsync a write to disk")
                .classicOnly()
                .classicUpperBounds(BOUNDS)
                .withoutExemplars()
                .register(registry);
    }

    @Override
    public void onWriteStarted() {
        sinceNs = System.nanoTime() | 1;
    }

    @Override
    public void onFsynced() {
        latency.observe(Unit.nanosToSeconds(System.nanoTime() - sinceNs));
        sinceNs = 0;
    }

    /** Returns how long the current write has been in progress, or 0 if there is none. */
    long stalledMs() {
        long since = sinceNs;
        return since == 0 ? 0 : (System.nanoTime() - since) / 1_000_000;
    }
}
