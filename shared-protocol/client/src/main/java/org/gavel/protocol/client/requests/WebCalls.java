package org.gavel.protocol.client.requests;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.SignIn;
import org.gavel.protocol.web.Tokens;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.web.WebLimits;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;

/**
 * The calls that read and change the web directory. Reading, checking in and announcing are a web node's calls, so they
 * claim no name and need no clerk.
 */
public final class WebCalls {
    private final ServerCalls calls;
    private final NameClaim name;
    private final WebDirectoryReader directory;
    private final LedgerReader ledgerReader;
    private final LedgerWriter ledgerWriter;

    public WebCalls(
            ServerCalls calls,
            NameClaim name,
            WebDirectoryReader directory,
            LedgerReader ledgerReader,
            LedgerWriter ledgerWriter) {
        this.calls = calls;
        this.name = name;
        this.directory = directory;
        this.ledgerReader = ledgerReader;
        this.ledgerWriter = ledgerWriter;
    }

    /** Returns the directory as any node knows it, which may lag a moment behind the manager. */
    public CompletableFuture<WebDirectory> directory() {
        return directory.read();
    }

    /** Returns the directory as the manager knows it, or the read-only responder if there is no quorum. */
    public CompletableFuture<WebDirectory> currentDirectory() {
        return directory.readCurrent();
    }

    /**
     * Gives a new guest the next paddle, and keeps the contact details for the staff. If the token is known, it returns
     * that token's guest and changes nothing.
     */
    public CompletableFuture<WebGuest> checkIn(String guestName, String token, GuestContact contact) {
        return callWithToken(
                RequestKind.CHECK_IN,
                token,
                Json.object("name", guestName, "contact", contact.toJson()),
                WebGuest::fromJson);
    }

    /** Adds a token to a paddle, and returns its guest. It returns nothing if the short code is not that paddle's. */
    public CompletableFuture<Optional<WebGuest>> signIn(int paddle, ShortCode code, String token) {
        return callWithToken(
                RequestKind.SIGN_IN,
                token,
                Json.object("paddle", paddle, "shortCode", code.digits()),
                in -> in.has("uid") ? Optional.of(WebGuest.fromJson(in)) : Optional.empty());
    }

    /**
     * Returns the short code of the paddle that a token signs in, or nothing if the token is unknown.
     *
     * @param proposed becomes the code if the paddle has none
     */
    public CompletableFuture<Optional<ShortCode>> ownShortCode(String token, ShortCode proposed) {
        return callWithToken(
                RequestKind.OWN_CODE,
                token,
                Json.object("shortCode", proposed.digits()),
                in -> in.has("shortCode") ? Optional.of(ShortCode.within(in)) : Optional.empty());
    }

    /**
     * Revokes a token permanently. The paddle's short code stays, and a repeat changes nothing.
     *
     * @param wholePaddle true to revoke the paddle's other tokens too
     */
    public CompletableFuture<Void> revokeToken(String token, boolean wholePaddle) {
        return callWithToken(RequestKind.SIGN_OUT, token, Json.object("wholePaddle", wholePaddle), in -> null);
    }

    private <T> CompletableFuture<T> callWithToken(
            RequestKind kind, String token, JsonObject argument, JsonFields.Reader<T> reader) {
        if (!Tokens.isWellFormed(token)) {
            return CompletableFuture.failedFuture(
                    new RefusedException("a token must be 22 to 128 characters of base64url"));
        }
        return call(kind, Json.add(argument, "tokenHash", Tokens.hash(token)))
                .thenApply(body -> ReplyJson.parse(body, reader));
    }

    /** Returns the contact details of all guests. It needs no quorum, and is refused unless the client may be clerk. */
    public CompletableFuture<GuestContacts> contacts() {
        return call(RequestKind.CONTACTS, new JsonObject())
                .thenApply(body -> ReplyJson.parse(body, GuestContacts::within));
    }

    /** Replaces the contact details of these paddles. An empty contact removes them. */
    public CompletableFuture<Void> setContacts(Map<Integer, GuestContact> byPaddle) {
        return name.afterClaim(() -> inBatches(
                byPaddle,
                WebLimits.CONTACTS_PER_REQUEST_MAX,
                batch -> call(RequestKind.SET_CONTACTS, Json.object("contacts", new GuestContacts(batch).toJson()))));
    }

