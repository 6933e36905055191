/**
 * Explains elections in words, so that the desktop app, the terminal and the lessons all use the same sentences.
 *
 * <p>The input is the events that nodes trace ({@code protocol.monitor.TraceEvent}). The package has no messages or
 * states of its own and adds nothing to datagrams. {@link org.gavel.protocol.explain.CausalOrder} orders the events of
 * many nodes (Lamport 1978), and {@link org.gavel.protocol.explain.ElectionAccounts} finds each election's record in
 * them.
 *
 * <p>Invariants: an account states only what the events show. If events are missing, the account says less.
 *
 * <p>Limits: {@code CausalOrder.EVENTS_MAX}, {@code ElectionAccounts.EVENTS_MAX}.
 *
 * <p>Tested in {@code ElectionAccountsTest}, and on whole clusters in {@code node}'s {@code ElectionExplanationTest}.
 */
package org.gavel.protocol.explain;
