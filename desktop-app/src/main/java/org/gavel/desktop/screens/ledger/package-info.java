/**
 * What the Checkout screen and a sale's results share: {@code LedgerModel} keeps a recent copy of the event's ledger
 * and writes to it, and {@code LedgerFiles} saves bills, cards and results.
 */
package org.gavel.desktop.screens.ledger;
