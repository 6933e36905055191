package org.gavel.protocol.client.requests;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.history.LateBid;
import org.gavel.protocol.client.AuctionHistories;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.ring.NodeJson;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Finds the node that has an auction's history. The ring either answers itself or names the auction's nodes. Later
 * questions go straight to the auctioneer.
 */
public final class HistoryCalls implements AuctionHistories {

    // These are the fields that a question and the ring's referral add to a query.
    public static final String GROUP = "group";
    public static final String NODES = "nodes";
    public static final String SEEN = "seen";
    public static final String PADDLE = "paddle";
    public static final String UNDO_LOT = "undoLot";

    private static final Gson GSON = new Gson();
    private static final long WAIT_MS = 2_000;
    private static final long RETRY_MS = 250;
    private static final int ATTEMPTS = 4;
    private static final int ROUTES_MAX = 64;

    private record Route(long group, NodeRef node) {}

    private record Answer(Route route, String body, long seq, boolean isCurrent) {}

    private interface Parser<T> {
        T parse(JsonFields json) throws MalformedException;
    }

    private final Host host;
    private final ServerCalls ring;
    private final DirectCalls direct;
    private final ToLongFunction<String> seenIndex;
    private final Map<String, Route> auctioneers = BoundedCollections.map(ROUTES_MAX);

    /**
     * @param seenIndex returns how far this client has followed an auction's log, which exposes a deposed auctioneer
     */
    public HistoryCalls(Host host, ServerCalls ring, DirectCalls direct, ToLongFunction<String> seenIndex) {
        this.host = host;
        this.ring = ring;
        this.direct = direct;
        this.seenIndex = seenIndex;
    }

    @Override
    public CompletableFuture<HistoryPage> page(HistoryQuery query) {
        return ask(query.auctionId(), query.toJson())
                .thenApply(body -> parse(body, json -> HistoryPage.fromJson(query, json)));
    }

    @Override
    public CompletableFuture<RemovalPreview> previewRemoval(String saleId, int paddle) {
        return preview(saleId, Json.object("auctionId", saleId, PADDLE, paddle));
    }

    @Override
    public CompletableFuture<RemovalPreview> previewUndo(String saleId, String lot, int paddle) {
        return preview(saleId, Json.object("auctionId", saleId, PADDLE, paddle, UNDO_LOT, lot));
    }

    private CompletableFuture<RemovalPreview> preview(String saleId, JsonObject question) {
        return ask(saleId, question).thenApply(body -> GSON.fromJson(body, RemovalPreview.class));
    }

    @Override
    public CompletableFuture<Void> reportLate(LateBid bid) {
        return ring.call(RequestKind.LATE_BID, bid.toJson().toString()).thenAccept(body -> {});
    }

    private CompletableFuture<String> ask(String auctionId, JsonObject question) {
        question.addProperty(SEEN, seenIndex.applyAsLong(auctionId));
        List<Route> known = Stream.ofNullable(auctioneers.get(auctionId)).toList();
        return askAll(known, question).thenCompose(answer -> answer.filter(Answer::isCurrent)
                .map(current -> CompletableFuture.completedFuture(current.body))
                .orElseGet(() -> askRing(auctionId, question, ATTEMPTS)));
    }

    private CompletableFuture<String> askRing(String auctionId, JsonObject question, int attempts) {
        auctioneers.remove(auctionId);
        return ring.call(RequestKind.HISTORY, question.toString()).thenCompose(body -> {
            List<Route> routes = parse(
                    body,
                    json -> json.has(GROUP)
                            ? json.list(
                                    NODES,
                                    RingView.MEMBERS_MAX,
                                    node -> new Route(json.hex(GROUP), NodeJson.readNode(node)))
                            : null);
            if (routes == null) {
                return CompletableFuture.completedFuture(body);
            }
            return askAll(routes.stream().limit(1).toList(), question)
                    .thenCompose(first -> first.filter(Answer::isCurrent).isPresent()
                            ? CompletableFuture.completedFuture(first)
                            : askAll(routes, question))
                    .thenCompose(best -> {
                        best.filter(Answer::isCurrent).ifPresent(answer -> auctioneers.put(auctionId, answer.route));
                        return best.map(answer -> CompletableFuture.completedFuture(answer.body))
                                .orElseGet(() -> retry(auctionId, question, attempts - 1));
                    });
        });
    }

    /** The auction may be just opening, or handing its history to the ring. */
    private CompletableFuture<String> retry(String auctionId, JsonObject question, int attempts) {
        if (attempts == 0) {
            return CompletableFuture.failedFuture(
                    new NoAnswerException("no node of the auction answers; check 'status', and try again"));
        }
        CompletableFuture<Void> pause = new CompletableFuture<>();
        host.schedule(RETRY_MS, () -> pause.complete(null));
        return pause.thenCompose(over -> askRing(auctionId, question, attempts));
    }

    /** Returns the auctioneer's answer as soon as it comes, or else the most advanced one. */
    private CompletableFuture<Optional<Answer>> askAll(List<Route> routes, JsonObject question) {
        CompletableFuture<Optional<Answer>> best = new CompletableFuture<>();
        List<Answer> answers = new ArrayList<>();
        CompletableFuture<?>[] calls = routes.stream()
                .map(route -> askOne(route, question).whenComplete((answer, failure) -> {
                    if (answer != null && answer.isCurrent) {
                        best.complete(Optional.of(answer));
                    } else if (answer != null) {
                        answers.add(answer);
                    } else if (failure.getCause() instanceof RefusedException refusal) {
                        best.completeExceptionally(refusal);
                    }
                }))
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(calls)
                .whenComplete(
                        (all, failure) -> best.complete(answers.stream().max(Comparator.comparingLong(Answer::seq))));
        return best;
    }

    private CompletableFuture<Answer> askOne(Route route, JsonObject question) {
        question.addProperty(GROUP, new Uid(route.group).toString());
        return direct.ask(route.node, RequestKind.REPLICA_HISTORY, question.toString(), WAIT_MS)
                .thenApply(body -> parse(
                        body,
                        json -> new Answer(
                                route,
                                body,
                                json.number("seq"),
                                json.word("status", HistoryPage.Status.class) != HistoryPage.Status.PROVISIONAL)));
    }

    private static <T> T parse(String body, Parser<T> parser) {
        try {
            return parser.parse(JsonFields.parse(body.getBytes(StandardCharsets.UTF_8), "the history"));
        } catch (MalformedException e) {
            throw new NoAnswerException(e.getMessage());
        }
    }
}
