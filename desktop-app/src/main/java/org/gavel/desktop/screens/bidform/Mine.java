package org.gavel.desktop.screens.bidform;

/** The user's part in a lot, a single auction or a whole sale. */
public enum Mine {
    NOTHING("", Badge.NONE),
    JOINED("joined", Badge.NONE),
    SELLING("selling", Badge.SELLING),
    LEADING("winning", Badge.WINNING),
    /** The user's bid is the highest, but it cannot win because it is below the reserve. */
    TOO_LOW("too low", Badge.BELOW_RESERVE),
    OUTBID("outbid", Badge.OUTBID),
    /** The user was winning when the app lost contact with the auction, or before a rival's bid was stored. */
    UNKNOWN("unknown", Badge.UNKNOWN),
    /** The user has bid, and another paddle of the user's bill is the high bidder or has won. */
    PARTNER("partner's", Badge.PARTNER),
    WON("won", Badge.WON),
    LOST("lost", Badge.LOST),
    /** The user has bought at the fixed price. */
    BOUGHT("bought", Badge.BOUGHT),
    SOLD("sold", Badge.SOLD),
    UNSOLD("unsold", Badge.NOT_SOLD),
    /** The user has bid, and the auction has ended without a buyer. */
    NOBODYS("not sold", Badge.NOT_SOLD),
    CANCELLED("cancelled", Badge.NOT_SOLD);

    private final String label;
    private final Badge badge;

    Mine(String label, Badge badge) {
        this.label = label;
        this.badge = badge;
    }

    public String label() {
        return label;
    }

    /** Returns the user's badge, or the item's own if the user's part has none. */
    public Badge badgeOr(Badge ofItem) {
        return badge == Badge.NONE ? ofItem : badge;
    }

    /** Returns the sentence on the user's bid in an open auction, or the given one if the user has made none. */
    public String statusOr(String otherwise, String leader, String price) {
        return switch (this) {
            case LEADING -> "You are winning.";
            case UNKNOWN -> "Unknown: you may be outbid.";
            case TOO_LOW -> "Your bid is below the reserve and can't win.";
            case OUTBID -> "Outbid. " + leader + " bid " + price + ".";
            default -> otherwise;
        };
    }

    public boolean isHighBidder() {
        return this == LEADING || this == TOO_LOW || this == UNKNOWN;
    }

    /** Returns whether the user has a bid at stake while the auction runs. */
    public boolean isBidding() {
        return isHighBidder() || this == OUTBID || this == PARTNER;
    }

    public boolean isGood() {
        return this == LEADING || this == PARTNER || this == WON || this == BOUGHT;
    }

    public boolean isBad() {
        return this == OUTBID || this == TOO_LOW;
    }
}
