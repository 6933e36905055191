/**
 * How a node discovers and joins a ring, and how the ring elects its manager.
 *
 * <p>{@code Membership} is the state machine for discovery and joining, and {@code Bootstrap} elects the node that
 * creates a ring where there is none. {@code RingGroup} is the ring's replicated group. {@code LeaderElection} runs LCR
 * for a replicated group, and {@code ManagerElection} applies it to the ring. {@code Verdicts} multicasts failure
 * notices.
 *
 * <p>See protocol.md, sections 4 to 6, 8 and 13. Tested in {@code RingTest}, {@code FoundingTest}, {@code HandOverTest}
 * and {@code PowerCutTest}.
 */
package org.gavel.node.server.membership;
