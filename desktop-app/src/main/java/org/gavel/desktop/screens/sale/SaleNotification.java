package org.gavel.desktop.screens.sale;

/**
 * A notification about a sale or a single auction, which is shown on any screen.
 *
 * @param lot the number of the lot concerned; empty if there are several, and in a single auction
 * @param title a short heading
 * @param sentence the details
 * @param outbid whether the user can bid again
 */
public record SaleNotification(String saleId, String lot, String title, String sentence, boolean outbid) {}
