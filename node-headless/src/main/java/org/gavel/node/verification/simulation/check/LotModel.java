package org.gavel.node.verification.simulation.check;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.gavel.node.verification.prices.Lead;
import org.gavel.node.verification.prices.Move;
import org.gavel.node.verification.prices.ReferencePrices;
import org.gavel.node.verification.simulation.check.ReferenceHistory.Row;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.HistoryLine.Source;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.Purchases;
import org.gavel.protocol.identity.Uid;

/** One lot in the {@link ReferenceSale}, with its state after each command that can be undone. */
final class LotModel {
    /** This many of the most recent bids can be undone. */
    private static final int UNDO_DEPTH_MAX = 3;

    private static final List<String> PRICES =
            List.of("startPriceCents", "incrementCents", "reserveCents", "buyNowCents", "fixedPriceCents", "quantity");

    /** Is the state after a command that can be undone, or before the first one. */
    private record Stage(Lead lead, Uid sender, String runnerUp, long seq) {}

    private final LongUnaryOperator saleIncrement;
    private final ReferenceHistory history;
    private final Deque<Stage> stages = new ArrayDeque<>();
    private final ReferenceStock stock = new ReferenceStock();
    private JsonObject terms;
    private LotPhase state;
    private int undoableBids;
    private int calls;
    private long endsAtMs;
    private boolean closedEarly;
    private boolean amended;

    /** @param saleIncrement gives the increment at a price, for a lot without its own */
    LotModel(JsonObject terms, LongUnaryOperator saleIncrement, ReferenceHistory history) {
        this.history = history;
        this.terms = terms;
        this.saleIncrement = saleIncrement;
        reset();
    }

    String number() {
        return terms.get("lot").getAsString();
    }

    String seller() {
        return terms.has("seller") ? terms.get("seller").getAsString() : "";
    }

    private ReferencePrices prices() {
        long own = cents("incrementCents");
        return new ReferencePrices(cents("reserveCents"), cents("buyNowCents"), own > 0 ? price -> own : saleIncrement);
    }

    private Lead lead() {
        return stages.peek().lead();
    }

    /** Changes the present stage without placing a bid. */
    private void replaceLead(Lead lead) {
        Stage now = stages.pop();
        stages.push(new Stage(lead, now.sender(), now.runnerUp(), now.seq()));
    }

    private long cents(String name) {
        return terms.has(name) ? terms.get(name).getAsLong() : 0;
    }

    /** Applies new terms. A sold lot does not change, and an open lot with bids keeps its prices. */
    void correct(JsonObject now) {
        if (is(LotPhase.SOLD)) {
            return;
        }
        JsonObject before = terms;
        terms = now.deepCopy();
        if (bids() > 0 && (is(LotPhase.OPEN) || isFixed())) {
            for (String price : PRICES) {
                terms.addProperty(price, before.has(price) ? before.get(price).getAsLong() : 0);
            }
        } else if (is(LotPhase.OPEN)) {
            boolean closed = closedEarly;
            open(endsAtMs);
            closedEarly = closed;
        }
    }

    boolean hasTerms(JsonObject other) {
        JsonObject own = terms.deepCopy();
        PRICES.stream().filter(price -> cents(price) == 0).forEach(own::remove);
        return own.equals(other);
    }

    /** Returns true if {@link #correct} would leave out no part of these terms. */
    boolean takesWhole(JsonObject now) {
        boolean keepsPrices = bids() > 0 && (is(LotPhase.OPEN) || now.has("fixedPriceCents"));
        boolean samePrices = PRICES.stream()
                .allMatch(price ->
                        cents(price) == (now.has(price) ? now.get(price).getAsLong() : 0));
        return !is(LotPhase.SOLD) && (samePrices || !keepsPrices);
    }

    void open(long untilMs) {
        reset();
        replaceLead(Lead.opening(cents(isFixed() ? "fixedPriceCents" : "startPriceCents")));
        reopen(untilMs);
    }

    /** Lets the lot wait for its turn again, without bids. */
    void reset() {
        state = LotPhase.WAITING;
        stages.clear();
        stages.push(new Stage(Lead.NONE, Uid.NOBODY, "", 0));
        history.standing(number(), Kind.BID, Kind.MAXIMUM).forEach(row -> row.isStruck = true);
        undoableBids = 0;
        calls = 0;
    }

