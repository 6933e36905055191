package org.gavel.node.verification.simulation.check;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.gavel.node.verification.prices.Lead;
import org.gavel.node.verification.prices.Move;
import org.gavel.node.verification.prices.ReferencePrices;
import org.gavel.node.verification.simulation.check.ReferenceBids.Offer;
import org.gavel.node.verification.simulation.check.ReferenceHistory.Origin;
import org.gavel.node.verification.simulation.check.ReferenceHistory.Row;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.HistoryLine.Kind;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.Purchases;
import org.gavel.protocol.identity.Uid;

/** One lot in the {@link ReferenceSale}. */
final class LotModel {
    private static final List<String> PRICES =
            List.of("startPriceCents", "incrementCents", "reserveCents", "buyNowCents", "fixedPriceCents", "quantity");

    private final LongUnaryOperator saleIncrement;
    private final ReferenceHistory history;
    private final ReferenceBids offers = new ReferenceBids();
    private final ReferenceStock stock = new ReferenceStock();
    private JsonObject terms;
    private LotPhase state;
    private Lead lead;
    private String runnerUp;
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
            lead = opening();
            calls = 0;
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
        reopen(untilMs);
    }

    private Lead opening() {
        return Lead.opening(cents(isFixed() ? "fixedPriceCents" : "startPriceCents"));
    }

    /** Lets the lot wait for its turn again, without bids. */
    void reset() {
        state = LotPhase.WAITING;
        offers.clear();
        lead = Lead.NONE;
        runnerUp = "";
        history.standing(number(), Kind.BID, Kind.MAXIMUM).forEach(row -> row.isStruck = true);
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

    /** See {@link ReferenceStock#takeBack}. */
    boolean takeBack(int paddle, ToIntFunction<Uid> paddleOf) {
        boolean found = stock.takeBack(paddle, paddleOf);
        state = found && is(LotPhase.SOLD) && stock.sold() == 0 ? LotPhase.PASSED : state;
        return found;
    }

    /**
     * Applies a bid of any kind, or returns false if it is not acceptable.
     *
     * @param isPartner says whether another bidder is now on the sender's bill, and must not change later
     */
    boolean bid(BidKind kind, Uid sender, long amountCents, boolean isBelowAsking, Predicate<Uid> isPartner) {
        Offer offer = new Offer(
                history.now(), kind, sender, amountCents, isBelowAsking, cents("startPriceCents"), prices(), isPartner);
        amended |= kind != BidKind.BUY_NOW && isPartner.test(leader());
        Move move = offer.applyTo(lead);
        if (move == null) {
            return false;
        }
        history.onAccepted(number(), kind, sender, amountCents, lead, move);
        offers.add(offer);
        calls = move.lead().bids() > bids() ? 0 : calls;
        lead = move.lead();
        runnerUp = ReferenceBids.runnerUpAfter(move, runnerUp);
        return true;
    }

    /** Brings a withdrawn lot back with its bids. A maximum may meet a reserve that has changed in the meantime. */
    void restore(long untilMs) {
        reopen(untilMs);
        change(prices()::liftedToReserve);
    }

    private void change(UnaryOperator<Lead> effect) {
        Lead changed = effect.apply(lead);
        if (changed.bids() > bids()) {
            history.add(number(), Kind.BID, changed.bidder(), changed.priceCents()).isAutomatic = true;
        }
        lead = changed;
        offers.add(history.now(), effect);
    }

    void note(Kind kind) {
        history.add(number(), kind, Uid.NOBODY, 0);
    }

    /** Raises the price as a clerk's accept does, or returns false if the clerk expects another price than that. */
    boolean accept(long expectedCents) {
        boolean asExpected =
                expectedCents == 0 || expectedCents == prices().accepted(lead).priceCents();
        if (asExpected) {
            change(prices()::accepted);
        }
        return asExpected;
    }

    void endMaximums(Uid bidder) {
        history.add(number(), Kind.MAXIMUM_ENDED, bidder, 0);
        change(at -> at.withoutMaximumOf(bidder));
    }

    boolean canUndoBid() {
        return is(LotPhase.OPEN) && !closedEarly && bids() > 0;
    }

    void undoLastStep() {
        undo(offers.replay().lastStep);
    }

    /** Returns false if the guest has no command on this lot. */
    boolean undoLastOf(Uid guest) {
        List<Offer> own = offers.offersOf(guest);
        if (!own.isEmpty()) {
            undo(own.get(own.size() - 1));
        }
        return !own.isEmpty();
    }

    private void undo(Offer command) {
        Set<Origin> taken = offers.takeBack(command).stream().map(Offer::origin).collect(Collectors.toSet());
        strike(row -> row.bidder.equals(command.sender()) && taken.contains(row.origin));
        workOutAgain();
    }

    /** Returns false if the guest has no command on this lot. */
    boolean removeBids(Uid guest) {
        if (offers.offersOf(guest).isEmpty()) {
            return false;
        }
        offers.takeBackAllOf(guest);
        strike(row -> row.bidder.equals(guest));
        workOutAgain();
        note(Kind.REMOVAL);
        return true;
    }

    private void strike(Predicate<Row> isTakenBack) {
        history.standing(number(), Kind.BID, Kind.MAXIMUM).stream()
                .filter(isTakenBack)
                .forEach(row -> row.isStruck = true);
    }

    private void workOutAgain() {
        ReferenceBids.Outcome outcome = offers.replay();
        lead = outcome.lead.bids() == 0 ? opening() : outcome.lead;
        runnerUp = outcome.runnerUp;
        calls = is(LotPhase.OPEN) ? 0 : calls;
        amended |= offers.hasMergedBills();
        history.all(number(), Kind.MAXIMUM).forEach(row -> row.isStruck = !outcome.accepted.contains(row.origin));
        for (Row row : history.all(number(), Kind.BID)) {
            boolean stands =
                    outcome.placed.getOrDefault(row.origin, new HashMap<>()).remove(row.bidder, row.cents);

            row.isStruck = !stands;
        }
        outcome.placed.forEach((origin, bids) -> bids.forEach(
                (bidder, bid) -> history.insert(origin, number(), Kind.BID, bidder, bid).isAutomatic = true));
    }

    void reopen(long untilMs) {
        lead = bids() == 0 ? opening() : lead;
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
            change(at -> at.withMaximum(0));
        }
        state = how;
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
        return isFixed() ? stock.sold() > 0 : prices().isReserveMet(lead);
    }

    long endsAtMs() {
        return endsAtMs;
    }

    long bids() {
        return lead.bids();
    }

    /** Returns the price, or 0 if there is no bid. */
    long priceCents() {
        return bids() == 0 ? 0 : lead.priceCents();
    }

    long minimumCents() {
        return lead.minimumCents();
    }

    Uid leader() {
        return lead.bidder();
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
                + runnerUp
                + stock.digest(number());
    }
}
