/**
 * Turns the ledger into files: results for a spreadsheet, and bills, paddle cards and lot cards to print, with their QR
 * codes. The terminal and the desktop app share these classes. All amounts come from
 * {@link org.gavel.protocol.ledger.Ledger}.
 *
 * <p>Users' text is escaped in every spreadsheet and page. Files are replaced atomically, and {@code ExportFile} says
 * whether the user must be asked first.
 */
package org.gavel.node.results;
