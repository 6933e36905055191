package org.gavel.node.catalogue.postgres;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.protocol.auction.Item;

/** One search for items that are neither sold nor claimed. It needs no index, so it works on views too. */
final class ItemSearch {
    private final String matches;
    private final List<Object> parameters;

    ItemSearch(ItemTable items, String text, Set<String> excluded, String after) {
        // Folding only ASCII letters is several times faster, and is enough to find an ASCII text.
        String collation = text.chars().allMatch(c -> c < 0x80) ? "\"C\"" : "\"default\"";
        String contains = "strpos(lower(concat_ws(chr(1), id, title, description) COLLATE " + collation
                + "), lower(? COLLATE " + collation + ")) > 0";
        matches = " FROM " + items.source() + " WHERE octet_length(id) <= " + Item.ID_CHARS_MAX
                + " AND id > ? AND id <> ALL (?::text[]) AND (? = '' OR " + contains + ")"
                + " AND NOT EXISTS (SELECT FROM gavel_results WHERE item_id = item.id)"
                + " AND NOT EXISTS (SELECT FROM gavel_claims WHERE item_id = item.id AND held)";
        parameters = List.of(after, excluded.toArray(String[]::new), text, text);
    }

    List<ItemRow> page(Transaction sql, int limit) throws SQLException {
        return sql.query(
                "SELECT *" + matches + " ORDER BY id LIMIT ?",
                ItemRow::read,
                Stream.concat(parameters.stream(), Stream.of(limit)).toArray());
    }

    long count(Transaction sql) throws SQLException {
        return sql.query("SELECT count(*)" + matches, row -> row.getLong(1), parameters.toArray())
                .get(0);
    }
}
