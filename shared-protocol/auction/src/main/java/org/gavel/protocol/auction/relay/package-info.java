/** Applies the bids that a web node relays for guests with phones, each exactly once. */
package org.gavel.protocol.auction.relay;
