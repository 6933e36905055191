/**
 * Sales of many lots, within the Auctions screen. {@code SalePage} has tabs for bidders ({@code LotsPane}), the clerk
 * ({@code ClerkPane}) and the results ({@code ResultsPane}). {@code ProjectorWindow} shows the sale to the audience,
 * and {@code SaleForm} creates a sale from an organiser's lot list. That form and {@code ListUpdateDialog}, which adds
 * and corrects lots, share {@code ImportPreview}.
 *
 * <p>{@code SaleModel}, {@code SaleDraft}, {@code ProjectorView}, {@code ClerkLine}, {@code ClerkKey},
 * {@code ClerkAnswers}, {@code ImportModel}, {@code ListUpdate}, {@code LotText}, {@code LotViews} and
 * {@code DisplayedPrice} use no controls. {@code BidSender}, {@code ClerkController} and {@code SaleStart} send the
 * user's requests and handle the answers.
 *
 * <p>A single auction is a sale of one lot, and uses the same {@code SaleModel}, {@code BidSender} and
 * {@code LotDetail}.
 *
 * <p>An unchanged lot keeps its row. One click bids the amount that the user saw, on the lot that the user saw. The
 * clerk's focus stays in one input line, and rejections appear below it. A running sale never shows a reserve.
 *
 * <p>The screens are described in docs/reference/desktop-app.md, and the rules are in {@code protocol.auction}. The
 * tests are {@code SaleModelTest}, {@code ClerkLineTest}, {@code ProjectorWindowTest}, {@code SaleDraftTest},
 * {@code ClerkControllerTest}, {@code ImportModelTest}, {@code ListUpdateTest} and {@code SaleOnBoardTest}.
 */
package org.gavel.desktop.screens.sale;
