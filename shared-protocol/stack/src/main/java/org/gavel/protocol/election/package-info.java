/**
 * Elects a group's leader on a ring (protocol.md section 6; Le Lann 1977; Chang and Roberts 1979). An election only
 * nominates. Promises (section 7) make a leader, so a wrong nomination costs time, but never safety.
 *
 * <p>Read {@code LcrRule} first, which is the textbook's rule. {@code LcrElection} applies it to each token.
 * {@code RingHops} resends a hop until it is acknowledged, {@code HopGate} refuses stale and repeated ones,
 * {@code ElectionRing} knows whom to skip, and {@code ElectionDeadline} when to begin again. {@code ElectionRecorder}
 * and {@code ElectionTrace} only observe.
 *
 * <p>Hops use no reliable link, because a hop that fails goes to the next member instead. They need no FIFO order
 * either. Within one view and epoch, a member sends strictly increasing IDs, and is nominated at most once, never after
 * it has seen a higher ID or an announcement. It has at most one token and one announcement unacknowledged.
 */
package org.gavel.protocol.election;
