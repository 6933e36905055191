package org.gavel.protocol.auction;

/** The three ways to bid. Each is a type of command, and {@link PriceRules} says what it does. */
public enum BidKind {
    /** Offers exactly the given amount. */
    BID("bid"),
    /** Lets the auction bid for the bidder, as little as is needed and up to the given amount. */
    MAXIMUM("maximum"),
    /** Buys at the buy-now price, which the given amount must equal. */
    BUY_NOW("buy-now");

    private final String type;

    BidKind(String type) {
        this.type = type;
    }

    /** Returns the type of the command. */
    public String type() {
        return type;
    }

    /** Returns the kind that has this command type, or null if the command is not a bid. */
    public static BidKind ofType(String type) {
        return switch (type) {
            case "bid" -> BID;
            case "maximum" -> MAXIMUM;
            case "buy-now" -> BUY_NOW;
            default -> null;
        };
    }
}
