package org.gavel.node.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ImportResult;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.NewItem;

/** Searches and changes the catalogue of items. */
public interface ItemApi extends Caller {
    /** Returns the first 1,000 available items, and every running auction. */
    default CompletableFuture<AuctionList> list() {
        return list(ItemQuery.ALL);
    }

    /** Returns a page of the available items that match, and every running auction. */
    default CompletableFuture<AuctionList> list(ItemQuery query) {
        return call(new HouseCall.ListItems(query));
    }

    /** Adds an item to the catalogue, exactly once, and returns it with its ID. */
    default CompletableFuture<ItemInfo> addItem(NewItem item) {
        return call(new HouseCall.AddItem(item));
    }

    /** Changes an available item. Where a cluster has operators, other users may change only their own items. */
    default CompletableFuture<Void> editItem(String itemId, ItemEdit edit) {
        return call(new HouseCall.EditItem(itemId, edit));
    }

    /** Withdraws an available item, under the same conditions as {@link #editItem}. */
    default CompletableFuture<Void> removeItem(String itemId) {
        return call(new HouseCall.RemoveItem(itemId));
    }

    /** Adds the items whose IDs are new. If any item is invalid, or they do not all fit, none is added. */
    default CompletableFuture<ImportResult> importItems(List<Item> items) {
        return call(new HouseCall.ImportItems(items));
    }
}
