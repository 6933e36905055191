/**
 * Explains elections in words, so that the desktop app, the terminal and the lessons all use the same sentences.
 *
 * <p>The input is the events that nodes trace ({@code protocol.monitor.TraceEvent}).
 * {@link org.gavel.protocol.explain.ElectionAccounts} finds each new leader's record in them, and
 * {@link org.gavel.protocol.explain.LogicalOrder} orders the events of many nodes (Lamport 1978).
 *
 * <p>Invariant: the predecessor, the winner, the count and the phases come from the winner's record, so every reader
 * gives the same.
 *
 * <p>Limit: {@code ElectionAccounts.EVENTS_MAX}.
 *
 * <p>Tested on whole clusters in {@code OneStoryTest} and {@code ElectionExplanationTest}.
 */
package org.gavel.protocol.explain;
