package org.gavel.desktop.screens.sale;

/** From this auction time on, this price. */
public record PriceStep(long timeMs, long priceCents) { }
