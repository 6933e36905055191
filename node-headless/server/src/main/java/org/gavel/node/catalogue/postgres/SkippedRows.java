package org.gavel.node.catalogue.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.gavel.node.catalogue.store.InvalidRow;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.ItemFault;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.PlainText;

/**
 * The invalid rows that one scan of the items found. Validating every row takes longer than a search may, so searches
 * exclude the IDs from the latest scan and validate only the page that they return.
 */
public final class SkippedRows {
    /** This limits the report's memory. All invalid rows are counted. */
    private static final int REPORTED_MAX = 100;

    /** Selects every row that may be invalid. {@link ItemRow#fault} decides. */
    private static final String SUSPECT = String.join(
            " OR ",
            "id IS NULL OR id !~ '^[a-z0-9][a-z0-9-]*$' OR octet_length(id) > " + Item.ID_CHARS_MAX,
            "title IS NULL OR title COLLATE \"C\" ~ '^[ \\u1680\\u2000-\\u205f\\u3000]*$|[\\x01-\\x1f\\x7f-\\x9f]'",
            "description COLLATE \"C\" ~ '[\\x01-\\x09\\x0b-\\x1f\\x7f-\\x9f]'",
            mayBeLonger("title", Item.TITLE_CHARS_MAX),
            mayBeLonger("description", Item.DESCRIPTION_CHARS_MAX),
            "start_price_cents IS NULL",
            isNoAmount("start_price_cents", 0),
            isNoAmount("increment_cents", 1),
            isNoAmount("reserve_cents", 0),
            isNoAmount(ItemTable.BUY_NOW, 1),
            ItemTable.BUY_NOW + " < greatest(start_price_cents, reserve_cents)");

    private final Set<String> ids = new HashSet<>();
    private final List<InvalidRow> reported = new ArrayList<>();
    private long count;

    SkippedRows() {}

    static SkippedRows scan(Transaction sql, ItemTable items) throws SQLException {
        SkippedRows skipped = new SkippedRows();
        Set<String> duplicates = new HashSet<>();
        sql.stream(
                "SELECT id, count(*) FROM " + items.source() + " WHERE id IS NOT NULL GROUP BY id HAVING count(*) > 1",
                row -> {
                    duplicates.add(row.getString(1));
                    skipped.add(
                            row.getString(1),
                            row.getLong(2),
                            new ItemFault.Other(row.getLong(2) + " rows have this id"));
                });
        sql.stream("SELECT * FROM " + items.source() + " WHERE " + SUSPECT, result -> {
            ItemRow row = ItemRow.read(result);
            Optional<ItemFault> fault = row.fault();
            if (fault.isPresent() && !duplicates.contains(row.item().id())) {
                skipped.add(row.item().id(), 1, fault.get());
            }
        });
        return skipped;
    }

    /** Java counts a character outside the Basic Multilingual Plane twice. */
    private static String mayBeLonger(String column, int charsMax) {
        return "(octet_length(" + column + ") > " + charsMax + " AND (length(" + column + ") > " + charsMax + " OR "
                + column + " COLLATE \"C\" ~ '[^\\u0001-\\uffff]'))";
    }

    private static String isNoAmount(String column, long centsMin) {
        return column + " NOT BETWEEN " + centsMin + " AND " + Money.AMOUNT_CENTS_MAX + " OR " + column + " % 1 <> 0";
    }

    private void add(String id, long rows, ItemFault fault) {
        count += rows;
        String shown = Objects.requireNonNullElse(id, "(null)");
        if (shown.length() > Item.ID_CHARS_MAX) {
            shown = shown.substring(0, Item.ID_CHARS_MAX) + "...";
        } else if (id != null) {
            ids.add(id);
        }
        if (reported.size() < REPORTED_MAX) {
            reported.add(new InvalidRow(PlainText.line(shown), fault));
        }
    }

    /** Returns the IDs to exclude. Searches exclude null and over-long IDs by themselves. */
    Set<String> ids() {
        return ids;
    }

    public long count() {
        return count;
    }

    /** Returns the first of the invalid rows. */
    public List<InvalidRow> reported() {
        return List.copyOf(reported);
    }
}
