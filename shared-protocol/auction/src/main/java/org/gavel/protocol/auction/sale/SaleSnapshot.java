package org.gavel.protocol.auction.sale;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The state of a sale's lots at one position in its log.
 *
 * @param begun true once the sale has begun
 * @param pausedAtMs the auction time at which the sale was paused, or -1
 * @param front the key of the lot that was opened last, or empty
 * @param bids the number of accepted bids and purchases on all lots, excluding those that were undone
 * @param soldCents the sum of the prices of the sold lots and the purchases
 * @param clerks the clerks in addition to the organiser
 * @param deskClosed true if nobody can become a clerk without being admitted
 * @param lots the lots in list order
 * @param rules the rules that apply to the next entry
 * @param closing the keys of the lots that a clerk has closed and that the clock has yet to sell or pass
 * @param closesAtMs the closing time that a clerk last set, in ms since 1970; or 0. Once the sale has begun, only the
 *     ends of its lots tell when it closes.
 * @param bills see {@link Amendments#bills}
 * @param claims by lot key, for each lot of a timed or silent sale that was sold under {@link RuleSet#FORMAT_21}
 */
public record SaleSnapshot(
        boolean begun,
        long pausedAtMs,
        String front,
        long bids,
        long soldCents,
        List<Uid> clerks,
        boolean deskClosed,
        List<LotState> lots,
        RuleSet rules,
        List<String> closing,
        long closesAtMs,
        Map<Integer, Integer> bills,
        Map<String, WinnersClaim> claims,
        SaleNews news) {
    static final int CLERKS_MAX = Bidders.PARTICIPANTS_MAX;
    /** A number can grow when it is put in lower case. */
    static final int KEY_CHARS_MAX = SaleLot.NUMBER_CHARS_MAX * 4;

    /** Returns what is kept of a finished sale. Its rules are named only if they affect the bills. */
    public SaleSnapshot asRecord() {
        return new SaleSnapshot(
                begun,
                pausedAtMs,
                front,
                bids,
                soldCents,
                clerks,
                deskClosed,
                lots.stream()
                        .map(lot -> lot.settled()
                                .withMaximum(keepsMaximum(lot) ? lot.maximumCents() : 0)
                                .withLot(lot.lot().asRecord(rules)))
                        .toList(),
                rules.includes(RuleSet.FORMAT_21) ? rules : RuleSet.FORMAT_7,
                List.of(),
                0,
                Map.of(),
                claims,
                news);
    }

    /** The desk may still sell a passed lot, at the price that a clerk's accept would have given. */
    private boolean keepsMaximum(LotState lot) {
        return lot.phase() == LotPhase.PASSED && rules.includes(RuleSet.FORMAT_22);
    }

    public JsonObject toJson() {
        return Json.object(
                "begun",
                begun,
                "pausedAtMs",
                pausedAtMs,
                "front",
                front,
                "bids",
                bids,
                "soldCents",
                soldCents,
                "clerks",
                Json.array(clerks, Uid::toString),
                "deskClosed",
                deskClosed ? true : null,
                RuleSet.FIELD,
                rules == RuleSet.FORMAT_7 ? null : rules.number(),
                "closing",
                closing.isEmpty() ? null : Json.array(closing, key -> Json.object("lot", key)),
                "closesAtMs",
                closesAtMs == 0 ? null : closesAtMs,
                "bills",
                Amendments.billsToJson(bills),
                WinnersClaim.FIELD,
                WinnersClaim.toJson(claims),
                SaleNews.FIELD,
                news.encode(),
                "lots",
                Json.array(lots, LotState::toJson));
    }

    public static SaleSnapshot fromJson(JsonFields json) throws MalformedException {
        return new SaleSnapshot(
                json.flagOr("begun", false),
                json.numberOr("pausedAtMs", -1L),
                json.textOr("front", KEY_CHARS_MAX, ""),
                json.numberOr("bids", 0L),
                json.numberOr("soldCents", 0L),
                json.uids("clerks", CLERKS_MAX),
                json.flagOr("deskClosed", false),
                json.list("lots", SaleWord.LOTS_MAX, LotState::fromJson),
                RuleSet.fromJson(json),
                json.list("closing", SaleWord.LOTS_MAX, one -> one.text("lot", KEY_CHARS_MAX)),
                json.numberOr("closesAtMs", 0L),
                Amendments.billsFromJson(json),
                WinnersClaim.fromJson(json),
                SaleNews.decode(json.textOr(SaleNews.FIELD, Integer.MAX_VALUE, "")));
    }
}
