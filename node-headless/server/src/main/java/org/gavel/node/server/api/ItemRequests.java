package org.gavel.node.server.api;

import com.google.gson.Gson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.server.catalogue.Author;
import org.gavel.node.server.catalogue.Catalogue;
import org.gavel.node.server.catalogue.CatalogueException;
import org.gavel.node.server.manager.Founding;
import org.gavel.node.server.state.ClusterCurrency;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.requests.ItemCalls;
import org.gavel.protocol.client.requests.UnknownId;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Validates the requests that change items, passes them to the manager's catalogue, and replies with its answer. */
final class ItemRequests {
    private static final Gson GSON = new Gson();

    private final NodeContext context;
    private final CurrentRing current;

    ItemRequests(NodeContext context, CurrentRing current) {
        this.context = context;
        this.current = current;
    }

    void onChange(RequestKind kind, NodeRef client, AuctionMessage.Request request) {
        if (!current.ring().state().founded() || !current.ring().state().items().hasCatalogue()) {
            reply(
                    client,
                    request,
                    ReplyCode.FORMING,
                    Founding.explain("items can be changed", current.settings().founders(), current.ring()));
            return;
        }
        try {
            JsonFields argument = JsonFields.parse(request.argument().getBytes(StandardCharsets.UTF_8), "the request");
            change(kind, author(client, request), argument).whenComplete((result, failure) -> {
                if (failure == null) {
                    reply(client, request, ReplyCode.OK, result == null ? "{}" : GSON.toJson(result));
                } else {
                    CatalogueException cause = CatalogueException.of(failure);
                    ReplyCode code = cause.code().map(RefusalCode::replyCode).orElse(ReplyCode.UNDECIDED);
                    reply(client, request, code, cause.getMessage());
                }
            });
        } catch (MalformedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private CompletableFuture<?> change(RequestKind kind, Author author, JsonFields in) throws MalformedException {
        Catalogue catalogue = current.auctionManager().catalogue();
        ClusterCurrency currency = new ClusterCurrency(current.ring().state());
        return switch (kind) {
            case ITEM_ADD -> {
                NewItem item = NewItem.fromJson(in);
                currency.checkNewItem(item.currency());
                yield catalogue.add(author, item).thenApply(id -> Map.of("id", id));
            }
            case ITEM_EDIT -> catalogue.edit(author, itemId(in), currency.settle(itemId(in), ItemEdit.fromJson(in)));
            case ITEM_REMOVE -> catalogue.remove(author, itemId(in));
            case ITEM_IMPORT -> {
                List<Item> items = items(in);
                items.forEach(currency::checkImported);
                yield catalogue.importAll(author, items);
            }
            default -> throw new IllegalStateException(kind + " does not change an item");
        };
    }

    private Author author(NodeRef client, AuctionMessage.Request request) {
        String requestId = Long.toHexString(request.requestId());
        String key = context.links().keyOf(client.peer());
        if (context.host().operators().mayOperate(key)) {
            return new Author(requestId, "", request.client());
        }
        if (key.isEmpty()) {
            throw new IllegalArgumentException(
                    "items have owners in this cluster, but your client has no personal key; ask an operator");
        }
        return new Author(requestId, key, request.client());
    }

    private static String itemId(JsonFields in) throws MalformedException {
        String itemId = in.text("itemId", Integer.MAX_VALUE);
        if (!Item.isId(itemId)) {
            throw UnknownId.ITEM.refusal(Item.shown(itemId), "'list' shows the items' IDs");
        }
        return itemId;
    }

    private static List<Item> items(JsonFields in) throws MalformedException {
        List<Item> items = new ItemCatalogue(in.list("items", ItemCalls.IMPORT_MAX, Item::fromJson)).items();
        if (items.stream().anyMatch(item -> item.sale() != null)) {
            throw new MalformedException("a sale of many lots cannot be imported as an item");
        }
        return items;
    }

    private void reply(NodeRef client, AuctionMessage.Request request, ReplyCode code, String body) {
        context.links().send(client, Links.NODE_GROUP, code.reply(request.requestId(), body));
    }
}
