package org.gavel.desktop.model.items;

import java.util.List;
import java.util.Optional;
import org.gavel.node.catalogue.ItemCatalogue;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.money.Currencies;

/**
 * Recognises the items that nodes offer when they have no items file. These are priced in euros. Any other item is
 * shown in the currency in which it was entered, or else in the event's.
 */
public final class SampleItems {
    /** The format of the sample items' prices. */
    public static final MoneyFormat MONEY = new MoneyFormat("€");

    private static final List<Item> ALL = List.copyOf(ItemCatalogue.samples().items());

    private SampleItems() {}

    /** Returns the sample item that has both this ID and this title. */
    public static Optional<Item> find(String itemId, String title) {
        return ALL.stream()
                .filter(item -> item.id().equals(itemId) && item.title().equals(title))
                .findFirst();
    }

    /** Returns the format of a single auction's prices. */
    public static MoneyFormat money(AuctionInfo auction) {
        return auction.currency() == null || auction.currency().isEmpty()
                ? money(auction.itemId(), auction.title())
                : new MoneyFormat(auction.currency());
    }

    /** Returns the format that an auction of this item would have. */
    public static MoneyFormat money(ItemInfo item) {
        return item.currency() == null
                        || Currencies.areSame(
                                item.currency(), MoneyFormat.ofEvent().currency())
                ? money(item.id(), item.title())
                : new MoneyFormat(item.currency());
    }

    /** Returns the format of an item that names no currency. At an event, every item has the event's currency. */
    public static MoneyFormat money(String itemId, String title) {
        MoneyFormat ofEvent = MoneyFormat.ofEvent();
        return ofEvent.currency().isEmpty() && find(itemId, title).isPresent() ? MONEY : ofEvent;
    }
}
