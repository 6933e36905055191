package org.gavel.protocol.client;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.gavel.protocol.client.requests.LedgerReader;
import org.gavel.protocol.client.requests.LedgerWriter;
import org.gavel.protocol.client.requests.NameClaim;
import org.gavel.protocol.client.requests.ServerCalls;
import org.gavel.protocol.client.requests.WebDirectoryReader;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.SignIn;
import org.gavel.protocol.web.Tokens;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.web.WebLimits;
import org.gavel.protocol.wire.Json;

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

    WebCalls(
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

    /** Gives a new guest the next paddle. If the token is known, it returns that token's guest and changes nothing. */
    public CompletableFuture<WebGuest> checkIn(String guestName, String token) {
        if (!Tokens.isWellFormed(token)) {
            return CompletableFuture.failedFuture(
                    new RefusedException("a token must be 22 to 128 characters of base64url"));
        }
        return call("check-in", Json.object("name", guestName, "tokenHash", Tokens.hash(token)))
                .thenApply(body -> WebDirectoryReader.parse(body, WebGuest::fromJson));
    }

    /** Publishes the address at which a node serves phones, until it announces another or leaves the ring. */
    public CompletableFuture<Void> announce(Uid node, String url) {
        return call("web-address", Json.object("node", node.toString(), "url", url))
                .thenApply(body -> null);
    }

    /**
     * Adds a token for each paddle, and returns them in the same order. A paddle is left out if it stands for no single
     * bill, because several guests hold it or because it is above the room's paddles and was not allotted by the ring.
     *
     * @param newToken supplies unpredictable tokens
     */
    public CompletableFuture<List<SignIn>> addTokens(List<Integer> paddles, Supplier<String> newToken) {
        return name.afterClaim(ledgerReader::read).thenCompose(ledger -> {
            List<Integer> unshared = paddles.stream()
                    .distinct()
                    .filter(paddle -> ledger.guests(paddle).size() <= 1)
                    .toList();
            List<SignIn> wanted = unshared.stream()
                    .map(paddle -> new SignIn(paddle, holderName(ledger, paddle), newToken.get()))
                    .toList();
            return inBatches(wanted, WebLimits.TOKENS_PER_REQUEST_MAX, this::sendTokens)
                    .thenCompose(nothing -> directory.readCurrent())
                    .thenCompose(current -> finishTokens(paddles, wanted, ledger, current));
        });
    }

    private static String holderName(Ledger ledger, int paddle) {
        return ledger.guests(paddle).stream().map(Guest::name).findFirst().orElse("");
    }

    private CompletableFuture<String> sendTokens(List<SignIn> batch) {
        JsonArray tokens =
                Json.array(batch, one -> Json.object("paddle", one.paddle(), "tokenHash", Tokens.hash(one.token())));
        return call("add-tokens", Json.object("tokens", tokens));
    }

    /**
     * The ring does not know a name that was given only in a sale. Such a name is put on the guest list, so that the
     * phone shows it and bids under it in the other sales too.
     */
    private CompletableFuture<List<SignIn>> finishTokens(
            List<Integer> paddles, List<SignIn> wanted, Ledger ledger, WebDirectory current) {
        List<SignIn> added = new ArrayList<>();
        List<Changes.Listed> unnamed = new ArrayList<>();
        for (SignIn signIn : wanted) {
            current.guestOfToken(signIn.token()).ifPresent(guest -> {
                added.add(signIn);
                if (guest.name().isEmpty() && !signIn.name().isEmpty()) {
                    unnamed.add(new Changes.Listed(signIn.paddle(), signIn.name()));
                }
            });
        }
        if (added.isEmpty() && !paddles.isEmpty()) {
            throw new RefusedException(whyNoToken(paddles.get(0), ledger));
        }
        try {
            return unnamed.isEmpty()
                    ? CompletableFuture.completedFuture(List.copyOf(added))
                    : ledgerWriter
                            .record(ledger.changes().guestList(unnamed), "named for a sign-in code")
                            .thenApply(named -> List.copyOf(added));
        } catch (LedgerException e) {
            throw new RefusedException(e.getMessage());
        }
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
        return name.afterClaim(() -> call("block", Json.object("paddle", paddle, "blocked", blocked)))
                .thenApply(body -> null);
    }

    /** Revokes all tokens of a paddle, which signs out its phones and invalidates its printed cards. */
    public CompletableFuture<Void> signOut(int paddle) {
        return name.afterClaim(() -> call("sign-out", Json.object("paddle", paddle)))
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
                batch -> call("pictures", Json.object("pictures", Json.array(batch, LotPicture::toJson)))));
    }

    /** Changes the profile of a hosted event. */
    public CompletableFuture<Void> changeEvent(EventChange change) {
        return call("event", change.toJson()).thenApply(body -> null);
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

    private CompletableFuture<String> call(String kind, JsonObject argument) {
        return calls.call(kind, argument.toString());
    }
}
