package org.gavel.node.catalogue.postgres;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.ItemFault;

/**
 * One row of {@link ItemTable#source}.
 *
 * @param unreadable says why the row's amounts do not fit into an item; it is empty if they do
 */
record ItemRow(Item item, String owner, List<String> unreadable) {
    static final long DEFAULT_INCREMENT_CENTS = 100;

    static ItemRow read(ResultSet row) throws SQLException {
        List<String> unreadable = new ArrayList<>();
        if (row.getString("start_price_cents") == null) {
            unreadable.add("start_price_cents is null");
        }
        Item item = new Item(
                row.getString("id"),
                row.getString("title"),
                row.getString("description"),
                Objects.requireNonNullElse(cents(row, "start_price_cents", unreadable), 0L),
                Objects.requireNonNullElse(cents(row, "increment_cents", unreadable), DEFAULT_INCREMENT_CENTS),
                cents(row, "reserve_cents", unreadable),
                null,
                cents(row, ItemTable.BUY_NOW, unreadable),
                null);
        return new ItemRow(item, Objects.requireNonNullElse(row.getString("owner"), ""), unreadable);
    }

    private static Long cents(ResultSet row, String column, List<String> unreadable) throws SQLException {
        String text = row.getString(column);
        try {
            return text == null ? null : new BigDecimal(text).longValueExact();
        } catch (NumberFormatException | ArithmeticException e) {
            unreadable.add(column + " is not a whole number of cents");
            return null;
        }
    }

    /** Returns why the row cannot be auctioned. */
    Optional<ItemFault> fault() {
        return unreadable.stream()
                .findFirst()
                .<ItemFault>map(ItemFault.Other::new)
                .or(item::fault);
    }
}
