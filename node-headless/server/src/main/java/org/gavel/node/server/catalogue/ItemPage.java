package org.gavel.node.server.catalogue;

import java.util.List;
import org.gavel.protocol.auction.Item;

/**
 * One page of a search.
 *
 * @param next the cursor of the following page, or null if this is the last one
 */
public record ItemPage(List<Item> items, String next) {
    /** Copies the list. */
    public ItemPage {
        items = List.copyOf(items);
    }
}