    /** Ends the lot's time at a clerk's request. */
    void closeEarly(long nowMs) {
        endsAtMs = nowMs;
        closedEarly = true;
        note(Kind.CLOSED);
    }

    /** Returns false if these terms would not cover what has been bought. */
    boolean allows(JsonObject now) {
        return stock.bought() == 0
                || now.has("fixedPriceCents")
                        && (!now.has("quantity")
                                || now.get("quantity").getAsLong() >= stock.sold()
                                || now.get("quantity").getAsLong() == cents("quantity"));
    }

    /** Sells at the fixed price, or returns false if the price is another or too few are left. */
    boolean sell(Uid buyer, long count, long eachCents) {
        if (eachCents != cents("fixedPriceCents")
                || count < 1
                || count > Purchases.PER_ORDER_MAX
                || !holds(stock.sold() + count)) {
            return false;
        }
        stock.sell(buyer, count, eachCents);
        history.add(number(), Kind.PURCHASE, buyer, count * eachCents);
        calls = 0;
        return true;
    }

    private boolean holds(long units) {
        return cents("quantity") == 0 || units <= cents("quantity");
    }

    void correctPurchases(JsonArray holders) {
        stock.correct(holders);
        amended |= !holders.isEmpty();
    }

    /** Returns true if the ledger has ever changed what this lot does. */
    boolean isAmended() {
        return amended;
    }

    /** Applies a bid from another paddle of the high bidder's bill, or returns false if it is not acceptable. */
    boolean bidOnSameBill(BidKind kind, Uid sender, long amountCents, boolean byClerk) {
        if (kind == BidKind.BUY_NOW) {
            return bid(kind, sender, amountCents, byClerk);
        }
        amended = true;
        if (kind == BidKind.BID || amountCents <= lead().maximumCents() || amountCents < minimumCents()) {
            return false;
        }
        Move move = new Move(prices().takenOver(lead(), sender, amountCents), Uid.NOBODY, 0);
        history.onAccepted(number(), kind, sender, amountCents, lead(), move);
        take(move, sender, byClerk, history.now().seq());
        calls = 0;
        return true;
    }

    /** See {@link ReferenceStock#takeBack}. */
    boolean takeBack(int paddle, ToIntFunction<Uid> paddleOf) {
        boolean found = stock.takeBack(paddle, paddleOf);
        state = found && is(LotPhase.SOLD) && stock.sold() == 0 ? LotPhase.PASSED : state;
        return found;
    }

    /** Applies a bid of any kind, or returns false if its amount is not acceptable. */
    boolean bid(BidKind kind, Uid sender, long amountCents, boolean byClerk) {
        Move move = prices().apply(lead(), kind, sender, amountCents);
        if (move == null) {
            return false;
        }
        history.onAccepted(number(), kind, sender, amountCents, lead(), move);
        take(move, sender, byClerk, history.now().seq());
        return true;
    }

    private void take(Move move, Uid sender, boolean byClerk, long seq) {
        boolean placed = move.lead().bids() > bids();
        if (placed || byClerk) {
            advance(move.lead(), sender, SaleDigest.runnerUp(move.outbid().toString(), move.outbidCents()), seq);
            calls = placed ? 0 : calls;
        } else {
            replaceLead(move.lead());
        }
    }

    /** @param runnerUp the digest of the new runner-up, or an empty string if it stays the same */
    private void advance(Lead lead, Uid sender, String runnerUp, long seq) {
        stages.push(new Stage(lead, sender, runnerUp.isEmpty() ? stages.peek().runnerUp() : runnerUp, seq));
        undoableBids = Math.min(undoableBids + 1, UNDO_DEPTH_MAX);
    }

    /** Brings a withdrawn lot back with its bids. A maximum may meet a reserve that has changed in the meantime. */
    void restore(long untilMs) {
        reopen(untilMs);
        lift(prices().liftedToReserve(lead()));
    }

    private void lift(Lead lifted) {
        if (lifted.bids() > bids()) {
            history.add(number(), Kind.BID, lifted.bidder(), lifted.priceCents()).isAutomatic = true;
        }
        replaceLead(lifted);
    }

