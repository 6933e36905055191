package org.gavel.node.server.catalogue;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.gavel.node.catalogue.store.InvalidRow;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.catalogue.store.StoreExecutor;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.items.CatalogueItem;
import org.gavel.node.server.state.items.ExternalItems;
import org.gavel.node.server.state.items.Obligation;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ImportResult;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.Timers;
import org.gavel.protocol.membership.RingGroup;

/**
 * A catalogue in a database, as the manager uses it (rules.md). The ring's log has the last word on the items that this
 * cluster is using, because the database learns of their fate later.
 *
 * <ol>
 *   <li>The manager reads the item's row and commits the ring's claim, which carries the item.
 *   <li>It claims the item in the database, which allows one claim per item. If the database refuses or the row has
 *       changed, the auction lapses.
 *   <li>It commits {@code elect} only after the database has confirmed the claim. A new manager asks again.
 *   <li>A sale leaves an obligation in the ring's state to write the result. An unsold, lapsed or released item leaves
 *       one to release the claim. A cancelled auction keeps its claim until {@code release}.
 *   <li>Every manager repeats open obligations each second. Once the database confirms one, {@code discharge} removes
 *       it and the item from the ring's state. Until then a sold item is neither listed nor started.
 *   <li>A correction or an erasure of names queues the results that it changes once more ({@link LedgerFollower}).
 * </ol>
 */
public final class ExternalCatalogue implements Catalogue {
    /** The manager checks the database, and retries what it owes it, this often. */
    static final long CHECK_MS = 1_000;

    private enum Timer {
        CHECK
    }

    private final NodeContext context;
    private final StoreExecutor store;
    private final RingGroup<RingState> ring;
    private final DatabaseAccess database;
    private final LedgerFollower ledger;
    private final ObligationWriter writer;
    private final DatabaseClaims claims;
    private final Timers<Timer> timers;
    private final Set<CompletableFuture<?>> unanswered = new LinkedHashSet<>();
    private boolean serving;

    /** Creates the catalogue. The store is null if this node was given no database. */
    public ExternalCatalogue(NodeContext context, RingGroup<RingState> ring, StoreExecutor store) {
        this.store = store;
        this.context = context;
        this.ring = ring;
        database = new DatabaseAccess(context, store);
        ledger = new LedgerFollower(context, ring);
        writer = new ObligationWriter(ring, database, ledger);
        claims = new DatabaseClaims(ring, database);
        timers = new Timers<>(context.host(), timer -> check());
    }

    public DatabaseClaims claims() {
        return claims;
    }

    private ExternalItems state() {
        return ring.state().items().external();
    }

    /** Begins this node's term as the manager. */
    public void start() {
        serving = true;
        database.start();
        onApplied();
    }

    /** Carries out what the ring's log has just made due. It does nothing in a cluster with the built-in catalogue. */
    public void onApplied() {
        if (serving && state().isUsed()) {
            timers.setIfIdle(Timer.CHECK, 0);
            ledger.follow();
            writer.writeNext();
        }
    }

    /** Ends this node's term as the manager. */
    public void stop() {
        serving = false;
        timers.cancelAll();
        database.stop();
        ledger.stop();
        writer.stop();
        claims.stop();
        List.copyOf(unanswered)
                .forEach(future -> future.completeExceptionally(
                        CatalogueException.unavailable("the manager changed before the database answered")));
    }

    private void check() {
        database.check();
        ledger.follow();
        writer.retry();
        timers.set(Timer.CHECK, CHECK_MS);
    }

    @Override
    public CompletableFuture<ItemPage> search(ItemQuery query) {
        Set<String> inUse = inUse();
        return call(store -> store.search(query.text(), inUse, query.after(), query.limit() + 1))
                .thenApply(found -> page(found, query.limit()));
    }

    /** An auction may have taken an item while the database was searching. */
    private ItemPage page(List<Item> found, int limit) {
        List<Item> items = found.subList(0, Math.min(limit, found.size()));
        String next = found.size() > limit && limit > 0 ? items.get(limit - 1).id() : null;
        Set<String> inUse = inUse();
        return new ItemPage(
                items.stream().filter(item -> !inUse.contains(item.id())).toList(), next);
    }

