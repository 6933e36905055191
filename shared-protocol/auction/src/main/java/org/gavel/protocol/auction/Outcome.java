package org.gavel.protocol.auction;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.gavel.protocol.auction.codec.FlatJsonWriter;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * What one committed entry of an auction did: the answer to whoever submitted it and the event for everybody else.
 *
 * @param type        {@code open, join, leave, bid, maximum, close, closed, cancel, cancelled, config, empty, unknown}; {@code closed} and
 *                    {@code cancelled} occur once and only accepted, so nobody can take a void close for the end
 * @param result      what became of it
 * @param by          the client whose command it was, or NOBODY for the auctioneer
 * @param name        of that client
 * @param amountCents of a bid, else 0; for a maximum, the bid that it has placed
 * @param standing    after this entry
 * @param sold        of a close: there is a winner, who is the standing's leader
 * @param why         why it was rejected, void, cancelled or not sold; otherwise {@link Reason#NONE}
 * @param leadingBid  of the end: the command that made the highest bid, by which a client knows its own; else NONE
 * @param lot         number of the lot that it concerns, whose standing this is then; empty in an auction of one item
 * @param paddle      of whoever leads that lot, else 0
 * @param details     what maxima and buy now add
 */
public record Outcome(String type, Result result, Uid by, String name, long amountCents, Standing standing, boolean sold, Reason why,
                      CommandId leadingBid, String lot, int paddle, BidDetails details) {
    public static final String LEADER_SESSION = "leaderSession";
    public static final String LEADER_SEQUENCE = "leaderSequence";
    private static final int TEXT_CHARS_MAX = 4_000;

    /** What became of a command. */
    public enum Result {
        /** It took effect. */
        ACCEPTED("accepted"),
        /** A rule forbids it; nothing changed; the reason says what would do. */
        REJECTED("rejected"),
        /** It came too early or a second time and concerns nobody; nothing changed. */
        VOID("void");

        private final String word;

        Result(String word) {
            this.word = word;
        }

        /** As in JSON. */
        public String word() {
            return word;
        }

        static Result ofWord(String word) {
            for (Result result : values()) {
                if (result.word.equals(word)) {
                    return result;
                }
            }
            return null;
        }
    }

    /** Creates an outcome that has no leading bid and whose reason is only text. */
    public static Outcome of(String type, Result result, Uid by, String name, long amountCents, Standing standing, boolean sold, String reason) {
        return new Outcome(type, result, by, name, amountCents, standing, sold, Reason.ofText(reason), CommandId.NONE, "", 0, BidDetails.NONE);
    }

    /** Of an entry that concerns the group and not the auction. */
    public static Outcome config() {
        return Outcome.of("config", Result.ACCEPTED, Uid.NOBODY, "", 0, Standing.NONE, false, "");
    }

    /** Returns the reason as a sentence, or an empty string if there is none. */
    public String reason() {
        return why.sentence();
    }

    /** Returns the {@link #type} as a constant. */
    public EntryKind kind() {
        return EntryKind.of(type);
    }

    public boolean accepted() {
        return result == Result.ACCEPTED;
    }

    /** Returns the lines that this entry adds to the price history, oldest first. The last one is winning. */
    public List<PlacedBid> placedBids() {
        if (!accepted() || !EntryKind.BID.is(type)) {
            return List.of();
        }
        PlacedBid winning = new PlacedBid(standing.leader().toString(), standing.leaderName(), paddle,
                standing.priceCents(), !standing.leader().equals(by));
        return details.outbid() == null ? List.of(winning) : List.of(details.outbid(), winning);
    }

    /** Of an accepted close: who has won, or NOBODY. */
    public Uid winner() {
        return sold ? standing.leader() : Uid.NOBODY;
    }

    public String winnerName() {
        return sold ? standing.leaderName() : "";
    }

    /** True for the one entry after which nothing can happen. */
    public boolean isEnd() {
        return EntryKind.CLOSED.is(type) || EntryKind.CANCELLED.is(type);
    }

    /** UTF-8 JSON, without white space. */
    public byte[] toJson() {
        return write(new FlatJsonWriter());
    }

    /** Returns the same bytes as {@link #toJson()}, and uses the caller's buffer as working space. */
    public byte[] toJson(byte[] buffer) {
        return write(new FlatJsonWriter(buffer));
    }

    private byte[] write(FlatJsonWriter json) {
        json.field("type", type);
        if (EntryKind.CONFIG.is(type) || EntryKind.EMPTY.is(type)) {
            return json.bytes();
        }
        json.field("result", result.word());
        if (!lot.isEmpty()) {
            json.field("lot", lot);
        }
        if (paddle != 0) {
            json.field("paddle", paddle);
        }
        if (!by.isNobody()) {
            json.field("by", by).field("name", name);
        }
        if (EntryKind.BID.is(type)) {
            json.field("amountCents", amountCents);
        }
        if (isEnd()) {
            json.field("sold", sold).field("winner", winner()).field("winnerName", winnerName());
        }
        json.field("priceCents", standing.priceCents()).field("leader", standing.leader()).field("leaderName", standing.leaderName())
                .field("minimumCents", standing.minimumCents()).field("bids", standing.bids()).field("endsAtMs", standing.endsAtMs());
        if (!leadingBid.equals(CommandId.NONE)) {
            json.field(LEADER_SESSION, new Uid(leadingBid.session())).field(LEADER_SEQUENCE, leadingBid.sequence());
        }
        details.writeTo(json);
        why.writeTo(json);
        return json.bytes();
    }

    /** Reads what {@link #toJson} wrote; fields that are missing have their empty value, unknown ones are ignored. */
    public static Outcome fromJson(byte[] json) throws MalformedException {
        JsonFields in = JsonFields.parse(json, "the outcome");
        Result result = Result.ofWord(in.textOr("result", TEXT_CHARS_MAX, "accepted"));
        if (text(in, "type").isEmpty() || result == null) {
            throw new MalformedException("the outcome has no type, or an unknown result");
        }
        Standing standing = new Standing(number(in, "priceCents"), uid(in, "leader"), text(in, "leaderName"), number(in, "minimumCents"), number(in, "bids"),
            number(in, "endsAtMs"));
        long sequence = number(in, LEADER_SEQUENCE);
        CommandId leadingBid = sequence == 0 ? CommandId.NONE : new CommandId(standing.leader(), uid(in, LEADER_SESSION).value(), sequence);
        return new Outcome(text(in, "type"), result, uid(in, "by"), text(in, "name"), number(in, "amountCents"), standing, in.flagOr("sold", false), Reason.fromJson(in),
            leadingBid, text(in, "lot"), (int) number(in, "paddle"), BidDetails.fromJson(in));
    }

    /** The same from text. */
    public static Outcome fromJson(String json) throws MalformedException {
        return fromJson(json.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(JsonFields in, String field) throws MalformedException {
        return in.textOr(field, TEXT_CHARS_MAX, "");
    }

    private static long number(JsonFields in, String field) throws MalformedException {
        return in.numberOr(field, 0L);
    }

    private static Uid uid(JsonFields in, String field) throws MalformedException {
        String hex = text(in, field);
        try {
            return hex.isEmpty() ? Uid.NOBODY : Uid.parseHex(hex);
        } catch (NumberFormatException e) {
            throw new MalformedException("the outcome contains an ID that is not hexadecimal", e);
        }
    }
}
