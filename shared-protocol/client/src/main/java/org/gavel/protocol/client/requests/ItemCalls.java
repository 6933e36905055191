package org.gavel.protocol.client.requests;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ImportResult;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.wire.Json;

/** Sends the requests that search and change the catalogue. Each change takes effect exactly once. */
public final class ItemCalls {
    /** An import is one message and one log entry, which limits its size. */
    public static final int IMPORT_MAX = 1_000;

    /** Stays well below the limit of a message, and within the send window of a link. */
    private static final int BODY_BYTES_MAX = (3 << 20) - (64 << 10);

    private static final int ESCAPE_BYTES_MAX = 6;
    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

    private record Added(String id) {}

    private final ServerCalls calls;

    public ItemCalls(ServerCalls calls) {
        this.calls = calls;
    }

    /** Returns a page of the available items, and every running auction. */
    public CompletableFuture<AuctionList> list(ItemQuery query) {
        return calls.call(RequestKind.LIST, query.equals(ItemQuery.ALL) ? "{}" : GSON.toJson(query))
                .thenApply(body -> ReplyJson.read(body, AuctionList.class)
                        .withWarning(calls.warning().current()));
    }

    /** Adds an item, and returns it with its ID. */
    public CompletableFuture<ItemInfo> add(NewItem item) {
        return item.complaint().map(ItemCalls::<ItemInfo>refused).orElseGet(() -> calls.call(
                        RequestKind.ITEM_ADD, item.toJson().toString())
                .thenApply(body -> ItemInfo.of(
                        item.withId(ReplyJson.read(body, Added.class).id()))));
    }

    /** Changes an available item. */
    public CompletableFuture<Void> edit(String itemId, ItemEdit edit) {
        return calls.call(
                        RequestKind.ITEM_EDIT,
                        Json.add(edit.toJson(), "itemId", itemId).toString())
                .thenApply(body -> null);
    }

    /** Withdraws an available item. */
    public CompletableFuture<Void> remove(String itemId) {
        return calls.call(RequestKind.ITEM_REMOVE, Json.object("itemId", itemId).toString())
                .thenApply(body -> null);
    }

    /** Adds the items whose IDs are new. If any item is invalid, or they do not all fit, none is added. */
    public CompletableFuture<ImportResult> importAll(List<Item> items) {
        if (items.size() > IMPORT_MAX) {
            return refused("there are " + items.size() + " items, but one import takes at most " + IMPORT_MAX
                    + "; split the list");
        }
        for (int i = 0; i < items.size(); i++) {
            if (items.get(i).complaint().isPresent()) {
                return refused(
                        "item " + (i + 1) + ": " + items.get(i).complaint().get());
            }
        }
        String argument = Json.object("items", Json.array(items, Item::toJson)).toString();
        if (!fitsInMessage(argument)) {
            return refused("these items have too much text for one import; split the list");
        }
        return calls.call(RequestKind.ITEM_IMPORT, argument)
                .thenApply(body -> ReplyJson.read(body, ImportResult.class));
    }

    /** Returns true if a request or a reply can carry this JSON, which it escapes once more. */
    public static boolean fitsInMessage(String json) {
        return json.length() < BODY_BYTES_MAX / ESCAPE_BYTES_MAX
                || GSON.toJson(json).getBytes(StandardCharsets.UTF_8).length <= BODY_BYTES_MAX;
    }

    private static <T> CompletableFuture<T> refused(String reason) {
        return CompletableFuture.failedFuture(new RefusedException(reason));
    }
}
