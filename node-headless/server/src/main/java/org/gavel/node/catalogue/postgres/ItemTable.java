package org.gavel.node.catalogue.postgres;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The shape of {@code gavel_items}, which may be somebody else's table or view, with other column types. */
final class ItemTable {
    /** A table may lack this column and still be written, as long as no item has a buy-now price. */
    static final String BUY_NOW = "buy_now_cents";

    private static final Set<String> INTEGERS = Set.of("smallint", "integer", "bigint");
    private static final Set<String> TEXTS = Set.of("text", "character varying");
    private static final List<String> AMOUNTS = List.of("start_price_cents", "increment_cents", "reserve_cents");

    private final Map<String, String> types = new HashMap<>();
    private boolean table;

    private ItemTable() {}

    /** Reads the shape. This is cheap, so each transaction does it and sees a replaced view at once. */
    static ItemTable read(Transaction sql) throws SQLException {
        ItemTable items = new ItemTable();
        sql.stream(
                """
                SELECT attname, atttypid::regtype::text, relkind IN ('r', 'p')
                FROM pg_attribute JOIN pg_class ON pg_class.oid = attrelid
                WHERE attrelid = 'gavel_items'::regclass AND attnum > 0 AND NOT attisdropped""",
                row -> {
                    items.types.put(row.getString(1), row.getString(2));
                    items.table = row.getBoolean(3);
                });
        return items;
    }

    /** Returns whether Gavel may write items. It never writes through a view into another program's tables. */
    boolean isWritable() {
        return table
                && types.keySet().containsAll(AMOUNTS)
                && types.containsKey("description")
                && TEXTS.contains(types.getOrDefault("id", ""));
    }

    boolean hasOwner() {
        return types.containsKey("owner");
    }

    boolean hasBuyNow() {
        return types.containsKey(BUY_NOW);
    }

    /** Returns a subquery named {@code item} with every column, as text or as a number. No value makes it fail. */
    String source() {
        return "(SELECT " + text("id") + " COLLATE \"C\" AS id, " + text("title") + " AS title, " + text("description")
                + " AS description, " + text("owner") + " AS owner, "
                + String.join(", ", AMOUNTS.stream().map(this::amount).toList()) + ", " + amount(BUY_NOW)
                + " FROM gavel_items) item";
    }

    private String text(String column) {
        return isLeftOut(column) ? "NULL::text" : column + "::text";
    }

    private String amount(String column) {
        if (isLeftOut(column)) {
            return "NULL::bigint AS " + column;
        }
        String type = types.getOrDefault(column, "");
        if (INTEGERS.contains(type) || type.equals("numeric")) {
            return column;
        }
        return "CASE WHEN " + column + "::text ~ '^-?[0-9]{1,30}([.][0-9]{0,30})?$' THEN " + column
                + "::text::numeric WHEN " + column + " IS NOT NULL THEN 'NaN' END AS " + column;
    }

    /** A required column is named even if it is missing, so that the database reports it. */
    private boolean isLeftOut(String column) {
        return !types.containsKey(column) && !Schema.ITEM_COLUMNS.contains(column);
    }
}
