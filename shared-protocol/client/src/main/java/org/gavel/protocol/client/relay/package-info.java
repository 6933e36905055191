/**
 * Internal: the replica and the bids behind an {@link org.gavel.protocol.client.relay.AuctionRelay}.
 *
 * <p>A new idempotency key has the outcome of the guest's own command. A known key gives {@code bid-repeated}, for
 * which the web node reads the first answer from its replica, or {@code key-reused} if the request differs. A web node
 * that already knows the key answers without a command, also after the end or a block.
 *
 * <p>The auctioneer appends {@code guest-blocked}, or in a secured cluster {@code unknown-guest}, in place of a refused
 * command, so that the session continues for the other guests. The web node retries the latter, because the ring's
 * replica may lag. None of these four outcomes reaches listeners. If a clerk uses a guest's paddle first, the
 * auctioneer adds the guest's ID and name, so that paddle and phone are one bidder. A web node that knows of a block
 * refuses the bid itself, and submits {@code guest-blocked} for the guest's first attempt on each lot, so that the
 * history shows it.
 *
 * <p>While a blocked guest holds a maximum, the auctioneer appends {@code end-maximums}, which listeners do not receive
 * either.
 */
package org.gavel.protocol.client.relay;
