/**
 * Decides who owes what. {@link org.gavel.protocol.ledger.Ledger} computes guests and bills from the results of the
 * sales and from the entries in the ring's log, and prepares new entries. {@link org.gavel.protocol.ledger.EntryRules}
 * holds the checks that the ring makes before it appends one.
 *
 * <p>{@code Grouping} has the rules for guests, {@code BilledLot} those for rows and {@code GuestAccount} those for
 * bills. {@code Billing} applies them to everything, or to what new entries touch.
 */
package org.gavel.protocol.ledger;
