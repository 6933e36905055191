/**
 * One server node. {@code ServerNode} puts the auction house on top of a {@code RingNode}, and
 * {@code MessageDispatcher} holds its table from message type to handler. No package below imports this one.
 *
 * <p>A node's role is derived from the ring's log and the groups' leaders, and is not stored a second time. See
 * protocol.md, sections 10, 11 and 13. Tested in {@code ClusterTest} and the other simulations of this package.
 */
package org.gavel.node.server;
