package org.gavel.node.verification.simulation.check;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.gavel.protocol.identity.Uid;

/** One lot in the {@link SaleModel}, with all its valid bids in order. */
final class LotModel {
    /** This many of the most recent bids can be undone. */
    private static final int UNDO_DEPTH_MAX = 3;

    /** A valid bid, and the minimum for the next one. */
    private record Bid(Uid by, long cents, long nextCents) {}

    private final List<Bid> validBids = new ArrayList<>();
    private JsonObject terms;
    private String state = "waiting";
    private long firstCents;
    private int undoableBids;
    private int calls;
    private long endsAtMs;
    private boolean closedEarly;

    LotModel(JsonObject terms) {
        this.terms = terms;
    }

    String number() {
        return terms.get("lot").getAsString();
    }

    String seller() {
        return terms.has("seller") ? terms.get("seller").getAsString() : "";
    }

    /** Returns the lot's own increment, or 0 if it has none. */
    long incrementCents() {
        return cents("incrementCents");
    }

    private long cents(String name) {
        return terms.has(name) ? terms.get(name).getAsLong() : 0;
    }

    /** Applies new terms. A sold lot does not change, and an open lot with bids keeps its prices. */
    void correct(JsonObject now) {
        if (is("sold")) {
            return;
        }
        JsonObject before = terms;
        terms = now.deepCopy();
        if (is("open") && !validBids.isEmpty()) {
            for (String price : List.of("startPriceCents", "incrementCents", "reserveCents")) {
                terms.addProperty(price, before.has(price) ? before.get(price).getAsLong() : 0);
            }
        } else if (is("open")) {
            open(endsAtMs);
        }
    }

    void open(long untilMs) {
        state = "open";
        validBids.clear();
        firstCents = Math.max(1, cents("startPriceCents"));
        undoableBids = 0;
        calls = 0;
        endsAtMs = untilMs;
    }

    /** Lets the lot wait for its turn again, without bids. */
    void reset() {
        state = "waiting";
        validBids.clear();
        undoableBids = 0;
        calls = 0;
    }

    /** Ends the lot's time at a clerk's request. */
    void closeEarly(long nowMs) {
        endsAtMs = nowMs;
        closedEarly = true;
    }

    void bid(Uid by, long amountCents, long stepCents) {
        validBids.add(new Bid(by, amountCents, amountCents + stepCents));
        undoableBids = Math.min(undoableBids + 1, UNDO_DEPTH_MAX);
        calls = 0;
    }

    boolean canUndoBid() {
        return is("open") && undoableBids > 0;
    }

    void undoBid() {
        validBids.remove(validBids.size() - 1);
        undoableBids--;
        calls = 0;
    }

    void reopen(long untilMs) {
        state = "open";
        calls = 0;
        endsAtMs = untilMs;
    }

    void call() {
        calls = Math.min(2, calls + 1);
    }

    void end(String how) {
        state = how;
    }

    /** Makes the bids so far final, so that they cannot be undone. */
    void settle() {
        undoableBids = 0;
    }

    void endsAtMs(long untilMs) {
        endsAtMs = untilMs;
    }

    // ---------------------------------------------------------------- queries

    boolean is(String wanted) {
        return state.equals(wanted);
    }

    boolean wasClosedEarly() {
        return closedEarly;
    }

    boolean isOver() {
        return !is("waiting") && !is("open");
    }

    boolean reachesReserve() {
        return !validBids.isEmpty() && priceCents() >= cents("reserveCents");
    }

    long endsAtMs() {
        return endsAtMs;
    }

    int bids() {
        return validBids.size();
    }

    /** Returns the price, or 0 if there is no bid. */
    long priceCents() {
        return validBids.isEmpty() ? 0 : validBids.get(validBids.size() - 1).cents();
    }

    long minimumCents() {
        return validBids.isEmpty()
                ? firstCents
                : validBids.get(validBids.size() - 1).nextCents();
    }

    Uid leader() {
        return validBids.isEmpty()
                ? Uid.NOBODY
                : validBids.get(validBids.size() - 1).by();
    }

    /** @param leaderName the high bidder's current name */
    String digest(boolean clocked, String leaderName) {
        return SaleDigest.lot(
                        number(),
                        state,
                        validBids.size(),
                        priceCents(),
                        minimumCents(),
                        leader(),
                        leaderName,
                        calls,
                        clocked ? endsAtMs : 0)
                + runnerUpDigest();
    }

    private String runnerUpDigest() {
        return validBids.stream()
                .filter(bid -> !bid.by().equals(leader()))
                .max(Comparator.comparingLong(Bid::cents))
                .map(bid -> SaleDigest.runnerUp(bid.by().toString(), bid.cents()))
                .orElse("");
    }
}
