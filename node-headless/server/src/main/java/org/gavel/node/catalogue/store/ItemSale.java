package org.gavel.node.catalogue.store;

/**
 * The result of an auction that sold its item.
 *
 * @param winnerId the winner's ID in hexadecimal
 */
public record ItemSale(ItemClaim claim, String winnerId, String winnerName, long priceCents) {}
