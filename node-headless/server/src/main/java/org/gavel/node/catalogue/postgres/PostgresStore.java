package org.gavel.node.catalogue.postgres;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemSale;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.catalogue.store.ResultRevision;
import org.gavel.node.catalogue.store.StoreException;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.gavel.protocol.auction.Item;

/**
 * The items in a PostgreSQL database. It connects on demand. Each change is one transaction under an advisory lock on
 * the item's ID, because the rows of a view cannot always be locked.
 */
public final class PostgresStore implements ItemStore, AutoCloseable {
    private static final String DETAILS = "title, description, start_price_cents, increment_cents, reserve_cents";
    /** One row of parameters, from which a statement selects the columns that the table has. */
    private static final String GIVEN = "(VALUES (?, ?, ?, ?, ?::bigint, ?::bigint, ?, nullif(?, ''))) item (" + DETAILS
            + ", " + ItemTable.BUY_NOW + ", id, owner)";

    private final Transactions transactions;
    private final RowScanner scanner;
    /** Is the shape of the items if all calls share one transaction, and null otherwise. */
    private final ItemTable knownShape;

    public PostgresStore(PostgresConnector database) {
        transactions = new ConnectionPool(database);
        scanner = new RowScanner(transactions);
        knownShape = null;
    }

    private PostgresStore(Transaction shared, RowScanner scanner) throws SQLException {
        transactions = shared;
        this.scanner = scanner;
        knownShape = ItemTable.read(shared);
    }

    /** Creates the tables that are missing. */
    public List<Schema.Step> init() throws StoreException {
        return transactions.transact(Schema::create);
    }

    /** Fails, with the remedy, if the database could not record a sale. */
    public void requireWritable() throws StoreException {
        transactions.transact(sql -> {
            Requirements.checkDatabase(sql);
            Requirements.checkPrivileges(sql);
            Standbys.require(sql);
            return Status.DONE;
        });
    }

    /** Scans the items for invalid rows. */
    public SkippedRows skippedRows() throws StoreException {
        return transactions.transact(scanner::scan);
    }

    /** Returns the claims of all clusters, oldest first. */
    public List<Claims.Held> claims() throws StoreException {
        return transactions.transact(Claims::allHeld);
    }

    @Override
    public Health check() throws StoreException {
        return transactions.transact(sql -> {
            ItemTable items = ItemTable.read(sql);
            sql.query(
                    "SELECT FROM " + items.source() + ", gavel_results, gavel_claims, gavel_requests LIMIT 0",
                    row -> true);
            Standbys.require(sql);
            scanner.startIfDue();
            SkippedRows skipped = scanner.latest();
            return new Health(skipped.count(), skipped.reported().stream().findFirst());
        });
    }

    @Override
    public List<Item> search(String text, Set<String> excluded, String after, int limit) throws StoreException {
        // PostgreSQL rejects NUL, and no valid item contains a control character other than a line break.
        if ((text + after).chars().anyMatch(c -> c != '\n' && Character.isISOControl(c))) {
            return List.of();
        }
        return transactions.transact(sql -> {
            ItemTable items = ItemTable.read(sql);
            Set<String> leftOut = new HashSet<>(excluded);
            leftOut.addAll(scanner.latest().ids());
            while (true) {
                List<ItemRow> rows = new ItemSearch(items, text, leftOut, after).page(sql, limit);
                Set<String> invalid = invalidIds(rows);
                if (invalid.isEmpty()) {
                    return rows.stream().map(ItemRow::item).toList();
                }
                // A short page would look like the last one, so the search is repeated without these rows.
                leftOut.addAll(invalid);
                leftOut.addAll(scanner.scan(sql).ids());
            }
        });
    }

    private static Set<String> invalidIds(List<ItemRow> rows) {
        Set<String> seen = new HashSet<>();
        Set<String> invalid = new HashSet<>();
        for (ItemRow row : rows) {
            if (!seen.add(row.item().id()) || row.fault().isPresent()) {
                invalid.add(row.item().id());
            }
        }
        return invalid;
    }

    /** Counts the items that can be auctioned. */
    public long countAvailable(SkippedRows skipped) throws StoreException {
        return transactions.transact(sql -> new ItemSearch(ItemTable.read(sql), "", skipped.ids(), "").count(sql));
    }

