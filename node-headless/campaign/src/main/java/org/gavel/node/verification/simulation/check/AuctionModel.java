package org.gavel.node.verification.simulation.check;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.gavel.node.verification.prices.Lead;
import org.gavel.node.verification.prices.Move;
import org.gavel.node.verification.prices.ReferencePrices;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * The rules of rules.md written a second time, fed with the committed entries of one auction: what it expects of each is held against the outcome
 * (invariants 5 and 6), and the entries of one client session against their order (invariants 3 and 8).
 */
final class AuctionModel {
    private record Session(Uid client, long session) { }

    private final GroupKey key;
    private final Map<Session, Long> lastSequence = new HashMap<>();
    private final Map<String, Long> notes = new HashMap<>();
    private final RelayedKeys relayedKeys = new RelayedKeys();
    private final ReferenceHistory history = new ReferenceHistory();
    private Uid seller = Uid.NOBODY;
    private ReferencePrices prices;
    private long extendMs;
    private boolean opened;
    private boolean over;
    private boolean sold;
    private Lead lead = Lead.NONE;
    private long endsAtMs;
    private long timeMs;
    /** Null in an auction of one item. */
    private ReferenceSale sale;

    AuctionModel(GroupKey key) {
        this.key = key;
    }

    /** The entry that opens it is committed. */
    boolean isOpened() {
        return opened;
    }

    boolean isOver() {
        return over;
    }

    /** Null unless many lots are sold. */
    ReferenceSale sale() {
        return sale;
    }

    ReferenceHistory history() {
        return history;
    }

    boolean isSold() {
        return sold;
    }

    Uid winner() {
        return sold ? lead.bidder() : Uid.NOBODY;
    }

    long priceCents() {
        return sale == null ? lead.priceCents() : sale.soldCents();
    }

    /** Where the bid of this note stands, or 0. */
    long indexOf(String note) {
        return notes.getOrDefault(note, 0L);
    }

    /** Returns the entry that first held this bid's key, or null. */
    RelayedKeys.First firstWithKeyOf(RelayedBid bid) {
        return relayedKeys.first(bid);
    }

    void apply(Committed committed) {
        LogEntry entry = committed.entry();
        if (entry.timeMs() < timeMs) {
            throw new Violation(InvariantNames.ONE_CLOSE, key + ": auction time goes backwards at " + entry + ", from " + timeMs + " to " + entry.timeMs() + " ms");
        }
        timeMs = entry.timeMs();
        if (entry.kind() == LogEntry.Kind.COMMAND) {
            command(committed, entry);
        }
        if (sale != null) {
            sale.passed(entry.index());
        }
    }

    private void command(Committed committed, LogEntry entry) {
        JsonObject body = JsonParser.parseString(new String(entry.body(), StandardCharsets.UTF_8)).getAsJsonObject();
        Outcome outcome = outcome(committed);
        history.begin(entry, body);
        if (!entry.client().isNobody()) {
            checkOrder(entry, body);
        }
        if (!body.get("type").getAsString().equals(RelayedBid.TYPE)) {
            command(entry, entry.client(), body, outcome);
            return;
        }
        String lot = sale == null || !body.has("lot") ? "" : body.get("lot").getAsString();
        if (!over && body.has("refused") && body.get("refused").getAsString().equals(ReasonCode.GUEST_BLOCKED.code()) && (sale == null || sale.hasLot(lot))) {
            history.onRefused(lot, BidKind.ofType(body.get("kind").getAsString()), Uid.parseHex(body.get("guest").getAsString()), body.get("cents").getAsLong());
        }
        JsonObject own = body.has("refused") ? null : relayedKeys.unwrap(entry.index(), body, outcome);
        if (own != null) {
            command(entry, Uid.parseHex(body.get("guest").getAsString()), own, outcome);
        } else if (!outcome.type().equals(RelayedBid.TYPE) && (!over || outcome.accepted())) {
            throw new Violation(InvariantNames.KEY_ONCE, key + ": " + text(entry) + " at " + entry + " must have no effect, but its outcome is " + outcome);
        }
    }

