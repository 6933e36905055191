package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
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
 * @param earlier up to {@link #EARLIER_MAX} previous high bids, newest first, which allow a bid to be undone
 * @param runnerUp the best bid of another bidder, which is kept when the lot has ended
 */
public record LotState(
        SaleLot lot,
        LotPhase phase,
        Standing standing,
        CommandId leadingBid,
        int calls,
        List<Lead> earlier,
        RunnerUp runnerUp) {
    /** The number of bids in a row that can be undone. A longer run of bids is unlikely to be a mistake. */
    static final int EARLIER_MAX = 3;

    static final int CALLS_MAX = 2;

    /** A previous high bid, the command that made it, and the runner-up at that time. */
    public record Lead(Standing standing, CommandId bid, RunnerUp runnerUp) {}

    static LotState waiting(SaleLot lot) {
        return new LotState(lot, LotPhase.WAITING, Standing.NONE, CommandId.NONE, 0, List.of(), RunnerUp.NONE);
    }

    LotState opened(long endsAtMs) {
        Standing opening = Standing.opening(lot.startPriceCents(), endsAtMs);
        return new LotState(lot, LotPhase.OPEN, opening, CommandId.NONE, 0, List.of(), RunnerUp.NONE);
    }

    LotState withBid(Standing now, CommandId bid) {
        List<Lead> leads = new ArrayList<>(List.of(new Lead(standing, leadingBid, runnerUp)));
        leads.addAll(earlier.subList(0, Math.min(earlier.size(), EARLIER_MAX - 1)));
        boolean outbids = standing.bids() > 0 && !standing.leader().equals(now.leader());
        RunnerUp second = outbids ? new RunnerUp(standing.leader(), standing.priceCents()) : runnerUp;
        return new LotState(lot, phase, now, bid, 0, List.copyOf(leads), second);
    }

    /** Undoes the highest bid. The previous high bidder is winning again, and the end time does not change. */
    LotState withoutLastBid() {
        Lead lead = earlier.get(0);
        Standing before = lead.standing();
        Standing now = new Standing(
                before.priceCents(),
                before.leader(),
                before.leaderName(),
                before.minimumCents(),
                before.bids(),
                standing.endsAtMs());
        return new LotState(lot, phase, now, lead.bid(), 0, earlier.subList(1, earlier.size()), lead.runnerUp());
    }

    LotState withPhase(LotPhase other) {
        return new LotState(lot, other, standing, leadingBid, other.isOver() ? calls : 0, earlier, runnerUp);
    }

    LotState withCalls(int number) {
        return new LotState(lot, phase, standing, leadingBid, number, earlier, runnerUp);
    }

    LotState withLot(SaleLot other) {
        return new LotState(other, phase, standing, leadingBid, calls, earlier, runnerUp);
    }

    LotState withEnd(long endsAtMs) {
        return new LotState(lot, phase, standing.withEnd(endsAtMs), leadingBid, calls, earlier, runnerUp);
    }

    LotState withLeaderName(Uid leader, String name) {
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
                                .map(one -> new Lead(named(one.standing(), leader, name), one.bid(), one.runnerUp()))
                                .toList(),
                        runnerUp);
    }

    private static Standing named(Standing standing, Uid leader, String name) {
        return standing.leader().equals(leader) ? standing.withLeaderName(name) : standing;
    }

    /** Returns this lot with its undo history discarded. */
    LotState settled() {
        return earlier.isEmpty() ? this : new LotState(lot, phase, standing, leadingBid, calls, List.of(), runnerUp);
    }

    /** Returns true if the highest bid reaches the reserve. */
    public boolean canBeSold() {
        return standing.bids() > 0 && standing.priceCents() >= lot.reserveCents();
    }

    JsonObject toJson() {
        JsonObject json = Json.add(lot.toJson(), "state", phase.word());
        if (phase != LotPhase.WAITING) {
            Json.add(lead(runnerUp.addTo(json), standing, leadingBid), "endsAtMs", standing.endsAtMs());
        }
        return Json.add(
                json,
                "calls",
                calls > 0 ? calls : null,
                "earlier",
                earlier.isEmpty()
                        ? null
                        : Json.array(
                                earlier,
                                one -> lead(one.runnerUp().addTo(new JsonObject()), one.standing(), one.bid())));
    }

    private static JsonObject lead(JsonObject json, Standing standing, CommandId bid) {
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
                        bid.sequence());
    }

    static LotState fromJson(JsonFields json) throws MalformedException {
        LotPhase phase = json.word("state", LotPhase.class);
        SaleLot lot = SaleLot.fromJson(json);
        if (phase == LotPhase.WAITING) {
            return waiting(lot);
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
                now.runnerUp());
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
                RunnerUp.fromJson(json));
    }
}
