package org.gavel.node.server.api;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.server.catalogue.Catalogue;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Operators;

/**
 * A client that lists items, and which of their reserves it may see. The staff see all, and others those of the items
 * that they have added. An open desk makes nobody staff, because every rival could use it.
 *
 * @param identities the key and the ID by which the catalogue may know this client as a seller
 */
record ReserveReader(boolean isStaff, List<String> identities) {
    static ReserveReader of(NodeContext context, RingState ring, NodeRef client, Uid asker) {
        Operators operators = context.host().operators();
        String key = context.links().keyOf(client.peer());
        boolean isOwnId = !ring.access().people().isOwnedByOther(asker, key);
        boolean isStaff = operators.exist()
                ? operators.mayOperate(key)
                : ring.event().profile().isEvent();
        return new ReserveReader(
                isStaff || isOwnId && ring.event().checkoutDesk().isClerk(asker),
                isOwnId ? List.of(key, asker.toString()) : List.of(key));
    }

    /** Describes the items, without the reserves that this client may not see. */
    CompletableFuture<List<ItemInfo>> describe(List<Item> items, Catalogue catalogue) {
        List<String> secret = items.stream()
                .filter(item -> !isStaff && item.reserveCents() != null)
                .map(Item::id)
                .toList();
        CompletableFuture<Map<String, String>> sellers =
                secret.isEmpty() ? CompletableFuture.completedFuture(Map.of()) : catalogue.sellers(secret);
        return sellers.thenApply(byItem -> items.stream()
                .map(ItemInfo::of)
                .map(item -> maySee(byItem.getOrDefault(item.id(), "")) ? item : item.withoutReserveAmount())
                .toList());
    }

    private boolean maySee(String seller) {
        return isStaff || !seller.isEmpty() && identities.contains(seller);
    }
}
