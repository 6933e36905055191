package org.gavel.node.catalogue.store;

import org.gavel.protocol.auction.ItemFault;

/** Translates the names of an item's fields into those of the database's columns. */
public final class ColumnNames {
    private ColumnNames() {}

    /** Words an item's fault so that it names the column. */
    public static String in(ItemFault fault) {
        return fault instanceof ItemFault.OutOfRange range ? range.sentence(column(range.amount())) : fault.sentence();
    }

    private static String column(ItemFault.Amount amount) {
        return switch (amount) {
            case START_PRICE -> "start_price_cents";
            case INCREMENT -> "increment_cents";
            case RESERVE -> "reserve_cents";
            case BUY_NOW -> "buy_now_cents";
        };
    }
}
