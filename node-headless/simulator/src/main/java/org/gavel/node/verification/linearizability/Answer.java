package org.gavel.node.verification.linearizability;

import com.google.gson.JsonObject;
import org.gavel.node.verification.prices.Lead;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.MalformedException;

/**
 * What a client was told. Numbers are {@link #ABSENT} where the answer did not name them, and then are not judged.
 *
 * @param accepted     false: rejected by a rule
 * @param seq          place in the auction's order, as claimed
 * @param priceCents   price after the operation
 * @param minimumCents least bid that would be accepted next
 * @param bids         accepted bids after the operation
 * @param leader       who leads afterwards, or who has won; null: not named
 * @param sold         of a result: there is a winner; false with no leader named: not told
 * @param cancelled    of a result: the auction ended without one
 */
record Answer(boolean accepted, long seq, long priceCents, long minimumCents, long bids, Uid leader, boolean sold, boolean cancelled) {
    static final long ABSENT = -1;

    /** Of a join or leave that took effect. */
    static Answer done(long seq) {
        return new Answer(true, seq, ABSENT, ABSENT, ABSENT, null, false, false);
    }

    /** Of a result: whether there is a winner is told. */
    boolean tellsWhetherSold() {
        return sold || cancelled || leader != null;
    }

    /** Whether all that was told of how the auction stands is so. */
    boolean fits(long actualPriceCents, long actualMinimumCents, long actualBids, Uid actualLeader) {
        return fits(priceCents, actualPriceCents) && fits(minimumCents, actualMinimumCents) && fits(bids, actualBids) && (leader == null || leader.equals(actualLeader));
    }

    boolean fits(Lead actual) {
        return fits(actual.priceCents(), actual.minimumCents(), actual.bids(), actual.bidder());
    }

    private static boolean fits(long told, long actual) {
        return told == ABSENT || told == actual;
    }

    JsonObject toJson(Op op) {
        boolean result = op == Op.RESULT;
        return Json.object("result", result ? null : accepted ? "accepted" : "rejected", "sold", result ? sold : null, "cancelled", result ? cancelled : null,
            "seq", told(seq), "priceCents", told(priceCents), "minimumCents", told(minimumCents), "bids", told(bids),
            result ? "winner" : "leader", leader == null ? null : leader.isNobody() ? "" : leader.toString());
    }

    private static Long told(long number) {
        return number == ABSENT ? null : number;
    }

    static Answer of(Op op, HistoryValue in) throws MalformedException {
        boolean result = op == Op.RESULT;
        String named = result ? "winner" : "leader";
        boolean unsold = result && !in.flagOr("cancelled", false) && (in.names(named) || in.has("sold") && !in.flagOr("sold", false));
        Uid leader = in.has(named) || unsold ? in.party(named) : null;
        return new Answer(result || in.accepted(), in.numberOr("seq", ABSENT), in.centsOr("price", ABSENT), in.centsOr("minimum", ABSENT), in.numberOr("bids", ABSENT),
            leader, result && in.flagOr("sold", leader != null && !leader.isNobody()), in.flagOr("cancelled", false));
    }
}
