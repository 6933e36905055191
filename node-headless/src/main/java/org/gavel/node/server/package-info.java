/**
 * One server node. This package connects the parts in the packages below it; none of them imports this one.
 *
 * <p>{@code ServerNode} constructs the parts, and {@code MessageDispatcher} holds the table from message type to handler.
 * {@code RingParticipant} finds a ring and keeps a {@code RingSession} while the node belongs to it. {@code RingBorder}
 * handles messages from outside the ring, and {@code RingWatch} sends heartbeats and decides which peers to monitor.
 *
 * <p>Imports run one way: {@code recovery}, {@code api}, {@code manager}, {@code auction}, {@code membership}, {@code state}, {@code
 * replication}, {@code context}. Each may use only those that follow it.
 *
 * <p>A node's role is derived from the ring's log and the groups' leaders, and is not stored a second time. See
 * protocol.md, sections 3 to 5, 10, 11 and 13. Tested in {@code ClusterTest} and the other simulations of this package.
 */
package org.gavel.node.server;