    /** Publishes the address at which a node serves phones, until it announces another or leaves the ring. */
    public CompletableFuture<Void> announce(Uid node, String url) {
        return call(RequestKind.WEB_ADDRESS, Json.object("node", node.toString(), "url", url))
                .thenApply(body -> null);
    }

    /**
     * Adds a token for each paddle, and returns them in the same order with the short codes. A paddle is left out if it
     * stands for no single bill, because several guests hold it or because it is above the room's paddles and was not
     * allotted by the ring.
     *
     * @param newToken supplies unpredictable tokens
     */
    public CompletableFuture<List<SignIn>> addTokens(List<Integer> paddles, Supplier<String> newToken) {
        return issueCodes(paddles, false, newToken).thenCompose(codes -> {
            Map<Integer, String> tokens = new LinkedHashMap<>();
            paddles.stream()
                    .distinct()
                    .filter(codes::containsKey)
                    .forEach(paddle -> tokens.put(paddle, newToken.get()));
            return inBatches(tokens, WebLimits.TOKENS_PER_REQUEST_MAX, this::sendTokens)
                    .thenCompose(nothing -> directory.readCurrent())
                    .thenApply(current -> tokens.keySet().stream()
                            .map(paddle -> new SignIn(
                                    paddle,
                                    current.guest(paddle).map(WebGuest::name).orElse(""),
                                    tokens.get(paddle),
                                    codes.get(paddle).text()))
                            .toList());
        });
    }

    private CompletableFuture<String> sendTokens(Map<Integer, String> batch) {
        JsonArray tokens = Json.array(
                batch.entrySet(), one -> Json.object("paddle", one.getKey(), "tokenHash", Tokens.hash(one.getValue())));
        return call(RequestKind.ADD_TOKENS, Json.object("tokens", tokens));
    }

    /**
     * Returns a paddle's short code, and gives it one if it has none.
     *
     * @param renew true to replace the code; phones that are signed in stay so
     * @param newToken supplies unpredictable tokens
     */
    public CompletableFuture<ShortCode> shortCode(int paddle, boolean renew, Supplier<String> newToken) {
        return issueCodes(List.of(paddle), renew, newToken).thenApply(codes -> codes.get(paddle));
    }

    /** Returns the short codes of the paddles that stand for a single bill, and fails if none of them does. */
    private CompletableFuture<Map<Integer, ShortCode>> issueCodes(
            List<Integer> paddles, boolean replace, Supplier<String> newToken) {
        return name.afterClaim(ledgerReader::read).thenCompose(ledger -> {
            Map<Integer, ShortCode> proposed = new LinkedHashMap<>();
            paddles.stream()
                    .filter(paddle -> ledger.guests(paddle).size() <= 1)
                    .forEach(paddle -> proposed.put(paddle, ShortCode.from(newToken.get())));
            JsonArray asked = Json.array(proposed.keySet(), paddle -> Json.object("paddle", paddle));
            return inBatches(
                            proposed,
                            WebLimits.TOKENS_PER_REQUEST_MAX,
                            batch -> call(
                                    RequestKind.ISSUE_CODES,
                                    Json.object("shortCodes", ShortCode.toJson(batch), "replace", replace)))
                    .thenCompose(nothing -> call(RequestKind.SHORT_CODES, Json.object("paddles", asked)))
                    .thenCompose(body -> {
                        Map<Integer, ShortCode> codes = ReplyJson.parse(body, ShortCode::allWithin);
                        if (codes.isEmpty() && !paddles.isEmpty()) {
                            throw new RefusedException(whyNoToken(paddles.get(0), ledger));
                        }
                        return directory
                                .readCurrent()
                                .thenCompose(current -> listNames(codes.keySet(), ledger, current))
                                .thenApply(nothing -> codes);
                    });
        });
    }

