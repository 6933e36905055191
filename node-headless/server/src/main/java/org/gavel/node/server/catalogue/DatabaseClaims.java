package org.gavel.node.server.catalogue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.gavel.node.catalogue.store.ColumnNames;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.catalogue.store.StoreException;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.items.Obligation;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.ItemFault;
import org.gavel.protocol.client.requests.StoredRefusal;
import org.gavel.protocol.membership.RingGroup;

/**
 * Takes an item from the database for an auction: finds its row before the ring's claim, and claims it in the database
 * afterwards. The auction's nodes may elect only once the database has confirmed that claim.
 */
public final class DatabaseClaims {
    /** A database's reason is cut to this length, so that the sentence around it fits into the ring's log. */
    private static final int REASON_CHARS_MAX = 250;

    /** Either an item that can be auctioned, or why it cannot. */
    public record Found(Item item, String refusal) {}

    /** The state of one auction's claim in the database. */
    private static final class Attempt {
        private boolean inFlight;
        private boolean confirmed;
        private String failure = "no answer";
    }

    private final RingGroup<RingState> ring;
    private final DatabaseAccess database;
    /** By auction ID, until the auction runs or is over. */
    private final Map<String, Attempt> attempts = new HashMap<>();

    DatabaseClaims(RingGroup<RingState> ring, DatabaseAccess database) {
        this.ring = ring;
        this.database = database;
    }

    /** Looks up an item that is not in the ring's log. The callback runs later, unless the manager's term ends. */
    public void find(String itemId, Consumer<Found> callback) {
        List<Obligation> releases = openReleases(itemId);
        database.call(
                store -> {
                    release(store, releases);
                    Optional<ItemStore.Row> row = store.find(itemId);
                    String refusal = refusal(itemId, row.orElse(null));
                    return new Found(refusal == null ? row.orElseThrow().item() : null, refusal);
                },
                callback,
                reason -> callback.accept(new Found(null, DatabaseAccess.unavailable(shortened(reason)))));
    }

    /** Returns the releases of this item that the database may not have seen yet. */
    List<Obligation> openReleases(String itemId) {
        return ring.state().items().external().obligations().stream()
                .filter(o -> o.kind() == Obligation.Kind.RELEASE
                        && o.claim().itemId().equals(itemId))
                .toList();
    }

    /** An item that has just gone unsold can be used again at once, so its earlier claim has to go first. */
    static void release(ItemStore store, List<Obligation> releases) throws StoreException {
        for (Obligation release : releases) {
            store.release(release.claim());
        }
    }

    private static String refusal(String itemId, ItemStore.Row row) {
        String item = "item '" + itemId + "'";
        if (row == null) {
            return StoredRefusal.unknownItem(itemId)
                    + ", or its row is invalid; 'list' shows what can be auctioned, and "
                    + "'gavel-node catalogue check' lists the invalid rows";
        }
        if (row.soldIn() != null) {
            return item + " was sold in " + shortened(row.soldIn()) + "; 'list' shows what is left";
        }
        if (row.claim() != null) {
            return item + " is claimed by auction " + row.claim().auctionId() + " of cluster instance "
                    + row.claim().clusterId() + "; if that cluster is gone permanently, see 'catalogue --help'";
        }
        return row.item()
                .fault()
                .map(ItemFault::withoutReserve)
                .map(fault -> "the database's row for " + item + " is not valid: " + ColumnNames.in(fault))
                .orElse(null);
    }

    /** Returns true if the database has confirmed the auction's claim, or if its item is not from a database. */
    public boolean isConfirmed(DirectoryEntry auction) {
        Attempt attempt = attempts.get(auction.auctionId());
        return ring.state().items().external().obligation(auction.auctionId()).isEmpty()
                || attempt != null && attempt.confirmed;
    }

    /**
     * Claims the auction's item unless that is done or in flight. If the database refuses, the auction lapses. If it
     * does not answer, the caller has to try again.
     */
    public void claim(DirectoryEntry auction, Runnable onConfirmed) {
        if (isConfirmed(auction)) {
            return;
        }
        Attempt attempt = attempts.computeIfAbsent(auction.auctionId(), id -> new Attempt());
        if (attempt.inFlight) {
            return;
        }
        attempt.inFlight = true;
        ItemClaim claim = ring.state()
                .items()
                .external()
                .obligation(auction.auctionId())
                .orElseThrow()
                .claim();
        Item item = ring.state().items().item(claim.itemId()).orElseThrow().item();
        List<Obligation> releases = openReleases(claim.itemId());
        database.call(
                store -> {
                    release(store, releases);
                    return take(store, claim, item);
                },
                refusal -> {
                    attempt.inFlight = false;
                    attempt.confirmed = refusal.isEmpty();
                    if (attempt.confirmed) {
                        onConfirmed.run();
                    } else {
                        ring.group().propose(new DirectoryCommand.Lapse(claim.auctionId(), refusal).toBytes(), 0);
                    }
                },
                reason -> {
                    attempt.inFlight = false;
                    attempt.failure = shortened(reason);
                });
    }

    /** Returns why the item cannot be had as it was found, or an empty string if it is claimed. */
    private static String take(ItemStore store, ItemClaim claim, Item item) throws StoreException {
        return switch (store.claim(claim)) {
            case DONE ->
                store.find(item.id()).filter(row -> row.item().equals(item)).isPresent()
                        ? ""
                        : "its item was changed in the meantime";
            case MISSING -> "its item was removed in the meantime";
            case SOLD -> "its item was sold in the meantime";
            case RELEASED -> "its claim in the database was released";
            default -> "another cluster has claimed its item";
        };
    }

    /** Returns why the auction's claim is not confirmed, or nothing if it is. */
    public Optional<String> delay(DirectoryEntry auction) {
        return isConfirmed(auction)
                ? Optional.empty()
                : Optional.of("the catalogue's database did not confirm the claim on its item ("
                        + attempts.getOrDefault(auction.auctionId(), new Attempt()).failure + ")");
    }

    /** Forgets an auction that runs or is over. */
    public void forget(String auctionId) {
        attempts.remove(auctionId);
    }

    void stop() {
        attempts.clear();
    }

    private static String shortened(String text) {
        return text.length() <= REASON_CHARS_MAX ? text : text.substring(0, REASON_CHARS_MAX) + "...";
    }
}
