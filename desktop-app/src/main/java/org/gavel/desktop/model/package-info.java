/**
 * The state that the app shows, without JavaFX. {@link org.gavel.desktop.model.ClusterModel} turns a feed's frames
 * into immutable {@link org.gavel.desktop.model.ClusterView}s, so most tests need no window.
 * {@link org.gavel.desktop.model.election.ElectionHistory} summarises each election once for all screens.
 *
 * <p>Invariants: a node that missed two heartbeats is not shown as alive; a dead node keeps its place and its last
 * values; the order on the circle changes only when the ring's order does; the only clock is the feed's.
 *
 * <p>See docs/reference/desktop-app.md. Tested in {@code ClusterModelTest} and {@code ElectionAnnouncerTest}.
 */
package org.gavel.desktop.model;
