/**
 * Discovery by UDP broadcast, with which a node finds a ring, or other nodes to bootstrap one with.
 *
 * <p>{@link org.gavel.protocol.discovery.Discovery} sends and answers {@code Hello}, and tells its listener what it has
 * found. Joining a ring is the job of the node's package {@code membership}. A client finds the cluster by repeating a
 * {@code Lookup} on the same {@link org.gavel.protocol.discovery.BroadcastSchedule}.
 *
 * <p>See protocol.md, section 4. Tested in {@code DiscoveryTest}, {@code BroadcastScheduleTest} and {@code RingTest}.
 */
package org.gavel.protocol.discovery;
