/**
 * The Auctions screen and the bid card beside the ring. The cards and the bid control are in {@code bidform}. The model
 * and the detail panel of an auction are those of a sale, in {@code sale}.
 *
 * <p>{@code BoardModel} lists the auctions. Each {@code BoardEntry} feeds the {@code SaleModel} of one of them, and
 * {@code BoardRows} combines that with the manager's report. These, {@code AuctionViews}, {@code OwnAuctions} and
 * {@code StartModel} use no controls. {@code StartController} follows a new auction from the user to the answer.
 *
 * <p>No price is older than the user's last bid, and the reserve is shown nowhere.
 *
 * <p>The limits are {@code BoardModel.FOLLOWED_MAX} and {@code KEPT_MAX}, {@code AuctionInbox.EVENTS_MAX} and
 * {@code OwnAuctions.LINES}.
 */
package org.gavel.desktop.screens.auctions;
