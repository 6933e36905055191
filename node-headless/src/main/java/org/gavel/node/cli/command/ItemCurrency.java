package org.gavel.node.cli.command;

import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.EventField;

/**
 * Asks the cluster in which currency an item is auctioned. The answer is empty if there is none, and also if the query
 * fails, because the command's own request then reports the failure.
 */
public final class ItemCurrency {
    private ItemCurrency() {}

    /** Returns the event's currency, which applies to every item. */
    public static String ofEvent(AuctionHouse house) {
        return orEmpty(askEvent(house));
    }

    /** Returns the event's currency, or else the item's own. */
    public static String of(AuctionHouse house, String item) {
        return orEmpty(askEvent(house)
                .thenCompose(ofEvent ->
                        ofEvent.isEmpty() ? askItem(house, item) : CompletableFuture.completedFuture(ofEvent)));
    }

    private static CompletableFuture<String> askEvent(AuctionHouse house) {
        return house.currentWebDirectory()
                .thenApply(directory -> directory.event().get(EventField.CURRENCY));
    }

    private static CompletableFuture<String> askItem(AuctionHouse house, String item) {
        return house.list(ItemQuery.of(item, ItemQuery.LIMIT_MAX)).thenApply(list -> list.items().stream()
                .filter(one -> Names.isSame(one.id(), item) && one.currency() != null)
                .map(ItemInfo::currency)
                .findFirst()
                .orElse(""));
    }

    private static String orEmpty(CompletableFuture<String> currency) {
        return ClientCommand.await(currency.exceptionally(failure -> ""));
    }
}
