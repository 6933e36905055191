package org.gavel.node.catalogue.postgres;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemSale;

/** Reads and writes the claims and the results. A caller that writes must hold the item's lock. */
public final class Claims {
    private static final String KEY = "item_id, cluster_id, auction_id, request_id";

    /** A claim that is held, and since when. */
    public record Held(ItemClaim claim, long sinceMs) {}

    private Claims() {}

    static List<Held> allHeld(Transaction sql) throws SQLException {
        return sql.query(
                "SELECT " + KEY + ", claimed_at FROM gavel_claims WHERE held ORDER BY claimed_at, item_id",
                row -> new Held(read(row), row.getTimestamp("claimed_at").getTime()));
    }

    static Optional<ItemClaim> holder(Transaction sql, String itemId) throws SQLException {
        return sql
                .query("SELECT " + KEY + " FROM gavel_claims WHERE item_id = ? AND held", Claims::read, itemId)
                .stream()
                .findFirst();
    }

    /** Returns the claim under which the item was sold. */
    static Optional<ItemClaim> seller(Transaction sql, String itemId) throws SQLException {
        return sql.query("SELECT " + KEY + " FROM gavel_results WHERE item_id = ?", Claims::read, itemId).stream()
                .findFirst();
    }

    static boolean isReleased(Transaction sql, ItemClaim claim) throws SQLException {
        return sql.query(
                        "SELECT held FROM gavel_claims WHERE (" + KEY + ") = (?, ?, ?, ?)",
                        row -> row.getBoolean(1),
                        key(claim))
                .contains(false);
    }

    static void hold(Transaction sql, ItemClaim claim) throws SQLException {
        sql.update("INSERT INTO gavel_claims (" + KEY + ", held) VALUES (?, ?, ?, ?, true)", key(claim));
    }

    /** Writes a held claim again. The server waits for its standbys only if a transaction has written something. */
    static void holdAgain(Transaction sql, ItemClaim claim) throws SQLException {
        sql.update("UPDATE gavel_claims SET held = true WHERE (" + KEY + ") = (?, ?, ?, ?)", key(claim));
    }

    static void release(Transaction sql, ItemClaim claim) throws SQLException {
        sql.update(
                "INSERT INTO gavel_claims (" + KEY + ", held) VALUES (?, ?, ?, ?, false) ON CONFLICT (" + KEY
                        + ") DO UPDATE SET held = false",
                key(claim));
    }

    static void insertResult(Transaction sql, ItemSale sale) throws SQLException {
        ItemClaim claim = sale.claim();
        sql.update(
                "INSERT INTO gavel_results (" + KEY + ", winner_id, winner_name, price_cents)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?)",
                claim.itemId(),
                claim.clusterId(),
                claim.auctionId(),
                claim.requestId(),
                sale.winnerId(),
                sale.winnerName(),
                sale.priceCents());
    }

    static void updateResult(Transaction sql, ItemSale sale) throws SQLException {
        sql.update(
                "UPDATE gavel_results SET (winner_id, winner_name, price_cents) = (?, ?, ?) WHERE item_id = ?",
                sale.winnerId(),
                sale.winnerName(),
                sale.priceCents(),
                sale.claim().itemId());
    }

    static void deleteResult(Transaction sql, String itemId) throws SQLException {
        sql.update("DELETE FROM gavel_results WHERE item_id = ?", itemId);
    }

    /**
     * Remembers that a claim's result has had this revision. The mark is a released claim whose request ID ends with a
     * slash and the number, so it outlasts a deleted result and needs no column that older tables lack.
     */
    static void markRevision(Transaction sql, ItemClaim claim, long number) throws SQLException {
        release(
                sql,
                new ItemClaim(claim.itemId(), claim.clusterId(), claim.auctionId(), claim.requestId() + "/" + number));
    }

    /** Returns the number of the latest revision of a claim's result. */
    static Optional<Long> latestRevision(Transaction sql, ItemClaim claim) throws SQLException {
        return sql
                .query(
                        "SELECT split_part(request_id, '/', 2) FROM gavel_claims WHERE request_id ~ '/[0-9]{1,18}$'"
                                + " AND (item_id, cluster_id, auction_id, split_part(request_id, '/', 1)) = (?, ?, ?, ?)",
                        row -> Long.parseLong(row.getString(1)),
                        key(claim))
                .stream()
                .max(Long::compare);
    }

    private static Object[] key(ItemClaim claim) {
        return new Object[] {claim.itemId(), claim.clusterId(), claim.auctionId(), claim.requestId()};
    }

    private static ItemClaim read(ResultSet row) throws SQLException {
        return new ItemClaim(row.getString(1), row.getString(2), row.getString(3), row.getString(4));
    }
}
