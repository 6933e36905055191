/**
 * The Checkout screen. {@code CheckoutModel} finds the guest and records payments without using a control, and
 * {@code BillView} words one bill. {@code CheckoutScreen} shows them, and {@code CheckoutDialogs} and
 * {@code GuestImport} ask for everything that needs more than one key.
 *
 * <p>The focus stays in the search field. A payment is for the amount that the cashier saw. All sums come from the
 * ledger.
 */
package org.gavel.desktop.screens.checkout;
