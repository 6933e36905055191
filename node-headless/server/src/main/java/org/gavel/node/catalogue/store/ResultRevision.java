package org.gavel.node.catalogue.store;

/**
 * What the ledger has made of one auction's result.
 *
 * @param sale the result, or null if the auction has none any more
 * @param number grows with each revision, so that a delayed one cannot replace a later one
 * @param mayInsert false if only the buyer's name has changed, which does not bring back a result that another program
 *     has deleted
 */
public record ResultRevision(ItemClaim claim, ItemSale sale, long number, boolean mayInsert) {}
