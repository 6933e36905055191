package org.gavel.node.server.state.items;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.requests.StoredRefusal;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The items of the ring's catalogue, in its order, and who has each. It holds at most {@link ItemCatalogue#ITEMS_MAX}
 * unsold items, and makes room for new ones by forgetting all but the last {@link #SOLD_MAX} sold items.
 *
 * <p>Each change or import is one log entry, and an empty catalogue is never refilled. Positions are never reused, so
 * changes between the pages of {@code list} neither repeat nor hide other items.
 */
public final class ItemStock {
    public static final int SOLD_MAX = 1_000;

    private static final int READ_MAX = ItemCatalogue.ITEMS_MAX + SOLD_MAX + RingView.MEMBERS_MAX;

    /** The place of an item in the catalogue's order, which is never reused, who owns it and who has added it. */
    private record Listing(long position, String owner, String seller) {}

    private static final Listing UNLISTED = new Listing(0, "", "");

    private final Map<String, CatalogueItem> items = new LinkedHashMap<>();
    private final Map<String, Listing> listings = new HashMap<>();
    private long lastPosition;
    private boolean startedEmpty;
    private boolean changed;

    public static String unknownItem(String itemId) {
        return StoredRefusal.unknownItem(itemId) + "; 'list' shows what can be auctioned";
    }

    /** Returns true once the catalogue has been loaded, even if it has no items. */
    boolean isLoaded() {
        return startedEmpty || changed || !items.isEmpty();
    }

    /** Returns true if a user has added, edited or removed an item. */
    boolean isChanged() {
        return changed;
    }

    /**
     * @throws IllegalArgumentException with a sentence naming the item's position and what is wrong with it; then
     *     nothing has changed
     */
    void fill(ItemCommand.Catalogue catalogue) {
        new ItemCatalogue(catalogue.items()).items().forEach(item -> list(item, "", ""));
        startedEmpty = catalogue.isEmpty();
    }

    void addAll(List<Item> added, String owner, String seller) {
        if (!added.isEmpty()) {
            added.forEach(item -> list(item, owner, seller));
            forgetOldestSold();
            changed = true;
        }
    }

    void replace(Item item) {
        items.put(item.id(), CatalogueItem.available(item));
        changed = true;
    }

    void withdraw(String itemId) {
        remove(itemId);
        changed = true;
    }

    void remove(String itemId) {
        items.remove(itemId);
        listings.remove(itemId);
    }

    private void list(Item item, String owner, String seller) {
        items.put(item.id(), CatalogueItem.available(item));
        listings.put(item.id(), new Listing(++lastPosition, owner, seller));
    }

    private void forgetOldestSold() {
        items.values().stream()
                .filter(item -> item.status() == ItemStatus.SOLD)
                .sorted(Comparator.comparingLong(CatalogueItem::auctionNumber).reversed())
                .skip(SOLD_MAX)
                .toList()
                .forEach(item -> remove(item.item().id()));
    }

    int unsoldCount() {
        return (int) items.values().stream()
                .filter(item -> item.status() != ItemStatus.SOLD && item.item().sale() == null)
                .count();
    }

    long positionOf(String itemId) {
        return listings.getOrDefault(itemId, UNLISTED).position();
    }

    String ownerOf(String itemId) {
        return listings.getOrDefault(itemId, UNLISTED).owner();
    }

    String sellerOf(String itemId) {
        return listings.getOrDefault(itemId, UNLISTED).seller();
    }

    List<CatalogueItem> all() {
        return List.copyOf(items.values());
    }

    List<Item> available() {
        return items.values().stream()
                .filter(i -> i.status() == ItemStatus.AVAILABLE)
                .map(CatalogueItem::item)
                .toList();
    }

    Optional<CatalogueItem> item(String itemId) {
        return Optional.ofNullable(items.get(itemId));
    }

    /** A sale of many lots comes into stock by its claim, and leaves with its end. */
    public void claim(CatalogueItem item, String auctionId) {
        items.put(item.item().id(), item.claimedBy(auctionId));
    }

    public void release(CatalogueItem item) {
        putBack(item);
    }

    /**
     * The auction is over: its item is sold or available again, unless it was released and is another's, or nobody's,
     * by now.
     */
    public void settle(String itemId, String auctionId, boolean sold) {
        CatalogueItem item = items.get(itemId);
        if (item == null || !item.isClaimedBy(auctionId)) {
            return;
        }
        if (sold) {
            items.put(itemId, item.sold());
        } else {
            putBack(item);
        }
    }

    private void putBack(CatalogueItem item) {
        if (item.item().sale() == null) {
            items.put(item.item().id(), CatalogueItem.available(item.item()));
        } else {
            items.remove(item.item().id());
        }
    }

    /**
     * Until the catalogue is changed, positions follow from the order and nobody owns an item, so neither is stored.
     */
    JsonArray toJson() {
        return Json.array(items.values(), item -> changed ? withListing(item) : item.toJson());
    }

    private JsonObject withListing(CatalogueItem item) {
        Listing listing = listings.getOrDefault(item.item().id(), UNLISTED);
        JsonObject json = Json.add(item.toJson(), "position", listing.position(), "owner", listing.owner());
        return Json.add(json, "seller", listing.seller().isEmpty() ? null : listing.seller());
    }

    /** Returns what the snapshot needs beside the items, or null if they say it all. */
    JsonObject historyJson() {
        return startedEmpty || changed
                ? Json.object("startedEmpty", startedEmpty, "changed", changed, "lastPosition", lastPosition)
                : null;
    }

    /** Reads the fields {@code items} and {@code stock} of the ring's snapshot. */
    static ItemStock fromSnapshot(JsonFields snapshot) throws MalformedException {
        ItemStock read = new ItemStock();
        for (JsonFields json : snapshot.objects("items", READ_MAX)) {
            CatalogueItem item = CatalogueItem.fromJson(json);
            read.items.put(item.item().id(), item);
            if (item.item().sale() == null) {
                read.lastPosition = json.numberOr("position", read.lastPosition + 1);
                String owner = json.textOr("owner", RingCommand.TEXT_CHARS_MAX, "");
                String seller = json.textOr("seller", RingCommand.TEXT_CHARS_MAX, "");
                read.listings.put(item.item().id(), new Listing(read.lastPosition, owner, seller));
            }
        }
        if (snapshot.has("stock")) {
            JsonFields history = snapshot.object("stock", "the stock");
            read.startedEmpty = history.flagOr("startedEmpty", false);
            read.changed = history.flagOr("changed", false);
            read.lastPosition = history.number("lastPosition");
        }
        return read;
    }

    void replaceWith(ItemStock other) {
        items.clear();
        items.putAll(other.items);
        listings.clear();
        listings.putAll(other.listings);
        lastPosition = other.lastPosition;
        startedEmpty = other.startedEmpty;
        changed = other.changed;
    }
}
