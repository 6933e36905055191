package org.gavel.node.web.api;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.web.NewTokens;
import org.gavel.node.web.http.Call;
import org.gavel.node.web.http.Limits;
import org.gavel.node.web.http.Problem;
import org.gavel.node.web.http.RateLimit;
import org.gavel.node.web.http.Reply;
import org.gavel.node.web.view.GuestOffer;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.Tokens;
import org.gavel.protocol.wire.Json;

/** Answers what a guest does for themselves: checking in, bidding, and reading their account. */
final class GuestRoutes {
    private static final List<String> CHECK_IN_FIELDS = List.of("name", "token", "joinCode", "onlyNewName");
    private static final Map<String, GuestOffer.Kind> OFFERS = Map.of(
            "amountCents",
            GuestOffer.Kind.AMOUNT,
            "maximumCents",
            GuestOffer.Kind.MAXIMUM,
            "buyNowCents",
            GuestOffer.Kind.BUY_NOW);
    private static final List<String> OFFER_FIELDS =
            OFFERS.keySet().stream().sorted().toList();
    private static final int KEY_CHARS_MAX = 255;

    private final WebModel model;
    private final Cluster cluster;
    private final Credentials credentials;
    private final NewTokens newTokens = new NewTokens();
    private final RateLimit checkIns;
    private final RateLimit bids;

    GuestRoutes(WebModel model, Cluster cluster, Credentials credentials, Limits limits) {
        this.model = model;
        this.cluster = cluster;
        this.credentials = credentials;
        checkIns =
                new RateLimit(limits.checkIns(), "too-many-check-ins", "Your address has checked in too many guests.");
        bids = new RateLimit(limits.bids(), "too-many-bids", "You have sent too many bids.");
    }

    /** A guest's paddle is the same in all sales, so a sale in the path only has to exist. */
    CompletableFuture<Reply> checkIn(Call call) {
        return call.body(Limits.JSON_BYTES).thenCompose(body -> {
            RequestFields fields = RequestFields.parse(body, CHECK_IN_FIELDS);
            credentials.requireJoinCode(call, fields.text("joinCode"));
            String name = name(fields.text("name"));
            String token = token(fields.text("token"));
            checkIns.take(call.address());
            if (fields.flag("onlyNewName") && model.isNameInUse(name, token)) {
                throw new Problem(
                        409,
                        "name-in-use",
                        "A guest with this name has already checked in. Use that guest's token, "
                                + "or leave onlyNewName out to check in another guest.");
            }
            CompletableFuture<?> saleExists =
                    call.param("saleId") == null ? CompletableFuture.completedFuture(null) : cluster.sale(call);
            return saleExists
                    .thenCompose(sale -> cluster.await(call, model.checkIn(name, token)))
                    .thenApply(guest -> Reply.json(
                            201, Json.object("paddle", guest.paddle(), "name", guest.name(), "token", token)));
        });
    }

    private static String name(String typed) {
        try {
            return Names.parse(typed == null ? "" : typed);
        } catch (IllegalArgumentException e) {
            throw Problem.ofMessage(400, "bad-name", e.getMessage());
        }
    }

    private String token(String proposed) {
        if (proposed != null && !Tokens.isWellFormed(proposed)) {
            throw Problem.badRequest("A token has 22 to 128 letters, digits, hyphens or underscores. "
                    + "Send 32 random bytes in base64url, or leave the token out.");
        }
        return proposed == null ? newTokens.get() : proposed;
    }

    CompletableFuture<Reply> bid(Call call) {
        return call.body(Limits.JSON_BYTES)
                .thenCompose(body -> credentials.guest(call).thenCompose(guest -> bid(call, guest, body)));
    }

    private CompletableFuture<Reply> bid(Call call, GuestView guest, byte[] body) {
        GuestOffer offer = offer(RequestFields.parse(body, OFFER_FIELDS));
        String key = key(call.header("Idempotency-Key"));
        bids.take(guest.uid());
        return cluster.await(call, model.bid(guest, call.param("saleId"), call.param("lot"), offer, key))
                .thenApply(answer -> Reply.json(200, Responses.answer(answer)));
    }

    private static GuestOffer offer(RequestFields fields) {
        List<String> given = OFFER_FIELDS.stream().filter(fields::has).toList();
        if (given.size() != 1) {
            throw Problem.badRequest("A bid has exactly one of " + String.join(", ", OFFER_FIELDS) + ". Send one.");
        }
        return new GuestOffer(OFFERS.get(given.get(0)), fields.cents(given.get(0)));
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

    CompletableFuture<Reply> me(Call call) {
        return credentials.guest(call).thenApply(guest -> Reply.json(200, Responses.account(model.account(guest))));
    }
}
