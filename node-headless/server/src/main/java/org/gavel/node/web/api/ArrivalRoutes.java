package org.gavel.node.web.api;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.web.NewTokens;
import org.gavel.node.web.http.Call;
import org.gavel.node.web.http.Limits;
import org.gavel.node.web.http.Problem;
import org.gavel.node.web.http.RateLimit;
import org.gavel.node.web.http.Reply;
import org.gavel.node.web.view.EventView;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.ContactRequest;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.Tokens;
import org.gavel.protocol.wire.Json;

/** Answers what gives a phone its paddle: checking in, and signing in with a short code. */
final class ArrivalRoutes {
    private static final List<String> CHECK_IN_FIELDS = List.of("name", "token", "joinCode", "onlyNewName", "contact");
    private static final List<String> SIGN_IN_FIELDS = List.of("paddle", "shortCode", "token");
    private static final String TOO_MANY = "too-many-attempts";

    private final WebModel model;
    private final Cluster cluster;
    private final Credentials credentials;
    private final NewTokens newTokens = new NewTokens();
    private final RateLimit checkIns;
    private final RateLimit guessesForPaddle =
            new RateLimit(Limits.WRONG_SHORT_CODES, TOO_MANY, "Too many wrong short codes were sent for this paddle.");
    private final RateLimit guessesOfAddress;

    ArrivalRoutes(WebModel model, Cluster cluster, Credentials credentials, Limits limits) {
        this.model = model;
        this.cluster = cluster;
        this.credentials = credentials;
        checkIns =
                new RateLimit(limits.checkIns(), "too-many-check-ins", "Your address has checked in too many guests.");
        guessesOfAddress =
                new RateLimit(limits.wrongCredentials(), TOO_MANY, "Your address has sent too many wrong short codes.");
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
                        "A guest with this name has a paddle already. Sign in with that guest's token or short code, "
                                + "or leave onlyNewName out to check in another guest.");
            }
            GuestContact contact = contact(fields.text("contact"));
            CompletableFuture<?> saleExists =
                    call.param("saleId") == null ? CompletableFuture.completedFuture(null) : cluster.sale(call);
            return saleExists
                    .thenCompose(sale -> cluster.await(call, model.checkIn(name, token, contact)))
                    .thenApply(guest -> admitted(guest, token));
        });
    }

    private static String name(String typed) {
        try {
            return Names.parse(typed == null ? "" : typed);
        } catch (IllegalArgumentException e) {
            throw Problem.ofMessage(400, "bad-name", e.getMessage());
        }
    }

    /** Reads what the organiser asks for. Anything else is not kept. */
    private GuestContact contact(String given) {
        EventView.Welcome welcome = model.event().welcome();
        String typed = given == null ? "" : given;
        try {
            GuestContact contact =
                    switch (welcome.contact()) {
                        case NONE -> GuestContact.NONE;
                        case PHONE -> GuestContact.parse(typed, "");
                        case EMAIL -> GuestContact.parse("", typed);
                        case EITHER -> GuestContact.parse(typed);
                    };
            if (contact.isEmpty() && welcome.contact() != ContactRequest.NONE && !welcome.checkInClosed()) {
                throw new Problem(
                        400,
                        "contact-required",
                        "This event asks for contact details ("
                                + welcome.contact().word() + "). Send them in the field contact.");
            }
            return contact;
        } catch (IllegalArgumentException e) {
            throw Problem.ofMessage(400, "bad-contact", e.getMessage());
        }
    }

    private String token(String proposed) {
        if (proposed != null && !Tokens.isWellFormed(proposed)) {
            throw Problem.badRequest("A token has 22 to 128 letters, digits, hyphens or underscores. "
                    + "Send 32 random bytes in base64url, or leave the token out.");
        }
        return proposed == null ? newTokens.get() : proposed;
    }

    private static Reply admitted(GuestView guest, String token) {
        return Reply.json(201, Json.object("paddle", guest.paddle(), "name", guest.name(), "token", token));
    }

    /** A short code is a stronger proof than the join code, so it needs none. */
    CompletableFuture<Reply> signIn(Call call) {
        return call.body(Limits.JSON_BYTES).thenCompose(body -> {
            RequestFields fields = RequestFields.parse(body, SIGN_IN_FIELDS);
            int paddle = fields.positive("paddle", SaleWord.PADDLE_MAX);
            String token = token(fields.text("token"));
            ShortCode code = Optional.ofNullable(fields.text("shortCode"))
                    .flatMap(ShortCode::parse)
                    .orElseThrow(ArrivalRoutes::wrongCode);
            return guess(call, paddle, code, token)
                    .thenApply(guest -> admitted(guest.orElseThrow(ArrivalRoutes::wrongCode), token));
        });
    }

    /** An attempt counts until it turns out not to be wrong, so that many at once cannot pass the limits. */
    private CompletableFuture<Optional<GuestView>> guess(Call call, int paddle, ShortCode code, String token) {
        List<Object> target = List.of(call.address(), paddle);
        guessesOfAddress.check(call.address());
        guessesForPaddle.take(target);
        guessesOfAddress.take(call.address());
        return cluster.await(call, model.signIn(paddle, code, token)).whenComplete((guest, failure) -> {
            if (failure != null || guest.isPresent()) {
                guessesForPaddle.giveBack(target);
                guessesOfAddress.giveBack(call.address());
            }
        });
    }

    private static Problem wrongCode() {
        return Credentials.unauthorized(
                "wrong-short-code", "The paddle or the short code is wrong. Check both, or ask at the desk.");
    }

    CompletableFuture<Reply> shortCode(Call call) {
        return credentials.guest(call).thenCompose(guest -> cluster.await(
                        call, model.shortCode(Credentials.token(call), ShortCode.from(newTokens.get())))
                .thenApply(code -> code.orElseThrow(() -> credentials.unknownToken(call)))
                .thenApply(code -> Reply.json(200, Json.object("paddle", guest.paddle(), "shortCode", code.text()))));
    }
}
