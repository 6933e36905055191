package org.gavel.node.server.catalogue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ImportResult;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.status.CatalogueStatus;

/**
 * The items that a cluster can auction. Calls are made, and futures complete, on the node's thread. A future fails with
 * a {@link CatalogueException}.
 *
 * <p>A change takes effect once for each {@link Author#requestId}, and a repeated request gets the first answer. An
 * item that is in an auction or was sold cannot be changed. The caller has validated new items.
 */
public interface Catalogue {
    /** Returns a page of the available items. Changes between two pages neither repeat nor hide any other item. */
    CompletableFuture<ItemPage> search(ItemQuery query);

    /** Returns the {@link Author#seller} of each of these items that a user has added, by the item's ID. */
    CompletableFuture<Map<String, String>> sellers(List<String> itemIds);

    /** Adds an item and returns its ID. */
    CompletableFuture<String> add(Author author, NewItem item);

    /** Changes an item, unless the result would be invalid. */
    CompletableFuture<Void> edit(Author author, String itemId, ItemEdit edit);

    /** Withdraws an item. */
    CompletableFuture<Void> remove(Author author, String itemId);

    /** Adds all the items whose IDs are new, or none of them. */
    CompletableFuture<ImportResult> importAll(Author author, List<Item> items);

    /** Returns the state of an external catalogue without waiting for it. The built-in catalogue has none. */
    Optional<CatalogueStatus> status();
}
