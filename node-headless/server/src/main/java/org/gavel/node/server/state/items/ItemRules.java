package org.gavel.node.server.state.items;

import java.util.List;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.requests.StoredRefusal;

/** Checks a change of the built-in catalogue as a whole, and then applies it. */
final class ItemRules {
    private final ItemStock stock;
    private final String seller;

    /** The seller is recorded with the items that the change adds. */
    ItemRules(ItemStock stock, String seller) {
        this.stock = stock;
        this.seller = seller;
    }

    /**
     * Applies a change, and returns its result: the ID of an added item, the marks of an import, or an empty string.
     *
     * @throws IllegalArgumentException with the reason for the user; nothing has changed then
     */
    String apply(ItemChange change, String owner) {
        if (change instanceof ItemChange.Add add) {
            return add(add, owner);
        }
        if (change instanceof ItemChange.Import list) {
            return importAll(list.items(), owner);
        }
        if (change instanceof ItemChange.Edit edit) {
            stock.replace(valid(edit.edit().applyTo(changeable(edit.itemId(), owner))));
        } else {
            stock.withdraw(
                    changeable(((ItemChange.Remove) change).itemId(), owner).id());
        }
        return "";
    }

    private String add(ItemChange.Add add, String owner) {
        Item item = add.item();
        for (int attempt = 2; add.derivedId() && isTaken(item); attempt++) {
            item = NewItem.numbered(add.item(), attempt);
        }
        if (isTaken(valid(item))) {
            throw new IllegalArgumentException("an item '" + item.id() + "' already exists; choose another ID");
        }
        addAll(List.of(item), owner);
        return item.id();
    }

    private String importAll(List<Item> items, String owner) {
        StringBuilder marks = new StringBuilder();
        for (Item item : new ItemCatalogue(items).items()) {
            marks.append(isTaken(item) ? ItemChange.Import.EXISTING : ItemChange.Import.ADDED);
        }
        addAll(items.stream().filter(item -> !isTaken(item)).toList(), owner);
        return marks.toString();
    }

    private void addAll(List<Item> items, String owner) {
        if (items.stream().anyMatch(item -> item.sale() != null)) {
            throw new IllegalArgumentException("a sale of many lots cannot be added as an item");
        }
        int room = ItemCatalogue.ITEMS_MAX - stock.unsoldCount();
        if (items.size() > room) {
            throw new IllegalArgumentException("the built-in catalogue holds at most " + ItemCatalogue.ITEMS_MAX
                    + " unsold items and "
                    + (room == 0 ? "is full" : "has room for " + room + " more, not " + items.size())
                    + "; sell or remove some, or keep the items in a database");
        }
        stock.addAll(items, owner, seller);
    }

    private static Item valid(Item item) {
        item.fault().ifPresent(fault -> {
            throw new IllegalArgumentException(StoredRefusal.invalidItem(fault));
        });
        return item;
    }

    private boolean isTaken(Item item) {
        return stock.item(item.id()).isPresent();
    }

    private Item changeable(String itemId, String owner) {
        CatalogueItem found =
                stock.item(itemId).orElseThrow(() -> new IllegalArgumentException(ItemStock.unknownItem(itemId)));
        if (found.status() == ItemStatus.SOLD) {
            throw new IllegalArgumentException(
                    "item '" + itemId + "' was sold in " + found.auctionId() + "; a sold item cannot be changed");
        }
        if (found.status() == ItemStatus.CLAIMED) {
            throw new IllegalArgumentException("item '" + itemId + "' belongs to auction " + found.auctionId()
                    + "; it can be changed if that auction ends without a sale, or after an operator releases it");
        }
        if (!owner.isEmpty() && !owner.equals(stock.ownerOf(itemId))) {
            throw new IllegalArgumentException(
                    "item '" + itemId + "' is not yours; only the user who added it or an operator may change it");
        }
        return found.item();
    }
}