    void note(Kind kind) {
        history.add(number(), kind, Uid.NOBODY, 0);
    }

    /** Raises the price as a clerk's accept does, or returns false if the clerk expects another price than that. */
    boolean accept(long expectedCents) {
        Lead accepted = prices().accepted(lead());
        boolean asExpected = expectedCents == 0 || expectedCents == accepted.priceCents();
        lift(asExpected ? accepted : lead());
        return asExpected;
    }

    /** Removes a bidder's maximum from every stage, so that no undo brings it back. */
    void endMaximums(Uid bidder) {
        history.add(number(), Kind.MAXIMUM_ENDED, bidder, 0);
        changeStages(lead -> lead.withoutMaximumOf(bidder));
    }

    private void changeStages(UnaryOperator<Lead> change) {
        List<Stage> before = List.copyOf(stages);
        stages.clear();
        before.forEach(one -> stages.add(new Stage(change.apply(one.lead()), one.sender(), one.runnerUp(), one.seq())));
    }

    boolean canUndoBid() {
        return is(LotPhase.OPEN) && !closedEarly && bids() > 0;
    }

    /**
     * Beyond the last three steps, the prices follow from the remaining commands, under the present terms and bills.
     */
    void undoBid(BiPredicate<Uid, Uid> shareABill) {
        boolean isDeep = undoableBids == 0;
        if (isDeep) {
            replay(shareABill);
        }
        Stage undone = stages.pop();
        replaceLead(undone.lead().undoneTo(lead(), undone.sender()));
        List<Row> since = history.standing(number(), Kind.BID, Kind.MAXIMUM).stream()
                .filter(row -> row.origin.seq() >= undone.seq())
                .toList();
        Optional<Row> latest =
                since.stream().filter(row -> row.kind == Kind.MAXIMUM).reduce((first, second) -> second);
        boolean isMaximumKept = latest.filter(row -> row.bidder.equals(leader()) && row.cents == lead().maximumCents())
                .isPresent();
        since.forEach(row -> row.isStruck = row.origin.seq() == undone.seq() || row.kind == Kind.BID || !isMaximumKept);
        undoableBids--;
        calls = 0;
        if (isDeep) {
            workOutAgain(shareABill);
        }
    }

    /** Returns false if the guest has no bid on this lot. */
    boolean removeBids(Uid guest, BiPredicate<Uid, Uid> shareABill) {
        List<Row> own = history.standing(number(), Kind.BID, Kind.MAXIMUM).stream()
                .filter(row -> row.bidder.equals(guest))
                .toList();
        if (!own.isEmpty()) {
            own.forEach(row -> row.isStruck = true);
            workOutAgain(shareABill);
            note(Kind.REMOVAL);
        }
        return !own.isEmpty();
    }

    private void workOutAgain(BiPredicate<Uid, Uid> shareABill) {
        Map<ReferenceHistory.Origin, Map<Uid, Long>> placed = replay(shareABill);
        history.standing(number(), Kind.BID)
                .forEach(row -> row.isStruck =
                        !placed.getOrDefault(row.origin, new HashMap<>()).remove(row.bidder, row.cents));
        placed.forEach((origin, bids) -> bids.forEach(
                (bidder, bid) -> history.insert(origin, number(), Kind.BID, bidder, bid).isAutomatic = true));
        undoableBids = 0;
        calls = 0;
    }

    /** Applies the commands that are not struck to the opened lot, and returns the bids that each places. */
    private Map<ReferenceHistory.Origin, Map<Uid, Long>> replay(BiPredicate<Uid, Uid> shareABill) {
        Set<Row> lowerings = new HashSet<>();
        while (true) {
            int known = lowerings.size();
            Map<ReferenceHistory.Origin, Map<Uid, Long>> placed = replay(shareABill, lowerings);
            if (lowerings.size() == known) {
                return placed;
            }
        }
    }

