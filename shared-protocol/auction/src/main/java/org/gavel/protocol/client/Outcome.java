package org.gavel.protocol.client;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.gavel.protocol.auction.BidDetails;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.Undone;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.MalformedException;

/**
 * What an entry of an auction's log led to: a flat JSON object, kept as the bytes that arrived and read when first asked for more than its
 * type. Tens of thousands pass a client each second, and most are never looked at; hence no general JSON reader here.
 */
public final class Outcome {
    /** Value of a number that the outcome does not name; all that it does name are 0 or more. */
    public static final long ABSENT = -1;

    private static final byte[] BID_PREFIX = "{\"type\":\"bid\"".getBytes(StandardCharsets.UTF_8);
    private static final byte[] ACCEPTED_BID_PREFIX = "{\"type\":\"bid\",\"result\":\"accepted\"".getBytes(StandardCharsets.UTF_8);

    private final byte[] bytes;
    private FlatJson fields;

    private Outcome(byte[] bytes) {
        this.bytes = bytes;
    }

    /** An outcome from its JSON text. */
    public static Outcome of(String json) {
        return of(json.getBytes(StandardCharsets.UTF_8));
    }

    /** The same from UTF-8, which is kept and must not change. */
    public static Outcome of(byte[] json) {
        return new Outcome(json);
    }

    /** @param fields as {@link Json#object} takes them */
    public static Outcome ofFields(Object... fields) {
        return of(Json.object(fields).toString());
    }

    /** What the close must have been, from a snapshot taken behind it. */
    public static Outcome closedBy(Outcome snapshot) {
        return of(snapshot.why().addTo(Json.object("type", snapshot.text("state", "closed"), "result", "accepted", "sold", snapshot.sold(), "winner", snapshot.sold() ? snapshot.leader() : "",
            "winnerName", snapshot.sold() ? snapshot.leaderName() : "", "priceCents", snapshot.priceCents(), "leader", snapshot.leader(), "leaderName", snapshot.leaderName(),
            "bids", snapshot.bids(), "leaderSession", snapshot.text("leaderSession", ""), "leaderSequence", Math.max(0, snapshot.number("leaderSequence")),
            BidDetails.BUY_NOW_FIELD, snapshot.isBuyNow() ? true : null, BidDetails.TIED_FIELD, snapshot.isTied() ? true : null,
            Reason.TEXT_FIELD, snapshot.reason())).toString());
    }

    /** What the bid that leads this lot must have been answered. */
    public static Outcome leading(LotState lot) {
        Standing standing = lot.standing();
        return ofFields("type", "bid", "result", "accepted", "lot", lot.lot().number(), "by", standing.leader().toString(), "amountCents", standing.priceCents(), "priceCents", standing.priceCents(),
            "leader", standing.leader().toString(), "leaderName", standing.leaderName(), "bids", standing.bids());
    }

    /** The answer of this library itself to a bid that cannot be sent any more. */
    public static Outcome tooLate(Reason reason, long priceCents) {
        return of(reason.addTo(Json.object("type", "bid", "result", "rejected", "priceCents", priceCents == ABSENT ? null : priceCents)).toString());
    }

    /** Returns the answer as the sender of the command sees it: for a malformed command, the reason names the mistake. */
    public Outcome asAnswerTo(byte[] command) {
        if (isBid() || !ReasonCode.MALFORMED_COMMAND.code().equals(reasonCode())) {
            return this;
        }
        return of(ReasonSentences.addTo(bytes, Reason.ofMalformed(command)));
    }

    /** True for the outcome of a bid, without reading the rest. */
    public boolean isBid() {
        return startsWith(BID_PREFIX);
    }

