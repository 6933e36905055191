package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Asks for the newest lines of a history that lie between two places in the order.
 *
 * @param lot one lot's number, or empty for the whole auction
 * @param limit the size of the page, which is exceeded only to keep the lines of one entry together
 * @param reader the guest whose view a web node wants, or {@link Uid#NOBODY} for the public's; null for the client's
 *     own
 */
public record HistoryQuery(String auctionId, String lot, long afterSeq, long beforeSeq, int limit, Uid reader) {

    public static final int USUAL_LIMIT = 100;

    /** Such a page has about 100 kB. */
    public static final int LIMIT_MAX = 5_000;

    private static final int TEXT_CHARS_MAX = 200;

    public HistoryQuery {
        limit = Math.max(1, Math.min(limit, LIMIT_MAX));
    }

    /** Asks for the newest page of a lot, or of the whole auction if the number is empty. */
    public static HistoryQuery of(String auctionId, String lot) {
        return new HistoryQuery(auctionId, lot, -1, Long.MAX_VALUE, USUAL_LIMIT, null);
    }

    public HistoryQuery after(long seq) {
        return new HistoryQuery(auctionId, lot, seq, beforeSeq, limit, reader);
    }

    public HistoryQuery before(long seq) {
        return new HistoryQuery(auctionId, lot, afterSeq, seq, limit, reader);
    }

    public HistoryQuery limitedTo(int lines) {
        return new HistoryQuery(auctionId, lot, afterSeq, beforeSeq, lines, reader);
    }

    public HistoryQuery seenBy(Uid guest) {
        return new HistoryQuery(auctionId, lot, afterSeq, beforeSeq, limit, guest);
    }

    public JsonObject toJson() {
        return Json.object(
                "auctionId",
                auctionId,
                "lot",
                lot,
                "after",
                afterSeq,
                "before",
                beforeSeq == Long.MAX_VALUE ? null : beforeSeq,
                "limit",
                limit,
                "reader",
                reader == null ? null : reader.toString());
    }

    public static HistoryQuery fromJson(JsonFields json) throws MalformedException {
        return new HistoryQuery(
                json.text("auctionId", TEXT_CHARS_MAX),
                json.text("lot", TEXT_CHARS_MAX),
                json.number("after"),
                json.numberOr("before", Long.MAX_VALUE),
                (int) json.number("limit"),
                json.has("reader") ? json.uid("reader") : null);
    }
}
