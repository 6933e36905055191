package org.gavel.protocol.web;

import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.wire.Worded;

/** A text that all computers of an event share. It is empty until somebody sets it. */
public enum EventField implements Worded {
    /** The currency of new sales. */
    CURRENCY(SaleTerms.CURRENCY_CHARS_MAX),
    /** The name of the Wi-Fi network that guests join. */
    WIFI(64),
    /** The web address on the cards and posters that were saved last. */
    PRINTED_URL(WebAddress.URL_CHARS_MAX),
    /** A web address at which a phone has opened the page. */
    PHONE_URL(WebAddress.URL_CHARS_MAX);

    private final int charsMax;

    EventField(int charsMax) {
        this.charsMax = charsMax;
    }

    public int charsMax() {
        return charsMax;
    }
}