    /**
     * The ring does not know a name that was given only in a sale. Such a name is put on the guest list, so that the
     * phone shows it and bids under it in the other sales too.
     */
    private CompletableFuture<Void> listNames(Set<Integer> paddles, Ledger ledger, WebDirectory current) {
        List<Changes.Listed> unnamed = paddles.stream()
                .filter(paddle -> current.guest(paddle)
                        .filter(guest -> guest.name().isEmpty())
                        .isPresent())
                .map(paddle -> new Changes.Listed(paddle, holderName(ledger, paddle)))
                .filter(listed -> !listed.name().isEmpty())
                .toList();
        try {
            return unnamed.isEmpty()
                    ? CompletableFuture.completedFuture(null)
                    : ledgerWriter
                            .record(ledger.changes().guestList(unnamed), "named for a sign-in code")
                            .thenApply(named -> null);
        } catch (LedgerException e) {
            throw new RefusedException(e.getMessage());
        }
    }

    private static String holderName(Ledger ledger, int paddle) {
        return ledger.unmerged().guests(paddle).stream()
                .map(Guest::name)
                .findFirst()
                .orElse("");
    }

    private static String whyNoToken(int paddle, Ledger ledger) {
        int holders = ledger.guests(paddle).size();
        return holders > 1
                ? "paddle " + paddle + " belongs to " + holders
                        + " guests; give them the same name if they are one person, or use another paddle"
                : "paddle " + paddle + " cannot sign in; use a paddle from 1 to 500, or one that a guest was given"
                        + " at check-in";
    }

    /** Bars the holder of a paddle from bidding by phone, or lifts the bar. A bar ends maxima, but bids stand. */
    public CompletableFuture<Void> block(int paddle, boolean blocked) {
        return name.afterClaim(() -> call(RequestKind.BLOCK, Json.object("paddle", paddle, "blocked", blocked)))
                .thenApply(body -> null);
    }

    /** Revokes a paddle's tokens and short code, which signs out its phones and invalidates its printed cards. */
    public CompletableFuture<Void> signOut(int paddle) {
        return name.afterClaim(() -> call(RequestKind.SIGN_OUT, Json.object("paddle", paddle)))
                .thenApply(body -> null);
    }

    /**
     * Sets the pictures of some lots, and keeps those of the others.
     *
     * @param idsByLot the picture's ID for each lot, or an empty string to remove its picture
     */
    public CompletableFuture<Void> setPictures(String saleOrItemId, Map<String, String> idsByLot) {
        List<LotPicture> pictures = idsByLot.entrySet().stream()
                .map(lot -> new LotPicture(saleOrItemId, lot.getKey(), lot.getValue()))
                .toList();
        return name.afterClaim(() -> inBatches(
                pictures,
                WebLimits.PICTURES_PER_REQUEST_MAX,
                batch -> call(RequestKind.PICTURES, Json.object("pictures", Json.array(batch, LotPicture::toJson)))));
    }

    /** Changes the profile of a hosted event. */
    public CompletableFuture<Void> changeEvent(EventChange change) {
        return call(RequestKind.EVENT, change.toJson()).thenApply(body -> null);
    }

    private static <V> CompletableFuture<Void> inBatches(
            Map<Integer, V> all, int size, Function<Map<Integer, V>, CompletableFuture<String>> send) {
        return inBatches(List.copyOf(new TreeSet<>(all.keySet())), size, paddles -> {
            Map<Integer, V> batch = new TreeMap<>();
            paddles.forEach(paddle -> batch.put(paddle, all.get(paddle)));
            return send.apply(batch);
        });
    }

    /** Sends one batch after the other, and stops at the first that fails. */
    private static <T> CompletableFuture<Void> inBatches(
            List<T> all, int size, Function<List<T>, CompletableFuture<String>> send) {
        CompletableFuture<String> sent = CompletableFuture.completedFuture("");
        for (int from = 0; from < all.size(); from += size) {
            List<T> batch = all.subList(from, Math.min(all.size(), from + size));
            sent = sent.thenCompose(previous -> send.apply(batch));
        }
        return sent.thenApply(body -> null);
    }

    private CompletableFuture<String> call(RequestKind kind, JsonObject argument) {
        return calls.call(kind, argument.toString());
    }
}
