package org.gavel.node.server.catalogue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gavel.node.catalogue.store.ItemStore;
import org.gavel.node.catalogue.store.StoreException;
import org.gavel.node.server.state.items.CatalogueItem;
import org.gavel.node.server.state.items.ItemStatus;
import org.gavel.node.server.state.items.ItemStock;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ImportResult;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.requests.StoredRefusal;

/**
 * One user's change of an external catalogue, within one transaction and outside the node's thread. Each method returns
 * the answer that the database stores for a repeated request: a plus sign and a value, or a minus sign and a refusal.
 */
final class StoreChanges {
    /** An ID is derived from a title in at most this many attempts. */
    private static final int ATTEMPTS_MAX = 1_000;

    private static final String ACCEPTED = "+";
    private static final String REFUSED = "-";

    /** Chooses the change to make. */
    @FunctionalInterface
    interface Change {
        String run(StoreChanges changes) throws StoreException;
    }

    private final ItemStore store;
    private final Author author;
    /** The items in the ring's log, whose claims and results the database may not have yet. */
    private final List<CatalogueItem> inUse;

    StoreChanges(ItemStore store, Author author, List<CatalogueItem> inUse) {
        this.store = store;
        this.author = author;
        this.inUse = inUse;
    }

    /** Returns the value of an answer, or throws its refusal. */
    static String accepted(String answer) {
        if (answer.startsWith(REFUSED)) {
            throw CatalogueException.stored(answer.substring(REFUSED.length()));
        }
        return answer.substring(ACCEPTED.length());
    }

    /** Interprets the value of an answer of {@link #importAll}. */
    static ImportResult importResult(String value, List<Item> items) {
        List<String> added = value.isEmpty() ? List.of() : List.of(value.split(" "));
        Set<String> isAdded = Set.copyOf(added);
        return new ImportResult(
                added,
                items.stream().map(Item::id).filter(id -> !isAdded.contains(id)).toList());
    }

    String add(NewItem item) throws StoreException {
        int attempts = item.id() == null ? ATTEMPTS_MAX : 1;
        for (int attempt = 1; attempt <= attempts; attempt++) {
            Item candidate = item.candidate(attempt);
            ItemStore.Status status = insert(candidate);
            if (status != ItemStore.Status.EXISTS) {
                return answer(status, candidate.id());
            }
        }
        return answer(ItemStore.Status.EXISTS, item.candidate(1).id());
    }

    String importAll(List<Item> items) throws StoreException {
        List<String> added = new ArrayList<>();
        for (Item item : items) {
            ItemStore.Status status = insert(item);
            if (status == ItemStore.Status.DONE) {
                added.add(item.id());
            } else if (status != ItemStore.Status.EXISTS) {
                return answer(status, item.id());
            }
        }
        return ACCEPTED + String.join(" ", added);
    }

    private ItemStore.Status insert(Item item) throws StoreException {
        return use(item.id()).isPresent() ? ItemStore.Status.EXISTS : store.add(item, author.seller());
    }

    String edit(String itemId, ItemEdit edit) throws StoreException {
        if (use(itemId).isPresent()) {
            return answer(use(itemId).get(), itemId);
        }
        ItemStore.Row row = store.find(itemId).orElse(null);
        if (row == null) {
            return answer(ItemStore.Status.MISSING, itemId);
        }
        // The complaints about other people's items would let a rival narrow their reserves down.
        if (requiredOwner() != null && !requiredOwner().equals(row.owner())) {
            return answer(ItemStore.Status.NOT_OWNER, itemId);
        }
        Item edited = edit.applyTo(row.item());
        Optional<String> refusal = edited.fault().map(StoredRefusal::invalidItem);
        return refusal.isPresent() ? REFUSED + refusal.get() : answer(store.edit(edited, requiredOwner()), itemId);
    }

    String remove(String itemId) throws StoreException {
        return answer(use(itemId).isPresent() ? use(itemId).get() : store.remove(itemId, requiredOwner()), itemId);
    }

    private Optional<ItemStore.Status> use(String itemId) {
        return inUse.stream()
                .filter(used -> used.item().id().equals(itemId))
                .findFirst()
                .map(used -> used.status() == ItemStatus.SOLD ? ItemStore.Status.SOLD : ItemStore.Status.CLAIMED);
    }

    private String requiredOwner() {
        return author.owner().isEmpty() ? null : author.owner();
    }

    private static String answer(ItemStore.Status status, String itemId) {
        String item = "item '" + itemId + "'";
        return switch (status) {
            case DONE -> ACCEPTED + itemId;
            case MISSING -> REFUSED + ItemStock.unknownItem(itemId);
            case EXISTS -> REFUSED + "an " + item + " already exists; choose another ID";
            case CLAIMED, RELEASED -> REFUSED + item + " is in an auction and cannot be changed until that ends";
            case SOLD -> REFUSED + item + " was sold and cannot be changed";
            case NOT_OWNER -> REFUSED + item + " is not yours; only its owner or an operator can change it";
            case READ_ONLY -> REFUSED + "the database's items are read-only; change them where they come from";
            case NO_BUY_NOW_COLUMN ->
                REFUSED + item + " has a buy-now price, but the database has no column for it; add one with "
                        + "'ALTER TABLE gavel_items ADD buy_now_cents bigint'";
        };
    }
}
