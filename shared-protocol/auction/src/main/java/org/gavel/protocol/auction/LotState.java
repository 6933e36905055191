package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The state of one lot at one position in the sale's log.
 *
 * @param standing the price, high bidder, minimum bid, bid count and end time; {@link Standing#NONE} until the lot
 *     opens
 * @param leadingBid the command that made the highest bid, or NONE
 * @param calls 0, 1 (going once) or 2 (going twice)
 * @param earlier up to {@link #EARLIER_MAX} previous states, newest first
 * @param runnerUp the best bid of another bidder, which is kept when the lot has ended
 * @param maximumCents the high bidder's maximum, which nobody else may be shown; or 0
 * @param purchases what has been bought of a lot with a fixed price, which has neither bids nor a high bidder
 * @param isCountPartial whether the standing may count too few bids, because a removal could not replay all commands
 */
public record LotState(
        SaleLot lot,
        LotPhase phase,
        Standing standing,
        CommandId leadingBid,
        int calls,
        List<Lead> earlier,
        RunnerUp runnerUp,
        long maximumCents,
        Purchases purchases,
        boolean isCountPartial) {
    /** Before {@link RuleSet#FORMAT_19}, an undo returned to one of these. Clients still list them as recent bids. */
    static final int EARLIER_MAX = 3;

    public static final int CALLS_MAX = 2;

    /** A previous high bid, the command that made it, and the runner-up and the maximum at that time. */
    public record Lead(Standing standing, CommandId bid, RunnerUp runnerUp, long maximumCents) {}

    public static LotState waiting(SaleLot lot) {
        return new LotState(
                lot,
                LotPhase.WAITING,
                Standing.NONE,
                CommandId.NONE,
                0,
                List.of(),
                RunnerUp.NONE,
                0,
                Purchases.NONE,
                false);
    }

    public LotState opened(long endsAtMs) {
        Standing opening = Standing.opening(lot.openingCents(), endsAtMs);
        return new LotState(
                lot, LotPhase.OPEN, opening, CommandId.NONE, 0, List.of(), RunnerUp.NONE, 0, purchases, false);
    }

    /** Returns the lot after a command that has placed a bid; {@code leading} made the bid that is winning. */
    public LotState withBid(BidEffect effect, CommandId leading, long endsAtMs) {
        RunnerUp second = effect.loser().bidder().isNobody() ? runnerUp : effect.loser();
        Standing now = effect.after().withEnd(endsAtMs);
        return new LotState(
                lot,
                phase,
                now,
                leading,
                0,
                historyWithPresent(),
                second,
                effect.maximumCents(),
                purchases,
                isCountPartial);
    }

    /** Returns the lot after a clerk has changed the high bidder's maximum without placing a bid. It can be undone. */
    public LotState withClerksMaximum(long cents) {
        return new LotState(
                lot,
                phase,
                standing,
                leadingBid,
                calls,
                historyWithPresent(),
                runnerUp,
                cents,
                purchases,
                isCountPartial);
    }

    private List<Lead> historyWithPresent() {
        List<Lead> leads = new ArrayList<>(List.of(lead()));
        leads.addAll(earlier.subList(0, Math.min(earlier.size(), EARLIER_MAX - 1)));
        return List.copyOf(leads);
    }

    /** Describes the command that {@link #withoutLastBid} takes back. */
    public Undone lastEntered(Bidders bidders) {
        Lead before = earlier.get(0);
        if (before.standing().bids() == standing.bids()) {
            return Undone.of(Undone.Kind.MAXIMUM, bidders.of(standing.leader()), 0);
        }
        return before.bid().equals(leadingBid)
                ? Undone.of(Undone.Kind.BID, bidders.of(runnerUp.bidder()), runnerUp.amountCents())
                : Undone.of(Undone.Kind.BID, bidders.of(standing.leader()), standing.priceCents());
    }

    /** Returns the price at which a clerk's accept sells this lot. */
    public long acceptCents(SaleTerms terms) {
        return PriceRules.of(lot, terms).acceptCents(standing.priceCents(), maximumCents);
    }

    private Lead lead() {
        return new Lead(standing, leadingBid, runnerUp, maximumCents);
    }

    /**
     * Undoes a clerk's last change of a maximum, or the last command that placed a bid together with the automatic
     * reply to it. The previous high bidder is winning again, and the end time does not change.
     */
    public LotState withoutLastBid() {
        Lead lead = earlier.get(0);
        Standing now = lead.standing().withEnd(standing.endsAtMs());
        List<Lead> rest = earlier.subList(1, earlier.size());
        return new LotState(
                lot,
                phase,
                now,
                lead.bid(),
                0,
                rest,
                lead.runnerUp(),
                maximumAfterUndo(lead),
                purchases,
                isCountPartial);
    }

    /** A bidder who stays winning may have changed the maximum since, and must not be held to a higher one. */
    private long maximumAfterUndo(Lead lead) {
        if (!lead.standing().leader().equals(standing.leader())
                || lead.standing().bids() == standing.bids()) {
            return lead.maximumCents();
        }
        boolean undoesRivalsBid = lead.bid().equals(leadingBid);
        return undoesRivalsBid
                ? maximumCents
                : Math.min(lead.maximumCents(), Math.max(maximumCents, standing.priceCents()));
    }

    public LotState withMaximum(long cents) {
        return new LotState(
                lot, phase, standing, leadingBid, calls, earlier, runnerUp, cents, purchases, isCountPartial);
    }

    /** Returns this lot without any maximum, including those in its undo history. */
    public LotState withoutMaximums() {
        return withoutMaximums(anybody -> true);
    }

    /** Returns this lot without the maxima of some bidders, including those in its undo history. */
    public LotState withoutMaximums(Predicate<Uid> ofBidder) {
        List<Lead> leads = earlier.stream()
                .map(one -> ofBidder.test(one.standing().leader())
                        ? new Lead(one.standing(), one.bid(), one.runnerUp(), 0)
                        : one)
                .toList();
        long keptCents = ofBidder.test(standing.leader()) ? 0 : maximumCents;
        return new LotState(
                lot, phase, standing, leadingBid, calls, leads, runnerUp, keptCents, purchases, isCountPartial);
    }

    /** Returns the bidders who have a maximum on this lot or in its undo history. */
    public Stream<Uid> maximumHolders() {
        return Stream.concat(Stream.of(lead()), earlier.stream())
                .filter(one -> one.maximumCents() > 0)
                .map(one -> one.standing().leader());
    }

    /** Returns the maximum of this bidder, or 0 if the bidder is not winning or has none, or the lot is not open. */
    public long maximumOf(Uid bidder) {
        return phase == LotPhase.OPEN && bidder.equals(standing.leader()) ? maximumCents : 0;
    }

    /** Returns the buy-now or fixed price while the lot is waiting or open and the offer stands, and otherwise 0. */
    public long buyNowOffer(SaleTerms terms) {
        if (phase.isOver()) {
            return 0;
        }
        if (lot.pricing() instanceof Pricing.Fixed offer) {
            return offer.left(purchases) == 0 ? 0 : offer.priceCents();
        }
        return PriceRules.of(lot, terms).buyNowOffer(standing.bids(), standing.priceCents());
    }

    /** Returns what the hammer adds to the sale's total. Purchases have counted since they were made. */
    public long hammerCents() {
        return lot.hasFixedPrice() ? 0 : standing.priceCents();
    }

    public LotState withPurchases(Purchases other) {
        return new LotState(
                lot, phase, standing, leadingBid, calls, earlier, runnerUp, maximumCents, other, isCountPartial);
    }

    public LotState withPhase(LotPhase other) {
        return new LotState(
                lot,
                other,
                standing,
                leadingBid,
                other.isOver() ? calls : 0,
                earlier,
                runnerUp,
                maximumCents,
                purchases,
                isCountPartial);
    }

    public LotState withCalls(int number) {
        return new LotState(
                lot, phase, standing, leadingBid, number, earlier, runnerUp, maximumCents, purchases, isCountPartial);
    }

    public LotState withLot(SaleLot other) {
        return new LotState(
                other, phase, standing, leadingBid, calls, earlier, runnerUp, maximumCents, purchases, isCountPartial);
    }

    public LotState withEnd(long endsAtMs) {
        return withStanding(standing.withEnd(endsAtMs));
    }

    public LotState withStanding(Standing other) {
        return new LotState(
                lot, phase, other, leadingBid, calls, earlier, runnerUp, maximumCents, purchases, isCountPartial);
    }

    public LotState withLeaderName(Uid leader, String name) {
        boolean led = standing.leader().equals(leader)
                || earlier.stream().anyMatch(one -> one.standing().leader().equals(leader));
        return !led
                ? this
                : new LotState(
                        lot,
                        phase,
                        named(standing, leader, name),
                        leadingBid,
                        calls,
                        earlier.stream()
                                .map(one -> new Lead(
                                        named(one.standing(), leader, name),
                                        one.bid(),
                                        one.runnerUp(),
                                        one.maximumCents()))
                                .toList(),
                        runnerUp,
                        maximumCents,
                        purchases,
                        isCountPartial);
    }

    private static Standing named(Standing standing, Uid leader, String name) {
        return standing.leader().equals(leader) ? standing.withLeaderName(name) : standing;
    }

    /** Returns this lot with the bids that a replay has worked out. */
    public LotState withBidsOf(LotState replayed, long bids, boolean isPartial) {
        Standing now = replayed.standing;
        return new LotState(
                lot,
                phase,
                new Standing(
                        now.priceCents(), now.leader(), now.leaderName(), now.minimumCents(), bids, now.endsAtMs()),
                withKnownId(replayed.lead()).bid(),
                phase.isOver() ? calls : 0,
                phase == LotPhase.OPEN && bids == now.bids()
                        ? replayed.earlier.stream().map(this::withKnownId).toList()
                        : List.of(),
                replayed.runnerUp,
                replayed.maximumCents,
                purchases,
                isPartial);
    }

    /** A replayed command keeps its ID if this state still has it, because its sender may be waiting for the answer. */
    private Lead withKnownId(Lead replayed) {
        Standing wanted = replayed.standing();
        return Stream.concat(Stream.of(lead()), earlier.stream())
                .filter(one -> one.standing().withEnd(wanted.endsAtMs()).equals(wanted))
                .map(one -> new Lead(wanted, one.bid(), replayed.runnerUp(), replayed.maximumCents()))
                .findFirst()
                .orElse(replayed);
    }

    /** Returns this lot with its undo history discarded. */
    public LotState settled() {
        return earlier.isEmpty()
                ? this
                : new LotState(
                        lot,
                        phase,
                        standing,
                        leadingBid,
                        calls,
                        List.of(),
                        runnerUp,
                        maximumCents,
                        purchases,
                        isCountPartial);
    }

    /** Returns true if the highest bid reaches the reserve, or if anybody has bought at the fixed price. */
    public boolean canBeSold() {
        return !purchases.isEmpty() || standing.bids() > 0 && standing.priceCents() >= lot.reserveCents();
    }

    public JsonObject toJson() {
        JsonObject json = Json.add(lot.toJson(), "state", phase.word());
        purchases.addTo(json);
        if (phase != LotPhase.WAITING) {
            Json.add(write(lead(), json), "endsAtMs", standing.endsAtMs());
        }
        return Json.add(
                json,
                "calls",
                calls > 0 ? calls : null,
                "bidsAtLeast",
                isCountPartial ? true : null,
                "earlier",
                earlier.isEmpty() ? null : Json.array(earlier, one -> write(one, new JsonObject())));
    }

    private static JsonObject write(Lead lead, JsonObject json) {
        Standing standing = lead.standing();
        CommandId bid = lead.bid();
        lead.runnerUp().addTo(json);
        Json.add(json, "priceCents", standing.priceCents(), "minimumCents", standing.minimumCents());
        return standing.bids() == 0
                ? json
                : Json.add(
                        json,
                        "bids",
                        standing.bids(),
                        "leader",
                        standing.leader().toString(),
                        "leaderName",
                        standing.leaderName(),
                        "by",
                        bid.client().toString(),
                        Outcome.LEADER_SESSION,
                        new Uid(bid.session()).toString(),
                        Outcome.LEADER_SEQUENCE,
                        bid.sequence(),
                        HighBid.MAXIMUM_FIELD,
                        lead.maximumCents() == 0 ? null : lead.maximumCents());
    }

    public static LotState fromJson(JsonFields json) throws MalformedException {
        LotPhase phase = json.word("state", LotPhase.class);
        SaleLot lot = SaleLot.fromJson(json);
        if (phase == LotPhase.WAITING) {
            return waiting(lot).withPurchases(Purchases.fromJson(json));
        }
        long endsAtMs = json.number("endsAtMs");
        Lead now = readLead(json, endsAtMs);
        return new LotState(
                lot,
                phase,
                now.standing(),
                now.bid(),
                json.numberOr("calls", 0L).intValue(),
                json.list("earlier", EARLIER_MAX, one -> readLead(one, endsAtMs)),
                now.runnerUp(),
                now.maximumCents(),
                Purchases.fromJson(json),
                json.flagOr("bidsAtLeast", false));
    }

    private static Lead readLead(JsonFields json, long endsAtMs) throws MalformedException {
        long bids = json.numberOr("bids", 0L);
        Uid leader = bids == 0 ? Uid.NOBODY : json.uid("leader");
        String name = bids == 0 ? "" : json.text("leaderName", Participant.NAME_CHARS_MAX);
        CommandId bid = bids == 0
                ? CommandId.NONE
                : new CommandId(json.uid("by"), json.hex(Outcome.LEADER_SESSION), json.number(Outcome.LEADER_SEQUENCE));
        return new Lead(
                new Standing(json.number("priceCents"), leader, name, json.number("minimumCents"), bids, endsAtMs),
                bid,
                RunnerUp.fromJson(json),
                json.numberOr(HighBid.MAXIMUM_FIELD, 0L));
    }
}
