/**
 * A server's answers to clients, operators and monitors. Bids do not pass through here; they go to {@code auction}.
 *
 * <p>{@code LookupHandler} tells clients where the manager and the auctioneers are. {@code RequestHandler} holds the
 * table from request kind to handler, and {@code ClusterReporter} builds the replies to {@code list} and
 * {@code status}. {@code FaultHandler} injects faults, {@code OperatorAudit} logs operators' commands, and
 * {@code StatusPublisher} feeds monitors. {@code RingHealth}, {@code ReplicaReports} and {@code LeftoverNodes} know
 * what to report while nodes are missing. {@code NodeApi} constructs them all, and they see the ring through
 * {@code CurrentRing}.
 *
 * <p>See protocol.md, sections 3, 8 and 11. Tested in {@code ClusterTest}, {@code CaretakerTest}, {@code OperatorTest},
 * {@code PausedAuctionTest} and {@code WatcherTest}.
 */
package org.gavel.node.server.api;