    private Set<String> inUse() {
        return ring.state().items().all().stream()
                .map(CatalogueItem::item)
                .map(Item::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public CompletableFuture<Map<String, String>> sellers(List<String> itemIds) {
        return call(store -> store.owners(itemIds));
    }

    @Override
    public CompletableFuture<String> add(Author author, NewItem item) {
        return change(author, "", changes -> changes.add(item));
    }

    @Override
    public CompletableFuture<Void> edit(Author author, String itemId, ItemEdit edit) {
        return change(author, itemId, changes -> changes.edit(itemId, edit)).thenApply(answer -> null);
    }

    @Override
    public CompletableFuture<Void> remove(Author author, String itemId) {
        return change(author, itemId, changes -> changes.remove(itemId)).thenApply(answer -> null);
    }

    @Override
    public CompletableFuture<ImportResult> importAll(Author author, List<Item> items) {
        return change(author, "", changes -> changes.importAll(items))
                .thenApply(answer -> StoreChanges.importResult(answer, items));
    }

    /** The ID is that of the existing item which changes, or empty. */
    private CompletableFuture<String> change(Author author, String itemId, StoreChanges.Change change) {
        List<CatalogueItem> inUse = ring.state().items().all();
        List<Obligation> releases = claims.openReleases(itemId);
        return call(store -> {
                    DatabaseClaims.release(store, releases);
                    return store.once(
                            author.requestId(), inside -> change.run(new StoreChanges(inside, author, inUse)));
                })
                .thenApply(StoreChanges::accepted);
    }

    private <T> CompletableFuture<T> call(StoreExecutor.Call<T> call) {
        if (!serving) {
            return CompletableFuture.failedFuture(
                    CatalogueException.unavailable("only the manager reads the catalogue's database"));
        }
        CompletableFuture<T> future = new CompletableFuture<>();
        unanswered.add(future);
        future.whenComplete((answer, failure) -> unanswered.remove(future));
        database.call(
                call,
                future::complete,
                reason -> future.completeExceptionally(
                        CatalogueException.unavailable(DatabaseAccess.unavailable(reason))));
        return future;
    }

    /** A node that was given a database which its cluster does not use has a status, too, which says so. */
    @Override
    public Optional<CatalogueStatus> status() {
        String location = store == null ? null : store.location();
        if (!state().isUsed()) {
            return mismatch(context, store, ring.state())
                    .map(ignored -> new CatalogueStatus(location, ignored, 0, List.of(), 0, 0, null));
        }
        ItemStore.Health health = database.health();
        return Optional.of(new CatalogueStatus(
                location,
                problem(),
                Math.max(state().waitingResults(), ledger.awaitsErasure() ? 1 : 0),
                health.firstInvalid().map(InvalidRow::summary).stream().toList(),
                health.invalidRows(),
                database.isReached() && database.problem().isEmpty() ? 0 : database.sinceMs(),
                state().conflict().isEmpty() ? null : state().conflict()));
    }

    /** Returns a warning with a remedy if the node's {@code --catalogue} does not match its cluster. */
    public static Optional<String> mismatch(NodeContext context, StoreExecutor store, RingState cluster) {
        String name = context.self().name();
        if (cluster.items().external().isUsed()) {
            return store != null
                    ? Optional.empty()
                    : Optional.of(
                            "this cluster sells the items of a database, but " + name + " was started without "
                                    + "--catalogue, so no auction can start while it is the manager; restart it with that option");
        }
        return store == null || !cluster.items().hasCatalogue()
                ? Optional.empty()
                : Optional.of("this cluster was founded with the built-in catalogue, so " + name
                        + " ignores --catalogue; start a new cluster to use the database");
    }

    private String problem() {
        if (!serving) {
            return "there is no manager to reach the database";
        }
        if (!database.problem().isEmpty()) {
            return database.problem();
        }
        if (!database.isReached()) {
            return "the manager is still connecting to the database";
        }
        return writer.problem().isEmpty() ? null : writer.problem();
    }
}
