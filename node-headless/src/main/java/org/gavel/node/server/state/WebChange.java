package org.gavel.node.server.state;

import com.google.gson.JsonObject;
import java.util.List;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.LotPicture;
import org.gavel.protocol.web.Tokens;
import org.gavel.protocol.web.WebAddress;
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
    record CheckIn(Uid uid, String name, String tokenHash) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.object("kind", "check-in", "uid", uid.toString(), "name", name, "tokenHash", tokenHash);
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

    /** Revokes all tokens of a paddle. */
    record SignOut(int paddle) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.object("kind", "sign-out", "paddle", paddle);
        }
    }

    /** Publishes the address of a member of the view. */
    record Announce(WebAddress address) implements WebChange {
        @Override
        public JsonObject toJson() {
            return Json.add(address.toJson(), "kind", "web-address");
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
            case "check-in" -> new CheckIn(in.uid("uid"), in.text("name", Names.CHARS_MAX), tokenHash(in));
            case "add-tokens" ->
                new AddTokens(in.list(
                        "tokens",
                        WebLimits.TOKENS_PER_REQUEST_MAX,
                        one -> new PaddleToken(paddle(one), tokenHash(one))));
            case "block" -> new Block(paddle(in), in.flagOr("blocked", true));
            case "sign-out" -> new SignOut(paddle(in));
            case "web-address" -> new Announce(WebAddress.fromJson(in));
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

    private static int paddle(JsonFields in) throws MalformedException {
        long paddle = in.number("paddle");
        if (paddle < 1 || paddle > SaleWord.PADDLE_MAX) {
            throw new MalformedException("a paddle is a number from 1 to " + SaleWord.PADDLE_MAX);
        }
        return (int) paddle;
    }
}
