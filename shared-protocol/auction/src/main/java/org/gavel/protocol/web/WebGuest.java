package org.gavel.protocol.web;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.EntryJson;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * A guest who may bid from a phone.
 *
 * @param uid the ID under which the guest's bids and bills are recorded
 * @param paddle the guest's paddle in all sales
 * @param name the name, or an empty string for a paddle that nobody has named
 * @param blocked true if a clerk has barred the guest from bidding by phone
 * @param tokenHashes the hashes of the tokens that sign the guest in, oldest first
 */
public record WebGuest(Uid uid, int paddle, String name, boolean blocked, List<String> tokenHashes) {
    public WebGuest {
        tokenHashes = List.copyOf(tokenHashes);
    }

    public WebGuest withName(String other) {
        return new WebGuest(uid, paddle, other, blocked, tokenHashes);
    }

    public WebGuest withBlocked(boolean isBlocked) {
        return new WebGuest(uid, paddle, name, isBlocked, tokenHashes);
    }

    public WebGuest withTokenHashes(List<String> hashes) {
        return new WebGuest(uid, paddle, name, blocked, hashes);
    }

    public JsonObject toJson() {
        return Json.object(
                "uid",
                uid.toString(),
                "paddle",
                paddle,
                "name",
                name,
                "blocked",
                blocked ? true : null,
                "tokens",
                Json.array(tokenHashes, hash -> hash));
    }

    /** Reads the field {@code paddle} of an object. */
    public static int paddleIn(JsonFields in) throws MalformedException {
        long paddle = in.number("paddle");
        if (paddle < 1 || paddle > SaleWord.PADDLE_MAX) {
            throw new MalformedException("a paddle is a number from 1 to " + SaleWord.PADDLE_MAX);
        }
        return (int) paddle;
    }

    /** Reads what {@link #toJson} wrote. */
    public static WebGuest fromJson(JsonFields in) throws MalformedException {
        List<String> hashes = new ArrayList<>();
        for (JsonElement hash : in.array("tokens", WebLimits.TOKENS_PER_GUEST_MAX)) {
            hashes.add(Tokens.checkHash(hash.isJsonPrimitive() ? hash.getAsString() : ""));
        }
        return new WebGuest(
                in.uid("uid"),
                (int) in.number("paddle"),
                in.text("name", EntryJson.TEXT_CHARS_MAX),
                in.flagOr("blocked", false),
                hashes);
    }
}
