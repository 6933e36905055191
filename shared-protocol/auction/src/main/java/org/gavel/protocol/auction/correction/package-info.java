/**
 * Takes bids back. {@code BidCorrections} chooses the lines to strike, and {@code LotReplay} works out the lot from the
 * rest. The classes named {@code Older} apply entries that earlier releases have stored.
 */
package org.gavel.protocol.auction.correction;
