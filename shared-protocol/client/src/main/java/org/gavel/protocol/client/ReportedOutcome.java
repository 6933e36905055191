package org.gavel.protocol.client;

import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.auction.BidDetails;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.HighBid;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.Undone;
import org.gavel.protocol.auction.codec.FlatJsonReader;
import org.gavel.protocol.auction.state.AuctionSnapshot;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.MalformedException;

/**
 * What a node has reported to a client: the {@link Outcome} of a log entry, a snapshot, or the stored result of an
 * auction. It keeps the JSON that arrived, and parses it when a field is first asked for, because tens of thousands of
 * bids pass a client each second and most are never looked at.
 *
 * <p>A text that the report lacks is empty, and a number is {@link #ABSENT}. IDs have 16 hex digits.
 */
public final class ReportedOutcome {
    /** Stands for a number that the report lacks. All real numbers are 0 or more. */
    public static final long ABSENT = -1;

    private static final byte[] BID_PREFIX = "{\"type\":\"bid\"".getBytes(StandardCharsets.UTF_8);
    private static final byte[] ACCEPTED_BID_PREFIX =
            "{\"type\":\"bid\",\"result\":\"accepted\"".getBytes(StandardCharsets.UTF_8);

    private final byte[] bytes;
    /** It is volatile because a report is handed from the client's thread to several others. */
    private volatile Map<String, Object> members;

    private ReportedOutcome(byte[] bytes) {
        this.bytes = bytes;
    }

    public static ReportedOutcome of(String json) {
        return of(json.getBytes(StandardCharsets.UTF_8));
    }

    /** Wraps UTF-8 JSON, which must not change afterwards. */
    public static ReportedOutcome of(byte[] json) {
        return new ReportedOutcome(json);
    }

    /** Creates a report from alternating names and values, as {@link Json#object} takes them. */
    public static ReportedOutcome ofFields(Object... fields) {
        return of(Json.object(fields).toString());
    }

    /** Returns what the close must have been, given a snapshot that was taken after it. */
    public static ReportedOutcome closedBy(ReportedOutcome snapshot) {
        JsonObject close = Json.object(
                "type", snapshot.status().word(),
                "result", "accepted",
                "sold", snapshot.sold(),
                "winner", snapshot.sold() ? snapshot.leader() : "",
                "winnerName", snapshot.sold() ? snapshot.leaderName() : "",
                "priceCents", snapshot.priceCents(),
                "leader", snapshot.leader(),
                "leaderName", snapshot.leaderName(),
                "bids", snapshot.bids(),
                "leaderSession", snapshot.text("leaderSession"),
                "leaderSequence", snapshot.count("leaderSequence"));
        Json.add(close, BidDetails.BUY_NOW_FIELD, snapshot.isBuyNow() ? true : null);
        Json.add(close, BidDetails.TIED_FIELD, snapshot.isTied() ? true : null, Reason.TEXT_FIELD, snapshot.reason());
        return of(snapshot.why().addTo(close).toString());
    }

    /** Returns the answer that the high bid of this lot must have had. */
    public static ReportedOutcome leading(LotState lot) {
        Standing standing = lot.standing();
        return ofFields(
                "type", "bid",
                "result", "accepted",
                "lot", lot.lot().number(),
                "by", standing.leader().toString(),
                "amountCents", standing.priceCents(),
                "priceCents", standing.priceCents(),
                "leader", standing.leader().toString(),
                "leaderName", standing.leaderName(),
                "bids", standing.bids());
    }

    /** Returns the client's own answer to a bid that can no longer be sent. */
    public static ReportedOutcome tooLate(Reason reason, long priceCents) {
        Long price = priceCents == ABSENT ? null : priceCents;
        return of(reason.addTo(Json.object("type", "bid", "result", "rejected", "priceCents", price))
                .toString());
    }

    /** Returns the answer as the sender sees it. For a malformed command, the reason names the mistake. */
    public ReportedOutcome asAnswerTo(byte[] command) {
        return isBid() || !hasReason(ReasonCode.MALFORMED_COMMAND)
                ? this
                : of(ReasonSentences.addTo(bytes, Reason.ofMalformed(command)));
    }

    /** Returns true for the outcome of a bid, without parsing it. */
    public boolean isBid() {
        return startsWith(BID_PREFIX);
    }

    /** Returns the kind of entry, which is {@link EntryKind#UNREADABLE} if the report is no JSON object. */
    public EntryKind kind() {
        return isBid() ? EntryKind.BID : EntryKind.of(typeWord());
    }

    /** Returns the step of a sale that the entry takes or rejects, or {@link SaleAction#UNKNOWN} if it is none. */
    public SaleAction action() {
        return SaleAction.of(typeWord());
    }

    String typeWord() {
        return text("type");
    }

    /** Returns true if the entry took effect. One that came too early or twice is neither accepted nor rejected. */
    public boolean isAccepted() {
        return startsWith(ACCEPTED_BID_PREFIX) || hasResult(Outcome.Result.ACCEPTED);
    }

    public boolean isRejected() {
        return !startsWith(ACCEPTED_BID_PREFIX) && hasResult(Outcome.Result.REJECTED);
    }

    private boolean hasResult(Outcome.Result result) {
        return text("result").equals(result.word());
    }

    /** Returns the ID of the client whose command it was. */
    public String by() {
        return text("by");
    }

    /** Returns the name of the client whose command it was. */
    public String name() {
        return text("name");
    }

    /** Returns the number of the lot, which is empty in an auction of one item. */
    public String lot() {
        return text("lot");
    }

