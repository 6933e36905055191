package org.gavel.node.server.api;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.gavel.node.server.catalogue.Catalogue;
import org.gavel.node.server.catalogue.CatalogueException;
import org.gavel.node.server.manager.AuctionManager;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.requests.ItemCalls;
import org.gavel.protocol.client.status.CatalogueStatus;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/** Answers {@code list}. If the catalogue fails or is slow, the answer says so and still shows the auctions. */
final class ListRequests {
    static final long SEARCH_TIMEOUT_MS = 1_500;

    /** A page of items as one client may see it. */
    private record Shown(List<ItemInfo> items, String next) {}

    private final NodeContext context;
    private final CurrentRing current;
    private final ClusterReporter reporter;
    private final BiFunction<AuctionMessage.Request, String, Message> success;
    /** The requests whose search is in flight, so that a client's repetition does not add to a slow store's load. */
    private final Set<Long> searching = new HashSet<>();

    ListRequests(
            NodeContext context,
            CurrentRing current,
            ClusterReporter reporter,
            BiFunction<AuctionMessage.Request, String, Message> success) {
        this.success = success;
        this.context = context;
        this.current = current;
        this.reporter = reporter;
    }

    /** A large catalogue takes time to replicate. Until it is committed the items are unknown, and clients retry. */
    void onList(NodeRef client, AuctionMessage.Request request) {
        if (current.isManager() && !current.ring().state().items().hasCatalogue()) {
            reply(client, request, ReplyCode.NOT_MANAGER, "the catalogue is still being replicated");
        } else if (!searching.contains(request.requestId())) {
            search(client, request, query(request));
        }
    }

    private void search(NodeRef client, AuctionMessage.Request request, ItemQuery query) {
        AuctionManager auctionManager = current.auctionManager();
        Catalogue catalogue = auctionManager.catalogue();
        ReserveReader reader = ReserveReader.of(context, current.ring().state(), client, request.client());
        CompletableFuture<Shown> search =
                withTimeout(catalogue.search(query).thenCompose(page -> reader.describe(page.items(), catalogue)
                        .thenApply(items -> new Shown(items, page.next()))));
        searching.add(request.requestId());
        search.whenComplete((page, failure) -> {
            searching.remove(request.requestId());
            if (current.view() == null || current.auctionManager() != auctionManager) {
                return; // This node has left the ring, and the client will ask another.
            }
            if (failure != null) {
                onFailure(client, request, catalogue, CatalogueException.of(failure));
                return;
            }
            String body =
                    reporter.list(page.items(), page.next(), catalogue.status().orElse(null));
            if (page.items().size() <= 1 || ItemCalls.fitsInMessage(body)) {
                context.links().send(client, Links.NODE_GROUP, success.apply(request, body));
            } else {
                search(
                        client,
                        request,
                        new ItemQuery(query.text(), query.after(), page.items().size() / 2));
            }
        });
    }

    private CompletableFuture<Shown> withTimeout(CompletableFuture<Shown> search) {
        if (search.isDone()) {
            return search;
        }
        CompletableFuture<Shown> limited = search.copy();
        Host.Cancellable timer = context.host()
                .schedule(
                        SEARCH_TIMEOUT_MS,
                        () -> limited.completeExceptionally(CatalogueException.unavailable(
                                "the catalogue did not answer within " + SEARCH_TIMEOUT_MS + " ms")));
        limited.whenComplete((page, failure) -> timer.cancel());
        return limited;
    }

    private void onFailure(
            NodeRef client, AuctionMessage.Request request, Catalogue catalogue, CatalogueException failure) {
        if (failure.isRefusal()) {
            reply(client, request, ReplyCode.REFUSED, failure.getMessage());
            return;
        }
        CatalogueStatus known = catalogue.status().orElse(new CatalogueStatus(null, null, 0, null, 0, 0, null));
        CatalogueStatus status = known.isAvailable() ? known.withProblem(failure.getMessage()) : known;
        reply(client, request, ReplyCode.OK, reporter.list(List.of(), null, status));
    }

    private static ItemQuery query(AuctionMessage.Request request) {
        try {
            JsonFields in = JsonFields.parse(request.argument().getBytes(StandardCharsets.UTF_8), "the request");
            long limit = in.numberOr("limit", (long) ItemQuery.LIMIT_MAX);
            if (limit < 1 || limit > ItemQuery.LIMIT_MAX) {
                throw new MalformedException("a page holds 1 to " + ItemQuery.LIMIT_MAX + " items, not " + limit);
            }
            return new ItemQuery(
                    in.textOr("text", ItemQuery.TEXT_CHARS_MAX, ""),
                    in.textOr("after", ItemQuery.TEXT_CHARS_MAX, ""),
                    (int) limit);
        } catch (MalformedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private void reply(NodeRef client, AuctionMessage.Request request, ReplyCode code, String body) {
        context.links().send(client, Links.NODE_GROUP, code.reply(request.requestId(), body));
    }
}
