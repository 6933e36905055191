package org.gavel.desktop.screens.charts;

import org.gavel.desktop.model.election.Election;

/**
 * A named period that every chart marks, because it explains the values around it.
 *
 * @param name a few words that stand beside the mark
 * @param election the election that took this time; null for a user's fault, or a period in which no node responded
 */
record Marker(long fromMs, long toMs, String name, Election election) {}
