/** The tab with a sale's results, their corrections and the paper bids. */
package org.gavel.desktop.screens.sale.results;
