package org.gavel.node.runtime.metrics;

import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.gavel.node.server.NodeInspection;
import org.gavel.node.server.ServerNode;
import org.gavel.protocol.host.disk.FileStore;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.trace.TraceEvent;

/** Collects one node's metrics, and serves them over HTTP after {@link #start}. */
public final class NodeMetrics implements AutoCloseable {
    /** A node that does not respond within this time is unhealthy. Bids wait no longer than this either. */
    static final long ANSWER_MS = 2_000;
    /** A disk that takes longer than this for one write counts as failed. */
    static final long STALLED_MS = 5_000;

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final EventMeter events = new EventMeter(registry);
    private final FsyncMeter fsyncs = new FsyncMeter(registry);
    private final MetricsPort port;
    private UdpHost host;
    private NodeInspection inspection;

    private NodeMetrics(MetricsPort port) {
        this.port = port;
    }

    /**
     * Binds the port without serving requests yet.
     *
     * @throws IOException with a message for the user if the port is unavailable
     */
    public static NodeMetrics open(InetSocketAddress at) throws IOException {
        return new NodeMetrics(MetricsPort.open(at));
    }

    /** Returns the URL of the metrics, for display. */
    public String url() {
        return port.url() + "/metrics";
    }

    /** Starts measuring a node, which must not have started yet. */
    public void start(UdpHost nodeHost, ServerNode node, String cluster, String version) {
        host = nodeHost;
        inspection = new NodeInspection(node);
        node.measure(new BidMeter(registry));
        if (host.store() instanceof FileStore disk) {
            disk.measure(fsyncs);
        }
        Info info = Info.builder()
                .name("gavel_node")
                .help("The identity and version of this node")
                .labelNames("cluster", "name", "uid", "version")
                .register(registry);
        info.setLabelValues(cluster, node.self().name(), node.self().uid().toString(), version);
        port.start(this);
    }

    /** Counts a trace event. It is called on the node's thread. */
    public void onTrace(TraceEvent event) {
        events.onTrace(event);
    }

    /**
     * Returns all metrics in the Prometheus text format.
     *
     * @throws TimeoutException if the node does not respond
     */
    byte[] text() throws TimeoutException {
        List<MetricSnapshot> sample = callOnNode(() -> NodeSample.of(inspection, host.counters()));
        MetricSnapshots.Builder all = MetricSnapshots.builder();
        registry.scrape().forEach(all::metricSnapshot);
        sample.forEach(all::metricSnapshot);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            PrometheusTextFormatWriter.create().write(text, all.build());
        } catch (IOException e) {
            throw new IllegalStateException("writing to memory cannot fail", e);
        }
        return text.toByteArray();
    }

    /**
     * Returns why this node is not ready, or an empty string if it is ready.
     *
     * @throws TimeoutException if the node does not respond
     */
    String notReadyReason() throws TimeoutException {
        String ringReason = callOnNode(inspection::hindrance);
        return !ringReason.isEmpty() || fsyncs.stalledMs() < STALLED_MS
                ? ringReason
                : "the disk has not finished a write for " + fsyncs.stalledMs() / 1_000 + " s";
    }

    private <T> T callOnNode(Supplier<T> query) throws TimeoutException {
        try {
            return CompletableFuture.supplyAsync(query, host).get(ANSWER_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot collect the node's metrics", e);
        } catch (RejectedExecutionException e) {
            throw timeout(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw timeout(e);
        }
    }

    private static TimeoutException timeout(Exception cause) {
        TimeoutException timeout = new TimeoutException("the node is shutting down");
        timeout.initCause(cause);
        return timeout;
    }

    @Override
    public void close() {
        port.close();
    }
}
