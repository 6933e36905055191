/**
 * The views that auctions and the lots of a sale share: cards, the table, the detail panel's parts and the bid form.
 * {@code ItemView} and {@code BidFormModel} hold their state and use no controls.
 *
 * <p>A typed amount is never overwritten, and an amount that has just changed is never sent. One submission is one bid,
 * through every retry. Enter alone never sends a bid.
 *
 * <p>The form is described in docs/reference/desktop-app.md and tested in {@code TicketModelTest} and
 * {@code BidFormTest}.
 */
package org.gavel.desktop.screens.bidform;
