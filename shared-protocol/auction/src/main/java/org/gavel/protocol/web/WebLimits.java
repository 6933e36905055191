package org.gavel.protocol.web;

import org.gavel.protocol.auction.SaleWord;

/** The limits of the web directory. When all are reached, it takes about 6 MB of the ring's snapshot. */
public final class WebLimits {
    /** The most guests of one event. If all of them bid, a sale still has room for 500 paddles and 500 clients. */
    public static final int GUESTS_MAX = 3_000;
    /** The most tokens of one guest. Each printed card adds one, and none is dropped, because a phone may use it. */
    public static final int TOKENS_PER_GUEST_MAX = 32;
    /** The most tokens of all guests together. */
    public static final int TOKENS_MAX = 32_000;
    /** The most revoked tokens that are remembered. They only have to outlast a delayed check-in or sign-in. */
    public static final int REVOKED_TOKENS_MAX = 1_000;
    /** The most paddles with contact details, so that all of them fit into one message. */
    public static final int CONTACTS_MAX = 4_000;

    /** The most contact details in one request, which keeps its log entry below 50 kB. Clients split longer lists. */
    public static final int CONTACTS_PER_REQUEST_MAX = 75;

    /** The most pictures of one sale, which is one for each lot. */
    public static final int PICTURES_PER_SALE_MAX = SaleWord.LOTS_MAX;
    /** The most lots and items that have ever had a picture. */
    public static final int PICTURES_MAX = 16_000;
    /** The most tokens in one request, which keeps its log entry below 50 kB. Clients split longer lists. */
    public static final int TOKENS_PER_REQUEST_MAX = 500;
    /** The most pictures in one request, for the same reason. */
    public static final int PICTURES_PER_REQUEST_MAX = 250;
    /** The most guests and pictures in one page. A guest takes at most 1.8 kB, so a page fits into a message. */
    public static final int PAGE_ENTRIES_MAX = 500;
    /** The most addresses that are remembered after they have stopped serving. */
    public static final int EARLIER_URLS_MAX = 4;

    private WebLimits() {}
}