    private void command(LogEntry entry, Uid sender, JsonObject body, Outcome outcome) {
        if (sale != null) {
            word(entry, sender, body, outcome);
            return;
        }
        switch (EntryKind.of(body.get("type").getAsString())) {
            case OPEN -> open(entry, body, outcome);
            case BID, MAXIMUM, BUY_NOW -> bid(entry, sender, body, outcome);
            case CLOSE -> close(entry, outcome, entry.timeMs() >= endsAtMs);
            case END_EARLY -> endEarly(entry, sender, outcome);
            case END_MAXIMUMS -> endMaximums(entry, sender, body, outcome);
            default -> { }
        }
    }

    private Outcome outcome(Committed committed) {
        try {
            return Outcome.fromJson(committed.outcome());
        } catch (MalformedException e) {
            throw new Violation(InvariantNames.NO_EXCEPTION, key + ": the outcome of " + committed.entry() + " cannot be read: " + e.getMessage());
        }
    }

    private void checkOrder(LogEntry entry, JsonObject body) {
        Session session = new Session(entry.client(), entry.session());
        long last = lastSequence.getOrDefault(session, 0L);
        if (entry.sequence() <= last) {
            throw new Violation(InvariantNames.BID_KEPT, key + ": command " + entry.sequence() + " of session " + Long.toHexString(entry.session()) + " of "
                + entry.client() + " appears a second time at " + entry);
        }
        // A new generation may have lost commands that were answered.
        long lost = EpochGeneration.of(entry.epoch()) > 0 ? entry.lowestUnanswered() - 1 : 0;
        if (entry.sequence() != Math.max(last, lost) + 1) {
            throw new Violation(InvariantNames.FIFO, key + ": command " + entry.sequence() + " of a session of " + entry.client() + " follows command " + last
                + " at " + entry);
        }
        lastSequence.put(session, entry.sequence());
        if (body.has("note")) {
            Long before = notes.put(body.get("note").getAsString(), entry.index());
            if (before != null) {
                throw new Violation(InvariantNames.BID_KEPT, key + ": the bid " + body + " appears at " + before + " and at " + entry);
            }
        }
    }

    private void open(LogEntry entry, JsonObject body, Outcome outcome) {
        expect(!opened && !over, entry, outcome, InvariantNames.ONE_CLOSE);
        if (opened || over) {
            return;
        }
        opened = true;
        JsonObject item = body.getAsJsonObject("item");
        long incrementCents = item.get("incrementCents").getAsLong();
        prices = new ReferencePrices(cents(item, "reserveCents"), cents(item, "buyNowCents"), price -> incrementCents);
        lead = Lead.opening(cents(item, "startPriceCents"));
        seller = Uid.parseHex(body.get("seller").getAsString());
        extendMs = body.get("extendWindowMs").getAsLong();
        endsAtMs = entry.timeMs() + body.get("durationMs").getAsLong();
        sale = item.has("sale") ? new ReferenceSale(body, entry.timeMs(), history) : null;
    }

    private static long cents(JsonObject item, String name) {
        return item.has(name) && !item.get(name).isJsonNull() ? item.get(name).getAsLong() : 0;
    }

    private void word(LogEntry entry, Uid sender, JsonObject body, Outcome outcome) {
        ReferenceSale.Ruling ruling = sale.apply(sender, entry.timeMs(), body);
        boolean bid = BidKind.ofType(outcome.type()) != null;
        LotModel lot = ruling.lot();
        expect(ruling.accepted(), entry, outcome, !bid ? InvariantNames.LOT_BY_LOT : lot != null && lot.isFixed() ? InvariantNames.NEVER_OVERSOLD : InvariantNames.HIGHEST_WINS);
        Standing told = outcome.standing();
        boolean same = lot == null ? !ruling.accepted() || told.priceCents() == sale.soldCents() : outcome.lot().equals(lot.number()) && told.bids() == lot.bids()
            && told.leader().equals(lot.leader()) && (lot.bids() == 0 || told.priceCents() == lot.priceCents()) && (!lot.is(LotPhase.OPEN) || told.minimumCents() == lot.minimumCents());
        if (!same) {
            throw new Violation(bid ? InvariantNames.HIGHEST_WINS : InvariantNames.LOT_BY_LOT, key + ": after " + text(entry) + " at " + entry + " the standing is " + outcome.lot() + " "
                + told + ", but it should be one of\n" + sale.digest());
        }
        if (sale.isOver() && !over) {
            over = true;
        }
    }

