package org.gavel.desktop.screens.sale.history;

/** From this time of day on, this price. */
public record PriceStep(long timeMs, long priceCents) { }