    private boolean startsWith(byte[] prefix) {
        return bytes.length > prefix.length && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** open, join, leave, bid, maximum, closed, cancelled, config or empty; "unreadable" if these bytes are no flat JSON object. */
    public String type() {
        return text("type", "");
    }

    /** Returns the {@link #type} as a constant. */
    public EntryKind kind() {
        return isBid() ? EntryKind.BID : EntryKind.of(type());
    }

    /** accepted, rejected or void; empty if the outcome has none. */
    public String result() {
        return startsWith(ACCEPTED_BID_PREFIX) ? "accepted" : text("result", "");
    }

    public boolean isAccepted() {
        return result().equals("accepted");
    }

    public boolean isRejected() {
        return result().equals("rejected");
    }

    /** Uid of the party that did it, 16 hex digits; empty if none. */
    public String by() {
        return text("by", "");
    }

    public String name() {
        return text("name", "");
    }

    public long amountCents() {
        return number("amountCents");
    }

    public long priceCents() {
        return number("priceCents");
    }

    public String leader() {
        return text("leader", "");
    }

    public String leaderName() {
        return text("leaderName", "");
    }

    /** Returns true for a buy-now, and for the close of a single item that was bought in that way. */
    public boolean isBuyNow() {
        return "true".equals(fields().text(BidDetails.BUY_NOW_FIELD, "false"));
    }

    /** Returns how many an accepted purchase bought of a lot with a fixed price, and 0 for any other outcome. */
    public int purchased() {
        return isBid() ? 0 : (int) Math.max(0, number(BidDetails.COUNT_FIELD));
    }

    /** Returns true for the close of a single item on which a later bid equalled the winning one. */
    public boolean isTied() {
        return "true".equals(fields().text(BidDetails.TIED_FIELD, "false"));
    }

    /**
     * Returns the lines that this entry adds to the price history, oldest first. An accepted bid adds one, or two if a
     * maximum has answered it, and the last one is winning. Anything else adds none.
     */
    public List<PlacedBid> placedBids() {
        if (!isBid() || !isAccepted()) {
            return List.of();
        }
        if (fields().text(BidDetails.OUTBID_FIELD, null) == null) { // The usual case needs no general parser.
            return List.of(new PlacedBid(leader(), leaderName(), (int) Math.max(0, number("paddle")), priceCents(), false));
        }
        try {
            return org.gavel.protocol.auction.Outcome.fromJson(bytes).placedBids();
        } catch (MalformedException e) {
            return List.of();
        }
    }

    /** Returns what an accepted undo took back. An outcome from before log format 8 does not say. */
    public Optional<Undone> undone() {
        try {
            return Optional.ofNullable(org.gavel.protocol.auction.Outcome.fromJson(bytes).details().undone());
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    /** Of an end: whether the highest bid was this command; other programs may bid under the same uid. */
    public boolean isLedBy(long session, long sequence) {
        return number("leaderSequence") == sequence && text("leaderSession", "").equals(new Uid(session).toString());
    }

    /** Number of the lot that it concerns; empty in an auction of one item. */
    public String lot() {
        return text("lot", "");
    }

    public long minimumCents() {
        return number("minimumCents");
    }

    public long bids() {
        return number("bids");
    }

    /** In auction time. */
    public long endsAtMs() {
        return number("endsAtMs");
    }

    /** A sentence, or null. */
    public String reason() {
        String reason = text("reason", null);
        return reason == null || reason.isEmpty() ? null : reason;
    }

    /**
     * Returns the stable code of the reason, such as {@code bid-too-low}. Programs should test the code, because the sentence may be reworded. It is null if there is
     * no reason, or if the reason is only text: a clerk's own words, a cancellation, or an outcome that was stored without a code.
     */
    public String reasonCode() {
        return fields().text(Reason.CODE_FIELD, null);
    }

    /** Returns the reason as data, or {@link Reason#NONE}. */
    public Reason why() {
        return reasonCode() == null ? Reason.ofText(fields().text(Reason.TEXT_FIELD, "")) : ReasonSentences.read(bytes, reasonCode());
    }

    /** Uid of the winner, empty if nobody won. */
    public String winner() {
        return text("winner", "");
    }

    public String winnerName() {
        return text("winnerName", "");
    }

    public boolean sold() {
        return "true".equals(fields().text("sold", "false"));
    }

    /** Any other text or number by its name, as text; {@code otherwise} if it is not there. */
    public String text(String name, String otherwise) {
        return name.equals(Reason.TEXT_FIELD) && reasonCode() != null ? why().sentence() : fields().text(name, otherwise);
    }

    /** Any other number by its name; {@link #ABSENT} if it is not there. */
    public long number(String name) {
        return fields().number(name, ABSENT);
    }

    /** The JSON as it came, with the sentence in {@code reason} added beside a {@code reasonCode}. */
    public String json() {
        return startsWith(ACCEPTED_BID_PREFIX) || reasonCode() == null ? new String(bytes, StandardCharsets.UTF_8) : ReasonSentences.addTo(bytes, why());
    }

    private FlatJson fields() {
        if (fields == null) {
            try {
                fields = FlatJson.read(bytes);
            } catch (MalformedException e) {
                fields = FlatJson.unreadable(e.getMessage());
            }
        }
        return fields;
    }

    @Override
    public String toString() {
        return json();
    }
}
