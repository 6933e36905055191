package org.gavel.desktop.model.items;

import java.util.List;
import java.util.Optional;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.protocol.auction.Item;

/** Recognises the items that nodes offer when they have no items file. */
public final class SampleItems {
    private static final List<Item> ALL = List.copyOf(ItemCatalogue.samples().items());

    private SampleItems() {}

    /** Returns the sample item that has both this ID and this title. */
    public static Optional<Item> find(String itemId, String title) {
        return ALL.stream()
                .filter(item -> item.id().equals(itemId) && item.title().equals(title))
                .findFirst();
    }
}
