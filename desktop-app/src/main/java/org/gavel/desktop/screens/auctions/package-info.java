/**
 * The Auctions screen and the bid card beside the ring. The cards and the bid control are in {@code bidform}, and sales
 * of many lots are in {@code sale}.
 *
 * <p>{@code AuctionsModel}, {@code BoardRows}, {@code AuctionBook}, {@code AuctionViews}, {@code StoredBids} and
 * {@code StartModel} use no controls. {@code BidController} and {@code StartController} follow a bid and a new auction
 * from the user to the answer.
 *
 * <p>No price is older than the user's last bid, and the reserve is shown nowhere.
 *
 * <p>The limits are {@code AuctionsModel.FOLLOWED_MAX} and {@code BOOKS_MAX}, {@code AuctionBook.LINES_MAX},
 * {@code AuctionInbox.EVENTS_MAX} and {@code StoredBids.AUCTIONS_MAX}.
 */
package org.gavel.desktop.screens.auctions;
