/**
 * The reference model of bids, maxima and buy now, which the history checker and the simulation share.
 *
 * <p>It is written from the table in rules.md and uses none of the servers' rules, so that it does not repeat their
 * mistakes.
 */
package org.gavel.node.verification.prices;
