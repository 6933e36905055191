/**
 * The replicated state of one auction. {@code AuctionState} applies each command of the log, and
 * {@code AuctionSnapshot} is what a new replica starts from.
 */
package org.gavel.protocol.auction.state;