    /** A row that no {@link Item} can represent, because of a duplicate ID or a fraction of a cent, is not found. */
    @Override
    public Optional<Row> find(String itemId) throws StoreException {
        return transactions.transact(sql -> {
            List<ItemRow> rows = rows(sql, ItemTable.read(sql), itemId);
            if (rows.size() != 1 || !rows.get(0).unreadable().isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(new Row(
                    rows.get(0).item(),
                    rows.get(0).owner(),
                    Claims.holder(sql, itemId).orElse(null),
                    Claims.seller(sql, itemId).map(ItemClaim::auctionId).orElse(null)));
        });
    }

    @Override
    public Map<String, String> owners(List<String> itemIds) throws StoreException {
        return transactions.transact(sql -> sql
                .query(
                        "SELECT id, owner FROM " + ItemTable.read(sql).source()
                                + " WHERE id = ANY (?::text[]) AND owner <> ''",
                        row -> Map.entry(row.getString(1), row.getString(2)),
                        (Object) itemIds.toArray(String[]::new))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, duplicate) -> first)));
    }

    /** Returns at most two rows, which is enough to notice a duplicate. */
    private static List<ItemRow> rows(Transaction sql, ItemTable items, String itemId) throws SQLException {
        return itemId.indexOf('\0') >= 0
                ? List.of()
                : sql.query("SELECT * FROM " + items.source() + " WHERE id = ? LIMIT 2", ItemRow::read, itemId);
    }

    @Override
    public String once(String requestId, StoreExecutor.Call<String> work) throws StoreException {
        return durably(sql -> {
            sql.lockAll();
            // A repeat writes its answer again, so that it waits for the standbys as the first attempt did.
            List<String> earlier = sql.query(
                    "DELETE FROM gavel_requests WHERE request_id = ? RETURNING answer",
                    row -> row.getString(1),
                    requestId);
            String answer = earlier.isEmpty() ? work.run(new PostgresStore(sql, scanner)) : earlier.get(0);
            sql.update("DELETE FROM gavel_requests WHERE answered_at < now() - interval '2 days'");
            sql.update("INSERT INTO gavel_requests (request_id, answer) VALUES (?, ?)", requestId, answer);
            return answer;
        });
    }

    /** This is one statement without a lock, because an import adds a thousand items in one transaction. */
    @Override
    public Status add(Item item, String owner) throws StoreException {
        return write((sql, items) -> {
            if (lacksColumn(items, item)) {
                sql.rollBack(); // An import adds all of its items or none.
                return Status.NO_BUY_NOW_COLUMN;
            }
            String stored = "id, " + written(items) + (items.hasOwner() ? ", owner" : "");
            int added = sql.update(
                    "INSERT INTO gavel_items (" + stored + ") SELECT " + stored + " FROM " + GIVEN
                            + " WHERE NOT EXISTS (SELECT FROM gavel_items WHERE id = item.id)"
                            + " AND NOT EXISTS (SELECT FROM gavel_results WHERE item_id = item.id)"
                            + " ON CONFLICT DO NOTHING",
                    values(item, owner));
            return added > 0 ? Status.DONE : Status.EXISTS;
        });
    }

    @Override
    public Status edit(Item item, String requiredOwner) throws StoreException {
        return change(item.id(), requiredOwner, (sql, items) -> {
            if (lacksColumn(items, item)) {
                return Status.NO_BUY_NOW_COLUMN;
            }
            sql.update(
                    "UPDATE gavel_items SET (" + written(items) + ") = (SELECT " + written(items) + " FROM " + GIVEN
                            + ") WHERE id = ?",
                    Stream.concat(Arrays.stream(values(item, "")), Stream.of(item.id()))
                            .toArray());
            return Status.DONE;
        });
    }

    @Override
    public Status remove(String itemId, String requiredOwner) throws StoreException {
        return change(itemId, requiredOwner, (sql, items) -> {
            sql.update("DELETE FROM gavel_items WHERE id = ?", itemId);
            return Status.DONE;
        });
    }

    private static boolean lacksColumn(ItemTable items, Item item) {
        return item.buyNowCents() != null && !items.hasBuyNow();
    }

    /** Returns the columns that an edit may change. */
    private static String written(ItemTable items) {
        return items.hasBuyNow() ? DETAILS + ", " + ItemTable.BUY_NOW : DETAILS;
    }

    /** Returns the parameters of {@link #GIVEN}. */
    private static Object[] values(Item item, String owner) {
        return new Object[] {
            item.title(),
            item.description(),
            item.startPriceCents(),
            item.incrementCents(),
            item.reserveCents(),
            item.buyNowCents(),
            item.id(),
            owner
        };
    }

    private Status change(String itemId, String requiredOwner, Write change) throws StoreException {
        return write((sql, items) -> {
            sql.lock(itemId);
            List<ItemRow> rows = rows(sql, items, itemId);
            if (rows.isEmpty()) {
                return Status.MISSING;
            }
            Optional<Status> taken = taken(sql, itemId);
            if (taken.isPresent()) {
                return taken.get();
            }
            if (requiredOwner != null && !rows.stream().map(ItemRow::owner).allMatch(requiredOwner::equals)) {
                return Status.NOT_OWNER;
            }
            Status status = change.run(sql, items);
            if (scanner.latest().ids().contains(itemId)) {
                scanner.scan(sql); // A repaired row is listed at once.
            }
            return status;
        });
    }

    private static Optional<Status> taken(Transaction sql, String itemId) throws SQLException {
        return Claims.seller(sql, itemId).isPresent()
                ? Optional.of(Status.SOLD)
                : Claims.holder(sql, itemId).map(claim -> Status.CLAIMED);
    }

    /** A change to one row of the items. */
    private interface Write {
        Status run(Transaction sql, ItemTable items) throws SQLException;
    }

    private Status write(Write write) throws StoreException {
        return transactions.transact(sql -> {
            ItemTable items = knownShape != null ? knownShape : ItemTable.read(sql);
            if (!items.isWritable()) {
                return Status.READ_ONLY;
            }
            try {
                return write.run(sql, items);
            } catch (SQLException e) {
                // A missing privilege, or a type or constraint of another program's table, is no outage.
                if (!String.valueOf(e.getSQLState()).matches("42501|2[23]...")) {
                    throw e;
                }
                sql.rollBack();
                return Status.READ_ONLY;
            }
        });
    }

    /** Runs a transaction that writes, unless its commit would wait for a standby that is missing. */
    private <T> T durably(Transactions.Work<T> work) throws StoreException {
        return transactions.transact(sql -> {
            Standbys.require(sql);
            return work.run(sql);
        });
    }

    @Override
    public Status claim(ItemClaim claim) throws StoreException {
        return durably(sql -> {
            sql.lock(claim.itemId());
            if (Claims.isReleased(sql, claim)) {
                return Status.RELEASED;
            }
            if (Claims.holder(sql, claim.itemId()).equals(Optional.of(claim))) {
                Claims.holdAgain(sql, claim);
                return Status.DONE;
            }
            Optional<Status> taken = taken(sql, claim.itemId());
            if (taken.isPresent()) {
                return taken.get();
            }
            if (rows(sql, ItemTable.read(sql), claim.itemId()).isEmpty()) {
                return Status.MISSING;
            }
            Claims.hold(sql, claim);
            return Status.DONE;
        });
    }

    @Override
    public void release(ItemClaim claim) throws StoreException {
        durably(sql -> {
            sql.lock(claim.itemId());
            Claims.release(sql, claim);
            return Status.DONE;
        });
    }

    @Override
    public Status record(ItemSale sale) throws StoreException {
        ItemClaim claim = sale.claim();
        return durably(sql -> {
            sql.lock(claim.itemId());
            Claims.release(sql, claim);
            if (Claims.latestRevision(sql, claim).isPresent()) {
                return Status.DONE;
            }
            Optional<ItemClaim> seller = Claims.seller(sql, claim.itemId());
            if (seller.isEmpty()) {
                Claims.insertResult(sql, sale);
            }
            return seller.orElse(claim).equals(claim) ? Status.DONE : Status.SOLD;
        });
    }

    @Override
    public Status revise(ResultRevision revision) throws StoreException {
        ItemClaim claim = revision.claim();
        return durably(sql -> {
            Requirements.checkPrivileges(sql);
            sql.lock(claim.itemId());
            Claims.release(sql, claim);
            if (Claims.latestRevision(sql, claim).orElse(0L) > revision.number()) {
                return Status.DONE;
            }
            Claims.markRevision(sql, claim, revision.number());
            return replaceResult(sql, revision);
        });
    }

    private static Status replaceResult(Transaction sql, ResultRevision revision) throws SQLException {
        String itemId = revision.claim().itemId();
        Optional<ItemClaim> seller = Claims.seller(sql, itemId);
        boolean isOwn = seller.equals(Optional.of(revision.claim()));
        if (isOwn && revision.sale() == null) {
            Claims.deleteResult(sql, itemId);
        } else if (isOwn) {
            Claims.updateResult(sql, revision.sale());
        } else if (revision.sale() != null && revision.mayInsert()) {
            if (seller.isPresent()) {
                return Status.SOLD;
            }
            Claims.insertResult(sql, revision.sale());
        }
        return Status.DONE;
    }

    /** Closes the connections that are not in use. A later call opens a new one. */
    @Override
    public void close() {
        transactions.closeIdle();
    }
}
