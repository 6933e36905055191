package org.gavel.node.catalogue.postgres;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemSale;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.catalogue.store.StoreException;
import org.gavel.protocol.auction.Item;

/**
 * The items in a PostgreSQL database. It connects on demand. Each change is one transaction under an advisory lock on
 * the item's ID, because the rows of a view cannot always be locked.
 */
public final class PostgresStore implements ItemStore, AutoCloseable {
    /** A scan for invalid rows is repeated after this time at the earliest. */
    private static final long SCAN_PAUSE_NS_MIN = TimeUnit.SECONDS.toNanos(2);
    /** The pause is this many times as long as the scan, so that scans of a large table stay a small load. */
    private static final int SCAN_PAUSE_FACTOR = 20;

    private record Scan(SkippedRows skipped, long dueNs) {}

    private final Connections connections;
    /** Is null until the first scan, and after a skipped row has been changed. */
    private volatile Scan latestScan;

    public PostgresStore(Database database) {
        connections = new Connections(database);
    }

    /** Creates the tables that are missing. */
    public List<Schema.Step> init() throws StoreException {
        return connections.transact(Schema::create);
    }

    /** Scans the items for invalid rows. */
    public SkippedRows skippedRows() throws StoreException {
        return connections.transact(sql -> scan(sql, ItemTable.read(sql)).skipped());
    }

    /** Returns the claims of all clusters, oldest first. */
    public List<Claims.Held> claims() throws StoreException {
        return connections.transact(Claims::allHeld);
    }

    @Override
    public Health check() throws StoreException {
        return connections.transact(sql -> {
            ItemTable items = ItemTable.read(sql);
            sql.query("SELECT FROM " + items.source() + ", gavel_results, gavel_claims LIMIT 0", row -> true);
            Scan scan = latestScan;
            SkippedRows skipped = (scan == null || System.nanoTime() - scan.dueNs() >= 0 ? scan(sql, items) : scan)
                    .skipped();
            return new Health(
                    skipped.count(),
                    skipped.reported().stream()
                            .findFirst()
                            .map(row -> row.id() + ": " + row.reason())
                            .orElse(""));
        });
    }

    private Scan scan(Transaction sql, ItemTable items) throws SQLException {
        long startNs = System.nanoTime();
        SkippedRows skipped = SkippedRows.scan(sql, items);
        long endNs = System.nanoTime();
        Scan scan = new Scan(skipped, endNs + Math.max(SCAN_PAUSE_NS_MIN, SCAN_PAUSE_FACTOR * (endNs - startNs)));
        latestScan = scan;
        return scan;
    }

    @Override
    public Page search(String text, Set<String> excluded, int offset, int limit) throws StoreException {
        // PostgreSQL rejects NUL, and no valid item contains a control character other than a line break.
        if (text.chars().anyMatch(c -> c != '\n' && Character.isISOControl(c))) {
            return new Page(List.of(), 0);
        }
        return connections.transact(sql -> {
            ItemTable items = ItemTable.read(sql);
            Scan known = latestScan;
            ItemSearch search = search(items, text, excluded, known == null ? scan(sql, items) : known);
            List<ItemRow> rows = search.page(sql, offset, limit);
            if (valid(rows).size() < rows.size()) {
                search = search(items, text, excluded, scan(sql, items));
                rows = search.page(sql, offset, limit);
            }
            boolean lastPage = rows.size() < limit && (offset == 0 || !rows.isEmpty());
            return new Page(valid(rows), lastPage ? offset + rows.size() : search.count(sql));
        });
    }

    private static ItemSearch search(ItemTable items, String text, Set<String> excluded, Scan scan) {
        Set<String> all = new HashSet<>(excluded);
        all.addAll(scan.skipped().ids());
        return new ItemSearch(items, text, all);
    }

