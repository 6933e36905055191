/**
 * What all parts of a sale share, within the Auctions screen: {@code SaleModel} and its rows, and {@code BidSender}. A
 * single auction is a sale of one lot, and uses them too. An unchanged lot keeps its row, and a running sale never
 * shows a reserve.
 *
 * <p>The screens are described in docs/reference/desktop-app.md, and the rules are in {@code protocol.auction}.
 */
package org.gavel.desktop.screens.sale;
