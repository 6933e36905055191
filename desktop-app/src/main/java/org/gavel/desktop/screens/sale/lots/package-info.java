/**
 * The bidders' tab, with a lot's details and its editor. One click bids the amount that the user saw, on the lot that
 * the user saw.
 */
package org.gavel.desktop.screens.sale.lots;