    private static List<Row> valid(List<ItemRow> rows) {
        Set<String> ids = new HashSet<>();
        return rows.stream()
                .filter(row -> row.complaint().isEmpty() && ids.add(row.item().id()))
                .map(row -> new Row(row.item(), row.owner(), null, null))
                .toList();
    }

    /** A row that no {@link Item} can represent, because of a duplicate ID or a fraction of a cent, is not found. */
    @Override
    public Optional<Row> find(String itemId) throws StoreException {
        return connections.transact(sql -> {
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

    /** Returns at most two rows, which is enough to notice a duplicate. */
    private static List<ItemRow> rows(Transaction sql, ItemTable items, String itemId) throws SQLException {
        return itemId.indexOf('\0') >= 0
                ? List.of()
                : sql.query("SELECT * FROM " + items.source() + " WHERE id = ? LIMIT 2", ItemRow::read, itemId);
    }

    @Override
    public Status add(Item item, String owner) throws StoreException {
        return write(item.id(), (sql, items) -> {
            if (!rows(sql, items, item.id()).isEmpty()
                    || Claims.seller(sql, item.id()).isPresent()) {
                return Status.EXISTS;
            }
            int added = sql.update(
                    "INSERT INTO gavel_items (title, description, start_price_cents, increment_cents, reserve_cents, id)"
                            + " VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                    values(item));
            if (added > 0 && items.hasOwner() && !owner.isEmpty()) {
                sql.update("UPDATE gavel_items SET owner = ? WHERE id = ?", owner, item.id());
            }
            return added > 0 ? Status.DONE : Status.EXISTS;
        });
    }

    @Override
    public Status edit(Item item, String requiredOwner) throws StoreException {
        return change(
                item.id(),
                requiredOwner,
                "UPDATE gavel_items SET title = ?, description = ?, start_price_cents = ?, increment_cents = ?,"
                        + " reserve_cents = ? WHERE id = ?",
                values(item));
    }

    @Override
    public Status remove(String itemId, String requiredOwner) throws StoreException {
        return change(itemId, requiredOwner, "DELETE FROM gavel_items WHERE id = ?", itemId);
    }

    private static Object[] values(Item item) {
        return new Object[] {
            item.title(), item.description(), item.startPriceCents(), item.incrementCents(), item.reserveCents(), item.id()
        };
    }

    private Status change(String itemId, String requiredOwner, String statement, Object... parameters)
            throws StoreException {
        return write(itemId, (sql, items) -> {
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
            sql.update(statement, parameters);
            return Status.DONE;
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

    private Status write(String itemId, Write write) throws StoreException {
        Status status = connections.transact(sql -> {
            ItemTable items = ItemTable.read(sql);
            if (!items.isWritable()) {
                return Status.READ_ONLY;
            }
            sql.lock(itemId);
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
        Scan scan = latestScan;
        if (scan != null && scan.skipped().ids().contains(itemId)) {
            latestScan = null;
        }
        return status;
    }

    @Override
    public Status claim(ItemClaim claim) throws StoreException {
        return connections.transact(sql -> {
            sql.lock(claim.itemId());
            if (Claims.isReleased(sql, claim)) {
                return Status.RELEASED;
            }
            if (Claims.holder(sql, claim.itemId()).equals(Optional.of(claim))) {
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
        connections.transact(sql -> {
            sql.lock(claim.itemId());
            Claims.release(sql, claim);
            return Status.DONE;
        });
    }

    @Override
    public Status record(ItemSale sale) throws StoreException {
        ItemClaim claim = sale.claim();
        return connections.transact(sql -> {
            sql.lock(claim.itemId());
            Optional<ItemClaim> seller = Claims.seller(sql, claim.itemId());
            if (seller.isEmpty()) {
                Claims.insertResult(sql, sale);
            }
            Claims.release(sql, claim);
            return seller.orElse(claim).equals(claim) ? Status.DONE : Status.SOLD;
        });
    }

    /** Closes the connections that are not in use. A later call opens a new one. */
    @Override
    public void close() {
        connections.closeIdle();
    }
}
