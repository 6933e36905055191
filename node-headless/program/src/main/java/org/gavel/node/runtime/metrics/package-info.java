/**
 * Exposes a node's metrics for {@code node --metrics}, so that a monitoring system can watch an unattended cluster. It
 * follows the Prometheus text format and naming conventions: seconds and bytes, {@code _total}, and labels with few
 * values.
 *
 * <p>{@code NodeMetrics} is the entry point, and {@code MetricsPort} serves HTTP. {@code NodeSample} reads the node's
 * state on the node's own thread. {@code BidMeter}, {@code EventMeter} and {@code FsyncMeter} count what happens
 * between scrapes.
 *
 * <p>Nothing here is loaded, opened or counted without {@code --metrics}, and a node never waits for an HTTP client.
 * Four requests are served at a time, and each waits at most {@code NodeMetrics.ANSWER_MS} for the node.
 *
 * <p>The tests are {@code NodeMetricsTest}, which also checks the dashboard {@code docs/grafana.json}, and
 * {@code BidMeterTest}.
 */
package org.gavel.node.runtime.metrics;
