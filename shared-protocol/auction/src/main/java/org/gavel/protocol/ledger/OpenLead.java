package org.gavel.protocol.ledger;

/**
 * The high bid on a lot that is still open. It is on no bill yet, and makes its bidder's bills provisional.
 *
 * @param lot the lot number, or the item ID of a single auction
 */
public record OpenLead(String saleId, String lot, String title, Bidder bidder, Amount price) {}