    private static String text(LogEntry entry) {
        return new String(entry.body(), StandardCharsets.UTF_8);
    }

    private void bid(LogEntry entry, Uid sender, JsonObject body, Outcome outcome) {
        BidKind kind = BidKind.ofType(body.get("type").getAsString());
        boolean mayBid = opened && !over && entry.timeMs() < endsAtMs && !sender.equals(seller);
        Move move = mayBid ? prices.apply(lead, kind, sender, body.get("amountCents").getAsLong()) : null;
        expect(move != null, entry, outcome, over || entry.timeMs() >= endsAtMs ? InvariantNames.ONE_CLOSE : InvariantNames.HIGHEST_WINS);
        if (move != null) {
            if (move.lead().bids() > lead.bids()) {
                endsAtMs = kind == BidKind.BUY_NOW ? entry.timeMs() : Math.max(endsAtMs, entry.timeMs() + extendMs);
            }
            history.onAccepted("", kind, sender, body.get("amountCents").getAsLong(), lead, move);
            lead = move.lead();
        } else if (!over) {
            history.onRefused("", kind, sender, body.get("amountCents").getAsLong());
        }
        if (opened) {
            checkStanding(entry, outcome); // a rejected one changes nothing
        }
    }

    private void endMaximums(LogEntry entry, Uid sender, JsonObject body, Outcome outcome) {
        boolean valid = opened && !over && sender.isNobody();
        expect(valid, entry, outcome, InvariantNames.HIGHEST_WINS);
        if (valid) {
            lead = lead.withoutMaximumOf(Uid.parseHex(body.get("bidder").getAsString()));
            checkStanding(entry, outcome);
        }
    }

    private void checkStanding(LogEntry entry, Outcome outcome) {
        Standing told = outcome.standing();
        boolean same = told.priceCents() == lead.priceCents() && told.leader().equals(lead.bidder()) && told.bids() == lead.bids()
            && told.minimumCents() == lead.minimumCents() && told.endsAtMs() == endsAtMs;
        if (!same) {
            throw new Violation(InvariantNames.HIGHEST_WINS, key + ": after the bid at " + entry + " the standing is " + told + ", but it should be "
                + lead.priceCents() + " by " + lead.bidder() + " after " + lead.bids() + " bids, minimum bid " + lead.minimumCents() + ", until " + endsAtMs + " ms");
        }
    }

    private void endEarly(LogEntry entry, Uid sender, Outcome outcome) {
        close(entry, outcome, entry.timeMs() < endsAtMs && (seller.isNobody() || seller.equals(sender)));
        endsAtMs = outcome.accepted() ? entry.timeMs() : endsAtMs;
    }

    private void close(LogEntry entry, Outcome outcome, boolean allowed) {
        boolean valid = opened && !over && allowed;
        expect(valid, entry, outcome, InvariantNames.ONE_CLOSE);
        if (valid) {
            over = true;
            sold = prices.isReserveMet(lead);
            if (!entry.client().isNobody()) {
                history.add("", HistoryLine.Kind.ENDED, Uid.NOBODY, 0);
            }
            history.add("", sold ? HistoryLine.Kind.SOLD : HistoryLine.Kind.PASSED, winner(), sold ? lead.priceCents() : 0);
            if (outcome.sold() != sold || !outcome.winner().equals(winner()) || outcome.standing().priceCents() != lead.priceCents()) {
                throw new Violation(InvariantNames.HIGHEST_WINS, key + ": it closes with " + outcome + ", but it should be " + (sold ? "sold to " + lead.bidder() : "unsold")
                    + " at " + lead.priceCents());
            }
        }
    }

    private void expect(boolean accepted, LogEntry entry, Outcome outcome, String invariant) {
        if (outcome.accepted() != accepted) {
            throw new Violation(invariant, key + ": " + text(entry) + " of " + entry.client() + " at " + entry + " and "
                + entry.timeMs() + " ms should be " + (accepted ? "accepted" : "refused") + " but was not: " + outcome.result() + ", " + outcome.reason());
        }
    }
}