    private Map<ReferenceHistory.Origin, Map<Uid, Long>> replay(BiPredicate<Uid, Uid> shareABill, Set<Row> lowerings) {
        Map<ReferenceHistory.Origin, Map<Uid, Long>> placed = new LinkedHashMap<>();
        stages.clear();
        stages.push(new Stage(Lead.opening(cents("startPriceCents")), Uid.NOBODY, "", 0));
        for (Row row : history.standing(number(), Kind.BID, Kind.MAXIMUM, Kind.MAXIMUM_ENDED, Kind.PASSED)) {
            Move move = row.kind == Kind.MAXIMUM || row.kind == Kind.BID && !row.isAutomatic
                    ? repeat(row, shareABill.test(row.bidder, leader()), lowerings)
                    : null;
            if (move != null) {
                placed.put(row.origin, ReferenceHistory.placedBy(lead(), move));
                take(move, row.bidder, row.origin.source() == Source.CLERK, row.origin.seq());
            } else if (row.kind == Kind.PASSED || row.kind == Kind.MAXIMUM_ENDED) {
                changeStages(lead -> lead.withoutMaximumOf(row.kind == Kind.PASSED ? lead.bidder() : row.bidder));
            }
        }
        return placed;
    }

    /** A command that was accepted once need only exceed the price. */
    private Move repeat(Row offer, boolean isPartner, Set<Row> lowerings) {
        long cents = offer.cents;
        for (Row later : lowerings) {
            if (offer.kind == Kind.MAXIMUM
                    && later.bidder.equals(offer.bidder)
                    && later.origin.seq() > offer.origin.seq()) {
                cents = Math.min(cents, later.cents);
            }
        }
        Lead at = lead();
        Lead lenient = new Lead(
                at.priceCents(),
                at.bidder(),
                at.bids(),
                at.bids() > 0 ? at.priceCents() + 1 : Math.min(cents, at.minimumCents()),
                at.maximumCents());
        if (offer.kind == Kind.BID) {
            return prices().apply(lenient, BidKind.BID, offer.bidder, cents);
        }
        if (offer.bidder.equals(at.bidder()) && cents < at.priceCents()) {
            lowerings.add(offer);
        }
        amended |= isPartner;
        return isPartner && cents > at.limitCents()
                ? new Move(prices().takenOver(at, offer.bidder, cents), Uid.NOBODY, 0)
                : prices().apply(offer.bidder.equals(at.bidder()) ? at : lenient, BidKind.MAXIMUM, offer.bidder, cents);
    }

    void reopen(long untilMs) {
        state = LotPhase.OPEN;
        closedEarly = false;
        calls = 0;
        endsAtMs = untilMs;
    }

    void call() {
        calls = Math.min(2, calls + 1);
    }

    void end(LotPhase how) {
        if (how == LotPhase.SOLD) {
            history.add(number(), Kind.SOLD, leader(), priceCents());
        } else {
            note(how == LotPhase.PASSED ? Kind.PASSED : Kind.WITHDRAWN);
        }
        if (how == LotPhase.SOLD || is(LotPhase.PASSED)) {
            replaceLead(lead().withMaximum(0));
        }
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

    boolean is(LotPhase wanted) {
        return state == wanted;
    }

    /** Returns true if a clerk has closed the lot, and the clock has yet to sell or pass it. */
    boolean isClosing() {
        return is(LotPhase.OPEN) && closedEarly;
    }

    boolean isFixed() {
        return cents("fixedPriceCents") > 0;
    }

    int unitsSold() {
        return stock.sold();
    }

    int unitsBought() {
        return stock.bought();
    }

    long soldCents() {
        return stock.cents() + (is(LotPhase.SOLD) ? priceCents() : 0);
    }

    /** Returns true if the lot would end as sold. */
    boolean reachesReserve() {
        return isFixed() ? stock.sold() > 0 : prices().isReserveMet(lead());
    }

    long endsAtMs() {
        return endsAtMs;
    }

    long bids() {
        return lead().bids();
    }

    /** Returns the price, or 0 if there is no bid. */
    long priceCents() {
        return bids() == 0 ? 0 : lead().priceCents();
    }

    long minimumCents() {
        return lead().minimumCents();
    }

    Uid leader() {
        return lead().bidder();
    }

    /** @param leaderName the high bidder's current name */
    String digest(boolean clocked, String leaderName) {
        return SaleDigest.lot(
                        number(),
                        state,
                        bids(),
                        priceCents(),
                        minimumCents(),
                        leader(),
                        leaderName,
                        calls,
                        clocked ? endsAtMs : 0)
                + stages.peek().runnerUp()
                + stock.digest(number());
    }
}
