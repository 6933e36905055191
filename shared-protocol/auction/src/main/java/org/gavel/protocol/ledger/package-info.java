/**
 * Decides who owes what. {@link org.gavel.protocol.ledger.Ledger} computes guests and bills from the results of the
 * sales and from the entries in the ring's log, and prepares new entries. {@link org.gavel.protocol.ledger.EntryRules}
 * holds the checks that the ring makes before it appends one.
 *
 * <p>{@code Grouping} has the rules for guests, {@code BilledLot} those for rows and {@code GuestAccount} those for
 * bills. {@code Billing} applies them to everything, or to what new entries touch.
 *
 * <p>Reading the ledger needs no quorum. The client adds the lots from each sale's log, or from
 * {@code AuctionDirectory} once the sale is over. For a sale without a quorum, it takes the longest committed state of
 * any reachable node. Every read without a quorum carries one warning ({@code RingHealth}). The ledger also warns about
 * every sale that is forgotten, cancelled or unreachable, and about a ring that has no quorum or has never reached the
 * size that {@code --founders} requires.
 *
 * <p>Operators and admitted clerks may write. In a cluster without operators anybody may, unless a sale's desk is
 * closed and the cluster is not a hosted event. Once a sale accepts {@code admit}, {@code close-desk} or
 * {@code open-desk}, or is over, the client sends that command to the ring.
 *
 * <p>Before joining a sale, a client asks the ring for its paddle, from 501 to 9000 ({@code EventPaddles}). After two
 * seconds without an answer, the sale allots one from 9001.
 */
package org.gavel.protocol.ledger;
