package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.gavel.protocol.auction.codec.JsonBytes;
import org.gavel.protocol.identity.Sha256;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * A bid that a web node submits for a guest. The auction applies it at most once for each guest and key, whichever node
 * submits it.
 *
 * @param guest the guest's ID, which becomes the bidder
 * @param name the name under which the guest's first accepted bid admits them
 * @param key the hash of the guest's idempotency key, from {@link #hashOf}
 * @param lot the lot's number, which an auction of one item ignores
 * @param cents the amount, which for a purchase is the price of one
 * @param count how many a buy-now buys of a lot with a fixed price, all or none; otherwise 1
 */
public record RelayedBid(
        Uid guest, String name, int paddle, long key, BidKind kind, String lot, long cents, int count) {
    /** The type of the command, and of each of its outcomes that is not the outcome of a bid. */
    public static final String TYPE = "relay";

    private static final int KIND_CHARS_MAX = 20;
    /** Only a command that begins like this is a relayed bid, so that the others need not be parsed to find out. */
    private static final byte[] PREFIX = ("{\"type\":\"" + TYPE + "\",").getBytes(StandardCharsets.US_ASCII);

    /** Returns the hash by which an auction remembers an idempotency key. */
    public static long hashOf(String idempotencyKey) {
        return ByteBuffer.wrap(Sha256.of(idempotencyKey.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }

    /** Returns true if the command that begins at {@code start} is a relayed bid or the refusal of one. */
    public static boolean isRelayed(byte[] bytes, int start) {
        int end = start + PREFIX.length;
        return bytes.length > end && JsonBytes.startsWith(bytes, start, PREFIX);
    }

    /** Returns the relayed bid that a command holds. A malformed one, which the auction rejects, counts as none. */
    public static Optional<RelayedBid> in(byte[] command) {
        try {
            return isRelayed(command, 0) ? Optional.of(parse(command)) : Optional.empty();
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    /** Returns the command as it stands in the log. */
    public byte[] toBytes() {
        return JsonFields.bytes(toJson());
    }

    private JsonObject toJson() {
        return Json.object(
                "type",
                TYPE,
                "guest",
                guest.toString(),
                "name",
                name,
                "paddle",
                paddle,
                "key",
                new Uid(key).toString(),
                "kind",
                kind.type(),
                "lot",
                lot,
                "cents",
                cents,
                "count",
                count == 1 ? null : count);
    }

    /**
     * Returns the command that the auctioneer appends in place of this one if the guest may not bid. The web node's
     * session serves all guests, so it must get an answer in order and continue.
     *
     * @param why {@link ReasonCode#GUEST_BLOCKED} or {@link ReasonCode#UNKNOWN_GUEST}
     */
    public byte[] refusal(ReasonCode why) {
        return JsonFields.bytes(Json.add(toJson(), "refused", why.code()));
    }

    /** Reads a command that {@link #toBytes} wrote. */
    public static RelayedBid parse(byte[] body) throws MalformedException {
        return fromJson(JsonFields.parse(body, "the command"));
    }

    public static RelayedBid fromJson(JsonFields json) throws MalformedException {
        Uid guest = json.uid("guest");
        long paddle = json.number("paddle");
        if (guest.isNobody() || paddle < 1 || paddle > SaleWord.PADDLE_MAX) {
            throw new MalformedException("a relayed bid needs a guest and a paddle from 1 to " + SaleWord.PADDLE_MAX);
        }
        BidKind kind = BidKind.ofType(json.text("kind", KIND_CHARS_MAX));
        if (kind == null) {
            throw new MalformedException("a relayed bid must be a bid, a maximum or a buy-now");
        }
        return new RelayedBid(
                guest,
                json.text("name", Participant.NAME_CHARS_MAX),
                (int) paddle,
                json.hex("key"),
                kind,
                json.text("lot", SaleLot.NUMBER_CHARS_MAX),
                json.number("cents"),
                SaleWord.countIn(json));
    }

    /** Returns the guest's own command. */
    public AuctionCommand command() {
        return new AuctionCommand(
                kind.type(),
                name,
                cents,
                null,
                SaleWord.bid(kind, lot, cents, 0).times(count),
                0,
                null,
                null);
    }

    /** Returns a hash of what is asked for, which tells a repeat from another request with the same key. */
    public int fingerprint() {
        return (int) hashOf(kind.type() + " " + cents + (count == 1 ? "" : "x" + count) + " " + SaleLot.key(lot));
    }
}
