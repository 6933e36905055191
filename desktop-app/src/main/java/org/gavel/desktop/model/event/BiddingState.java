package org.gavel.desktop.model.event;

import java.util.Comparator;
import java.util.List;

/** How far a sale or a whole event has come. An event is in the first of these states that any of its sales is in. */
public enum BiddingState {
    /** This computer is out of touch, and the others may be taking bids. */
    UNKNOWN("Unknown", "warning"),
    OPEN("Open", "good"),
    PAUSED("Paused", "warning"),
    NOT_STARTED("Not started", "stale"),
    ENDED("Ended", "stale");

    private final String words;
    private final String tone;

    BiddingState(String words, String tone) {
        this.words = words;
        this.tone = tone;
    }

    public static BiddingState of(List<SaleSummary> sales) {
        return sales.stream()
                .map(SaleSummary::state)
                .min(Comparator.naturalOrder())
                .orElse(NOT_STARTED);
    }

    public String words() {
        return words;
    }

    /** Returns the style class of its chip. */
    public String tone() {
        return tone;
    }
}
