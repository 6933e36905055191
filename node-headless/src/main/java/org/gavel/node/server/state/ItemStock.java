package org.gavel.node.server.state;

import com.google.gson.JsonArray;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.node.catalogue.ItemCatalogue;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.wire.Json;

/** The items of the ring's catalogue, in its order, and who has each. At most {@link ItemCatalogue#ITEMS_MAX}. */
final class ItemStock {
    private final Map<String, CatalogueItem> items = new LinkedHashMap<>();

    boolean isEmpty() {
        return items.isEmpty();
    }

    /** @throws IllegalArgumentException with a sentence naming the item's position and what is wrong with it; then nothing has changed */
    void fill(List<Item> all) {
        new ItemCatalogue(all).items().forEach(item -> items.put(item.id(), CatalogueItem.available(item)));
    }

    List<CatalogueItem> all() {
        return List.copyOf(items.values());
    }

    List<Item> available() {
        return items.values().stream().filter(i -> i.status() == ItemStatus.AVAILABLE).map(CatalogueItem::item).toList();
    }

    Optional<CatalogueItem> item(String itemId) {
        return Optional.ofNullable(items.get(itemId));
    }

    /** A sale of many lots comes into stock by its claim, and leaves with its end. */
    void claim(CatalogueItem item, String auctionId) {
        items.put(item.item().id(), item.claimedBy(auctionId));
    }

    void remove(String itemId) {
        items.remove(itemId);
    }

    void release(CatalogueItem item) {
        putBack(item);
    }

    /** The auction is over: its item is sold or available again, unless it was released and is another's, or nobody's, by now. */
    void settle(DirectoryEntry settled, boolean sold) {
        CatalogueItem item = items.get(settled.itemId());
        if (item == null || !item.isClaimedBy(settled.auctionId())) {
            return;
        }
        if (sold) {
            items.put(settled.itemId(), item.sold());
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

    JsonArray toJson() {
        return Json.array(items.values(), CatalogueItem::toJson);
    }

    void replaceAll(Collection<CatalogueItem> others) {
        items.clear();
        others.forEach(item -> items.put(item.item().id(), item));
    }
}
