/**
 * The Charts screen: bids per second, round trip, resends, heartbeat age, and the duration of each failover.
 *
 * <p>{@code ChartsModel} samples once a second of the feed's clock and knows no control. A figure that no node has
 * reported recently is a gap, never a zero or a repeated value. Each figure keeps at most {@code TimeSeries.FINE_MAX}
 * and {@code COARSE_MAX} points. The screen is described in docs/reference/desktop-app.md.
 */
package org.gavel.desktop.screens.charts;
