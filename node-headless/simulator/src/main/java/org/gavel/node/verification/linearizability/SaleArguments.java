package org.gavel.node.verification.linearizability;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.MalformedException;

/**
 * The arguments that a sale command has in addition to those of a single-item auction.
 *
 * @param lot the lot number in lower case, or empty if none is given
 * @param paddle the paddle for which a clerk bids, or 0
 * @param listed the terms in a list of lots, by lot number
 * @param holder the paddle's holder if the answer names one, or {@code Uid.NOBODY}
 * @param count how many a purchase asks for; otherwise 1
 * @param isBelowAsking whether a clerk has confirmed the bid below the asking price
 */
record SaleArguments(
        String lot, int paddle, Map<String, LotTerms> listed, Uid holder, long count, boolean isBelowAsking) {
    static final int LOTS_MAX = 10_000;
    private static final int PADDLE_MAX = 1_000_000;

    static String key(String number) {
        return number.strip().toLowerCase(Locale.ROOT);
    }

    static SaleArguments of(HistoryValue in) throws MalformedException {
        Map<String, LotTerms> listed = new LinkedHashMap<>();
        for (HistoryValue one : in.objects("lots", LOTS_MAX)) {
            listed.put(key(one.text("lot", HistoryValue.NAME_CHARS_MAX)), LotTerms.of(one));
        }
        int paddle = (int) Math.max(0, Math.min(in.numberOr("paddle", 0), PADDLE_MAX));
        return new SaleArguments(
                lotOf(in),
                paddle,
                listed,
                Uid.NOBODY,
                in.numberOr("count", 1),
                in.flagOr(SaleWord.BELOW_ASKING_FIELD, false));
    }

    /** Returns the lot that a call or an answer names, or an empty string. */
    private static String lotOf(HistoryValue in) throws MalformedException {
        return in.has("lot") ? key(in.text("lot", HistoryValue.NAME_CHARS_MAX)) : "";
    }

    /** Adds what only the answer tells: the lot, and for whom the clerk has bid. */
    SaleArguments answeredBy(HistoryValue answer) throws MalformedException {
        String number = lotOf(answer);
        return new SaleArguments(
                number.isEmpty() ? lot : number,
                paddle,
                listed,
                answer.party(answer.has("by") ? "by" : "leader"),
                count,
                isBelowAsking);
    }
}
