package org.gavel.desktop.screens.sale.clerk;

import org.gavel.desktop.screens.bidform.BidFormModel;

/** A displayed amount that may change just as the user acts on it. */
final class DisplayedPrice {
    private long cents = -1;
    private long beforeCents = -1;
    private long sinceMs;

    /** Records the amount that is displayed from this time on. */
    void show(long now, long nowMs) {
        if (now != cents) {
            beforeCents = cents < 0 ? now : cents;
            cents = now;
            sinceMs = nowMs;
        }
    }

    /** Records an amount that the user already knows, because the user caused the change. */
    void showKnown(long now) {
        cents = now;
        beforeCents = now;
    }

    /** Returns the amount that a user who acts at this time intends. */
    long intended(long nowMs) {
        return nowMs - sinceMs < BidFormModel.READ_MS ? beforeCents : cents;
    }
}
