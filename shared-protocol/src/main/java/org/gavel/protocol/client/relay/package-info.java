/** Internal: the replica and the bids behind an {@link org.gavel.protocol.client.AuctionRelay}. */
package org.gavel.protocol.client.relay;