    public long amountCents() {
        return number("amountCents");
    }

    public long priceCents() {
        return number("priceCents");
    }

    public long minimumCents() {
        return number("minimumCents");
    }

    public long bids() {
        return number("bids");
    }

    /** Returns the end by the auction's clock. */
    public long endsAtMs() {
        return number("endsAtMs");
    }

    /** Returns the ID of the high bidder. */
    public String leader() {
        return text("leader");
    }

    public String leaderName() {
        return text("leaderName");
    }

    /** Returns the paddle of the high bidder, or 0. */
    public int paddle() {
        return (int) count("paddle");
    }

    public boolean sold() {
        return flag("sold");
    }

    /** Returns the ID of the buyer. */
    public String winner() {
        return text("winner");
    }

    public String winnerName() {
        return text("winnerName");
    }

    /** Returns true for a buy-now, and for the close of a single item that was bought in that way. */
    public boolean isBuyNow() {
        return flag(BidDetails.BUY_NOW_FIELD);
    }

    /** Returns true for the close of a single item on which a later bid equalled the winning one. */
    public boolean isTied() {
        return flag(BidDetails.TIED_FIELD);
    }

    /** Returns how many an accepted purchase bought of a lot with a fixed price, and 0 for any other outcome. */
    public int purchased() {
        return isBid() ? 0 : (int) count(BidDetails.COUNT_FIELD);
    }

    /**
     * Returns the lines that this entry adds to the price history, oldest first. An accepted bid adds one, or two if a
     * maximum has answered it, and the last one is winning. Anything else adds none.
     */
    public List<PlacedBid> placedBids() {
        if (!isBid() || !isAccepted()) {
            return List.of();
        }
        return has(BidDetails.OUTBID_FIELD)
                ? whole().map(Outcome::placedBids).orElse(List.of())
                : List.of(new PlacedBid(leader(), leaderName(), paddle(), priceCents(), false));
    }

    /** Returns what an accepted undo took back. An outcome from before log format 8 does not say. */
    public Optional<Undone> undone() {
        return whole().map(outcome -> outcome.details().undone());
    }

    /** Returns true if this command made the highest bid of an ended auction. Programs may share a bidder's ID. */
    public boolean isLedBy(long session, long sequence) {
        return number("leaderSequence") == sequence && text("leaderSession").equals(new Uid(session).toString());
    }

    /** Returns the number of the last event that a stored result includes, or 0. */
    public long seq() {
        return count("seq");
    }

    /** Returns the auction's time in a snapshot, or 0. */
    public long timeMs() {
        return count("timeMs");
    }

    /** Returns the state of the auction in a snapshot. */
    public AuctionStatus status() {
        return has("state") ? AuctionStatus.of(text("state")) : AuctionStatus.PENDING;
    }

    /** Returns true for the snapshot of a sale of many lots. */
    public boolean isSale() {
        return has("sale");
    }

    /** Returns true for a snapshot that may hold a maximum bid. */
    public boolean mayHoldMaximum() {
        return isSale() || has(HighBid.MAXIMUM_FIELD) || has(AuctionSnapshot.GUESTS_FIELD);
    }

    /** Returns the reason as a sentence, or null. */
    public String reason() {
        String reason = reasonCode() == null ? text(Reason.TEXT_FIELD) : why().sentence();
        return reason.isEmpty() ? null : reason;
    }

    /**
     * Returns the stable code of the reason, such as {@code bid-too-low}. Programs should test the code, because the
     * sentence may be reworded. It is null if there is no reason, or if the reason is only text: a clerk's own words, a
     * cancellation, or an outcome that was stored without a code.
     */
    public String reasonCode() {
        return has(Reason.CODE_FIELD) ? text(Reason.CODE_FIELD) : null;
    }

    public boolean hasReason(ReasonCode code) {
        return code.code().equals(reasonCode());
    }

    /** Returns the reason as data, or {@link Reason#NONE}. */
    public Reason why() {
        return reasonCode() == null
                ? Reason.ofText(text(Reason.TEXT_FIELD))
                : ReasonSentences.read(bytes, reasonCode());
    }

    /** Returns the JSON as it came, with the sentence in {@code reason} added beside a {@code reasonCode}. */
    public String json() {
        return startsWith(ACCEPTED_BID_PREFIX) || reasonCode() == null
                ? new String(bytes, StandardCharsets.UTF_8)
                : ReasonSentences.addTo(bytes, why());
    }

    @Override
    public String toString() {
        return json();
    }

    private Optional<Outcome> whole() {
        try {
            return Optional.of(Outcome.fromJson(bytes));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    private boolean startsWith(byte[] prefix) {
        return bytes.length > prefix.length && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
    }

    private boolean has(String name) {
        return member(name) != null;
    }

    private boolean flag(String name) {
        return Boolean.TRUE.equals(member(name));
    }

    private String text(String name) {
        return member(name) instanceof String text ? text : "";
    }

    private long number(String name) {
        return member(name) instanceof Long number ? number : ABSENT;
    }

    private long count(String name) {
        return Math.max(0, number(name));
    }

    private Object member(String name) {
        Map<String, Object> known = members;
        if (known == null) {
            try {
                known = FlatJsonReader.members(bytes);
            } catch (MalformedException e) {
                known = Map.of("type", EntryKind.UNREADABLE.word(), Reason.TEXT_FIELD, e.getMessage());
            }
            members = known;
        }
        return known.get(name);
    }
}
