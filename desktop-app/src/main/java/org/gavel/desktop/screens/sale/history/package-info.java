/** A lot's bids as a list and a chart, and the dialog that takes a bid back. */
package org.gavel.desktop.screens.sale.history;
