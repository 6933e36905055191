package org.gavel.node.web.api;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.node.web.http.Call;
import org.gavel.node.web.http.Limits;
import org.gavel.node.web.http.Problem;
import org.gavel.node.web.http.RateLimit;
import org.gavel.node.web.http.Reply;
import org.gavel.node.web.view.GuestOffer;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.Purchases;
import org.gavel.protocol.wire.Json;

/** Answers what a guest does for themselves: bidding, buying, reading their account and news, and signing out. */
final class GuestRoutes {
    private static final Map<String, BidKind> OFFERS =
            Map.of("amountCents", BidKind.BID, "maximumCents", BidKind.MAXIMUM, "buyNowCents", BidKind.BUY_NOW);
    private static final List<String> OFFER_FIELDS =
            OFFERS.keySet().stream().sorted().toList();
    private static final List<String> BID_FIELDS = Stream.concat(
                    OFFER_FIELDS.stream(), Stream.of("count", "currency", "onlyRepeat"))
            .toList();
    private static final int KEY_CHARS_MAX = 255;

    private final WebModel model;
    private final Cluster cluster;
    private final Credentials credentials;
    private final RateLimit bids;

    GuestRoutes(WebModel model, Cluster cluster, Credentials credentials, Limits limits) {
        this.model = model;
        this.cluster = cluster;
        this.credentials = credentials;
        bids = new RateLimit(limits.bids(), "too-many-bids", "You have sent too many bids.");
    }

    CompletableFuture<Reply> bid(Call call) {
        return call.body(Limits.JSON_BYTES)
                .thenCompose(body -> credentials.guest(call).thenCompose(guest -> bid(call, guest, body)));
    }

    private CompletableFuture<Reply> bid(Call call, GuestView guest, byte[] body) {
        GuestOffer offer = offer(RequestFields.parse(body, BID_FIELDS));
        String key = key(call.header("Idempotency-Key"));
        bids.take(guest.uid());
        return cluster.await(call, model.bid(guest, call.param("saleId"), call.param("lot"), offer, key))
                .thenApply(answer -> Reply.json(200, Responses.fields(answer)));
    }

    private static GuestOffer offer(RequestFields fields) {
        List<String> given = OFFER_FIELDS.stream().filter(fields::has).toList();
        if (given.size() != 1) {
            throw Problem.badRequest("A bid has exactly one of " + String.join(", ", OFFER_FIELDS) + ". Send one.");
        }
        BidKind kind = OFFERS.get(given.get(0));
        if (fields.has("count") && kind != BidKind.BUY_NOW) {
            throw Problem.badRequest("The field count goes only with buyNowCents. Leave it out.");
        }
        return new GuestOffer(
                kind,
                fields.cents(given.get(0)),
                fields.has("count") ? fields.positive("count", Purchases.PER_ORDER_MAX) : 1,
                fields.flag("onlyRepeat"),
                fields.has("currency") ? fields.text("currency") : "");
    }

    private static String key(String header) {
        if (header == null || header.isEmpty() || header.length() > KEY_CHARS_MAX) {
            throw new Problem(
                    400,
                    "key-required",
                    "A bid needs the header Idempotency-Key, with 1 to " + KEY_CHARS_MAX
                            + " characters. Use a new key for each bid, and the same key when you repeat one.");
        }
        return header;
    }

    CompletableFuture<Reply> signOut(Call call, boolean wholePaddle) {
        return credentials.revoke(call, wholePaddle).thenApply(revoked -> Reply.empty(204));
    }

    CompletableFuture<Reply> news(Call call) {
        return credentials.guest(call).thenApply(guest -> {
            cluster.requireKnown();
            return Reply.json(200, Json.object("items", Responses.news(model.news(guest))));
        });
    }

    CompletableFuture<Reply> me(Call call) {
        return credentials.guest(call).thenApply(guest -> Reply.json(200, Responses.account(model.account(guest))));
    }
}
