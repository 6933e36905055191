package org.gavel.node.server.state.event;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.Tokens;
import org.gavel.protocol.web.WebAddress;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.web.WebLimits;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** A change of the web directory. Its kind and its fields are those of the request that asks for it. */
public sealed interface WebChange {
    /** Returns the kind and the fields, as the log stores them. */
    JsonObject toJson();

    /** Returns true if applying the change again, however late, does no harm, so the ring need not keep its answer. */
    default boolean isIdempotent() {
        return false;
    }

    /** Admits a new guest, unless a guest already has this token. */
    record CheckIn(Uid uid, String name, String tokenHash, GuestContact contact) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.object(
                    "kind",
                    "check-in",
                    "uid",
                    uid.toString(),
                    "name",
                    name,
                    "tokenHash",
                    tokenHash,
                    "contact",
                    contact.toJson());
        }

        @Override
        public boolean isIdempotent() {
            return true;
        }
    }

    /** One token of an {@link AddTokens}. */
    record PaddleToken(int paddle, String tokenHash) {}

    /** Adds tokens. Paddles that neither belong to the room nor were allotted are skipped. */
    record AddTokens(List<PaddleToken> tokens) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.object(
                    "kind",
                    "add-tokens",
                    "tokens",
                    Json.array(tokens, one -> Json.object("paddle", one.paddle, "tokenHash", one.tokenHash)));
        }
    }

    /** Blocks or unblocks the holder of a paddle. */
    record Block(int paddle, boolean blocked) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.object("kind", "block", "paddle", paddle, "blocked", blocked);
        }
    }

    /** Replaces the contact details of some paddles. */
    record SetContacts(GuestContacts contacts) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.object("kind", "set-contacts", "contacts", contacts.toJson());
        }
    }

    /**
     * Gives short codes to paddles. Paddles that neither belong to the room nor were allotted are skipped.
     *
     * @param replace false to keep the code of a paddle that has one
     */
    record IssueCodes(Map<Integer, ShortCode> codes, boolean replace) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.object("kind", "issue-codes", "shortCodes", ShortCode.toJson(codes), "replace", replace);
        }
    }

    /** Gives a short code to the paddle that a token signs in, unless it has one. */
    record OwnCode(String tokenHash, ShortCode code) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.object("kind", "own-code", "tokenHash", tokenHash, "shortCode", code.digits());
        }

        @Override
        public boolean isIdempotent() {
            return true;
        }
    }

    /** Adds a token to a paddle if the short code is still that paddle's. */
    record CodeSignIn(int paddle, ShortCode code, String tokenHash) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.object("kind", "sign-in", "paddle", paddle, "shortCode", code.digits(), "tokenHash", tokenHash);
        }

        @Override
        public boolean isIdempotent() {
            return true;
        }
    }

    /** Revokes all tokens of a paddle, and its short code. */
    record SignOut(int paddle) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.object("kind", "sign-out", "paddle", paddle);
        }
    }

    /**
     * Revokes the token of a phone that has signed out, whether or not it signs anybody in yet.
     *
     * @param wholePaddle true to revoke the other tokens of its paddle too. A repeat finds no paddle, so it spares the
     *     tokens of later sign-ins.
     */
    record RevokeToken(String tokenHash, boolean wholePaddle) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.object(
                    "kind", "revoke-token", "tokenHash", tokenHash, "wholePaddle", wholePaddle ? true : null);
        }

        @Override
        public boolean isIdempotent() {
            return true;
        }
    }

    /** Publishes the address of a member of the view. */
    record Announce(WebAddress address, String nodeKey) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.add(address.toJson(), "kind", "web-address", "nodeKey", nodeKey.isEmpty() ? null : nodeKey);
        }

        @Override
        public boolean isIdempotent() {
            return true;
        }
    }

    /** Removes the address of a node that has restarted without one. */
    record Withdraw(Uid node) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.object("kind", "no-web-address", "node", node.toString());
        }

        @Override
        public boolean isIdempotent() {
            return true;
        }
    }

    /** Sets or removes the pictures of some lots. */
    record Pictures(List<LotPicture> pictures) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.object("kind", "pictures", "pictures", Json.array(pictures, LotPicture::toJson));
        }
    }

    /** Changes the profile of a hosted event. */
    record OfEvent(EventChange change) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.add(change.toJson(), "kind", "event");
        }
    }

    /** Reads what {@link #toJson} wrote. */
    static WebChange fromJson(JsonFields in) throws MalformedException {
        return read(in.text("kind", RingCommand.TEXT_CHARS_MAX), in);
    }

    /** Reads the fields of a change of this kind. */
    static WebChange read(String kind, JsonFields in) throws MalformedException {
        return switch (kind) {
            case "check-in" ->
                new CheckIn(in.uid("uid"), in.text("name", Names.CHARS_MAX), tokenHash(in), GuestContact.within(in));
            case "set-contacts" -> new SetContacts(GuestContacts.within(in));
            case "issue-codes" -> new IssueCodes(ShortCode.allWithin(in), in.flagOr("replace", false));
            case "own-code" -> new OwnCode(tokenHash(in), ShortCode.within(in));
            case "sign-in" -> new CodeSignIn(WebGuest.paddleIn(in), ShortCode.within(in), tokenHash(in));
            case "add-tokens" ->
                new AddTokens(in.list(
                        "tokens",
                        WebLimits.TOKENS_PER_REQUEST_MAX,
                        one -> new PaddleToken(WebGuest.paddleIn(one), tokenHash(one))));
            case "block" -> new Block(WebGuest.paddleIn(in), in.flagOr("blocked", true));
            case "sign-out" -> new SignOut(WebGuest.paddleIn(in));
            case "revoke-token" -> new RevokeToken(tokenHash(in), in.flagOr("wholePaddle", false));
            case "web-address" -> new Announce(WebAddress.fromJson(in), WebNodeKeys.keyIn(in));
            case "no-web-address" -> new Withdraw(in.uid("node"));
            case "pictures" ->
                new Pictures(in.list("pictures", WebLimits.PICTURES_PER_REQUEST_MAX, LotPicture::fromJson));
            case "event" -> new OfEvent(EventChange.fromJson(in));
            default -> throw new MalformedException("unknown change of the web directory");
        };
    }

    /** Reads the field {@code tokenHash}. */
    static String tokenHash(JsonFields in) throws MalformedException {
        return Tokens.checkHash(in.text("tokenHash", RingCommand.TEXT_CHARS_MAX));
    }
}
