package org.gavel.node.catalogue.store;

/** Translates the names of an item's fields into those of the database's columns. */
public final class ColumnNames {
    private ColumnNames() {}

    /** Rewrites a complaint about an item so that it names the column at fault. */
    public static String in(String complaint) {
        return complaint
                .replaceFirst("^startPriceCents", "start_price_cents")
                .replaceFirst("^buyNowCents", "buy_now_cents")
                .replaceFirst("^(increment|reserve)Cents", "$1_cents");
    }
}
