package org.gavel.protocol.client;

import java.util.List;
import org.gavel.protocol.client.status.CatalogueStatus;

/**
 * Answer to {@code list}: a page of the available items, and every running auction.
 *
 * @param notice what a person should know, such as 'read-only: 2 of 6 members here'; or null
 * @param switchOn which machines to switch on so that a ring without a majority goes on, such as 'cedar or delta'; else null
 * @param warning  says that two clusters have this name, and which one answered; else null
 * @param next     the cursor for {@link ItemQuery#after} if more items match; else null
 * @param catalogue the state of an external catalogue, whose items are missing while it has a problem; else null
 * @param doubt    the warning of a node that has answered without a quorum; else null
 */
public record AuctionList(List<ItemInfo> items, List<AuctionInfo> auctions, String notice, String switchOn,
                          String warning, String next, CatalogueStatus catalogue, String doubt) {

    public AuctionList {
        items = items == null ? List.of() : List.copyOf(items);
        auctions = auctions == null ? List.of() : List.copyOf(auctions);
    }

    /** Returns true if more items match than this page holds. */
    public boolean hasMore() {
        return next != null;
    }

    public AuctionList withWarning(String sentence) {
        return new AuctionList(items, auctions, notice, switchOn, sentence, next, catalogue, doubt);
    }
}
