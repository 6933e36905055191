/**
 * Imports an organiser's lot list. {@code SaleForm} creates a sale from it, and {@code ListUpdateDialog} adds and
 * corrects lots. Both use {@code ImportPreview}.
 */
package org.gavel.desktop.screens.sale.lists;
