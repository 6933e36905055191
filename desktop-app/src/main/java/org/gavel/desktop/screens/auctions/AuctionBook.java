package org.gavel.desktop.screens.auctions;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.gavel.desktop.screens.bidform.OwnBid;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.Outcome;
import org.gavel.protocol.text.PlainText;

/** What the ordered events of one auction add up to. Knows no control; used on one thread. */
final class AuctionBook {
    /** Bids kept, for the export; the price and the count do not depend on them. With {@link AuctionsModel#BOOKS_MAX} such books they take 60 MB. */
    static final int LINES_MAX = 2_000;
    /** Bids on the ladder. */
    static final int LADDER_MAX = 200;
    /** Steps kept for the chart. */
    static final int STEPS_MAX = 2_000;
    /** Names kept; more are only counted by the auction itself. */
    static final int PARTICIPANTS_MAX = 500;

    private final String me;
    /** By their numbers: the answer to one of the user's bids may come before the events that all clients receive. A maximum's reply shares the number. */
    private final NavigableMap<Long, List<BidLine>> lines = new TreeMap<>();
    /** By their numbers too, so that the event of the user's bid corrects the time that was estimated for its answer. */
    private final NavigableMap<Long, PriceStep> steps = new TreeMap<>();
    private final NavigableMap<Long, OwnBid> ownBids = new TreeMap<>();
    private final Map<String, String> participants = new LinkedHashMap<>();
    private long priceCents = Outcome.ABSENT;
    private long minimumCents = Outcome.ABSENT;
    private long bids;
    private String leader = "";
    private String leaderName = "";
    private long endsAtMs = Outcome.ABSENT;
    private long timeMs;
    private long heardMs;
    private long lastSeq;
    private long standingSeq;
    private boolean iBid;
    private boolean iJoined;
    private boolean iSell;
    private AuctionEvent closing;
    private boolean current;
    private String description = "";
    private long incrementCents;
    private long reserveCents = Outcome.ABSENT;

    /** @param me uid of the person at the window, 16 hex digits */
    AuctionBook(String me) {
        this.me = me;
    }

    /** @param nowMs the feed's clock */
    void absorb(AuctionEvent event, long nowMs) {
        Outcome outcome = event.outcome();
        lastSeq = Math.max(lastSeq, event.seq());
        timeMs = Math.max(timeMs, event.timeMs());
        heardMs = nowMs;
        current = !event.type().equals("snapshot");
        switch (event.type()) {
            case "bid" -> onBid(event, outcome, nowMs);
            case "joined" -> onJoined(outcome);
            case "left" -> onLeft(outcome);
            case "snapshot" -> onSnapshot(outcome);
            case "closed" -> closing = event;
            case "extended" -> {
                endsAtMs = outcome.endsAtMs();
                return;
            }
            default -> { }
        }
        stand(event);
    }

    /**
     * Records the answer to one of the user's bids, whose event may come later or never, as after a failover.
     *
     * @param estimatedTimeMs the auction time, which an answer does not carry
     */
    void answered(BidResult result, long estimatedTimeMs, long nowMs) {
        if (result.seq() > 0 && result.outcome().isBid() && !lines.containsKey(result.seq())) {
            AuctionEvent bid = AuctionEvent.of("", result.seq(), estimatedTimeMs, result.outcome(), true);
            lastSeq = Math.max(lastSeq, bid.seq());
            onBid(bid, bid.outcome(), nowMs);
            stand(bid);
        }
    }

    /** What comes late changes nothing: the price that is shown is never older than the newest number. */
    private void stand(AuctionEvent event) {
        if (event.type().equals("bid")) {
            steps.computeIfPresent(event.seq(), (seq, step) -> new PriceStep(event.timeMs(), step.priceCents()));
        }
        if (event.seq() < standingSeq && !isClosed()) {
            return;
        }
        standingSeq = Math.max(standingSeq, event.seq());
        standing(event.outcome());
        if (priceCents != Outcome.ABSENT && (steps.isEmpty() || steps.lastEntry().getValue().priceCents() != priceCents)) {
            if (!steps.isEmpty() && steps.lastEntry().getValue().equals(new PriceStep(event.timeMs(), 0))) {
                // It stood for no time: that of an auction which is only being opened is 0.
                steps.pollLastEntry();
            }
            if (steps.size() >= STEPS_MAX) {
                steps.pollFirstEntry();
            }
            steps.put(event.seq(), new PriceStep(event.timeMs(), priceCents));
        }
    }

    private void onBid(AuctionEvent event, Outcome outcome, long nowMs) {
        List<BidLine> placed = BidLines.of(event, me, nowMs);
        lines.put(event.seq(), placed);
        // A guest who bids from a phone takes part without joining.
        outcome.placedBids().stream().filter(bid -> !participants.containsKey(bid.bidder())).forEach(bid -> remember(bid.bidder(), bid.shownName()));
        if (lines.size() > LINES_MAX) {
            lines.pollFirstEntry();
        }
        for (BidLine line : placed) {
            if (line.own() && line.accepted()) {
                iBid = true;
                keep(new OwnBid(event.seq(), event.timeMs(), nowMs, line.amountCents(), outcome.lot()));
            }
        }
    }

    private void keep(OwnBid bid) {
        ownBids.put(bid.seq(), bid);
        if (ownBids.size() > StoredBids.BIDS_MAX) {
            ownBids.pollFirstEntry();
        }
    }

    /** Adds the user's bids from an earlier run of the app. */
    void restore(List<OwnBid> earlier, String myName) {
        for (OwnBid bid : earlier) {
            iBid = true;
            keep(bid);
            lines.putIfAbsent(bid.seq(), List.of(new BidLine(bid.seq(), bid.timeMs(), bid.receivedMs(), myName, true, bid.amountCents(), true, Reason.NONE, bid.lot())));
        }
    }

    /** Returns the user's latest accepted bids, oldest first. */
    List<OwnBid> ownBids() {
        return List.copyOf(ownBids.values());
    }

    /** Returns false after a snapshot, which carries the time of the log's last entry, however long ago that was. */
    boolean isCurrent() {
        return current;
    }

    /** Returns the auction time at which this much time is left, or that of the newest event if either is unknown. */
    long timeMsAt(long leftMs) {
        return leftMs < 0 || endsAtMs == Outcome.ABSENT ? timeMs : Math.max(timeMs, endsAtMs - leftMs);
    }

    String description() {
        return description;
    }

    private void onJoined(Outcome outcome) {
        if (!outcome.result().equals("rejected")) {
            remember(outcome.by(), outcome.name());
        }
    }

    private void onLeft(Outcome outcome) {
        participants.remove(outcome.by());
        iJoined &= !outcome.by().equals(me);
    }

    private void onSnapshot(Outcome outcome) {
        iSell = outcome.text("seller", "").equals(me);
        participants.clear();
        iJoined = false;
        try {
            JsonElement terms = JsonParser.parseString(outcome.text("item", "{}"));
            if (terms.isJsonObject()) {
                JsonObject item = terms.getAsJsonObject();
                description = item.has("description") ? item.get("description").getAsString() : description;
                incrementCents = item.has("incrementCents") ? item.get("incrementCents").getAsLong() : incrementCents;
                reserveCents = item.has("reserveCents") ? item.get("reserveCents").getAsLong() : reserveCents;
            }
            JsonElement people = JsonParser.parseString(outcome.text("participants", "[]"));
            JsonArray all = people.isJsonArray() ? people.getAsJsonArray() : new JsonArray();
            for (JsonElement one : all) {
                JsonObject person = one.getAsJsonObject();
                remember(person.get("uid").getAsString(), person.get("name").getAsString());
                iBid |= person.get("uid").getAsString().equals(me) && person.get("bids").getAsLong() > 0;
            }
        } catch (JsonParseException | IllegalStateException | NullPointerException | UnsupportedOperationException e) {
            // A later version may write participants otherwise: then their names come with their bids only.
            participants.putIfAbsent(outcome.leader(), outcome.leaderName());
        }
    }

    private void remember(String uid, String name) {
        if (!uid.isEmpty() && (participants.size() < PARTICIPANTS_MAX || participants.containsKey(uid))) {
            participants.put(uid, uid.equals(me) ? "you" : PlainText.line(name));
        }
        iJoined |= uid.equals(me);
    }

    private void standing(Outcome outcome) {
        if (outcome.priceCents() != Outcome.ABSENT) {
            priceCents = outcome.priceCents();
            minimumCents = outcome.minimumCents();
            bids = Math.max(bids, outcome.bids());
            String newLeader = outcome.type().equals("closed") ? outcome.winner() : outcome.leader();
            if (!outcome.type().equals("closed") || outcome.sold()) {
                leader = newLeader;
                leaderName = PlainText.line(outcome.type().equals("closed") ? outcome.winnerName() : outcome.leaderName());
            }
        }
        if (outcome.endsAtMs() != Outcome.ABSENT) {
            endsAtMs = outcome.endsAtMs();
        }
    }

    /** 0 while unknown. */
    long incrementCents() {
        return incrementCents;
    }

    /** At this price it is not sold. What the reserve is stays the seller's secret. */
    boolean isBelowReserve(long cents) {
        return reserveCents != Outcome.ABSENT && cents < reserveCents;
    }

    boolean isEmpty() {
        return lastSeq == 0 && closing == null;
    }

    boolean isClosed() {
        return closing != null;
    }

    /** The close, or null. */
    Outcome closing() {
        return closing == null ? null : closing.outcome();
    }

    boolean iLead() {
        return !leader.isEmpty() && leader.equals(me);
    }

    boolean iBid() {
        return iBid;
    }

    boolean iJoined() {
        return iJoined;
    }

    boolean iSell() {
        return iSell;
    }

    long priceCents() {
        return priceCents;
    }

    long minimumCents() {
        return minimumCents;
    }

    long bids() {
        return bids;
    }

    String leaderName() {
        return leaderName;
    }

    long lastSeq() {
        return lastSeq;
    }

    long heardMs() {
        return heardMs;
    }

    /** Auction time left when the newest event came; {@link Outcome#ABSENT} while no end is known. */
    long leftMs() {
        return endsAtMs == Outcome.ABSENT || heardMs == 0 ? Outcome.ABSENT : Math.max(0, endsAtMs - timeMs);
    }

    long timeMs() {
        return timeMs;
    }

    /** The newest first. */
    List<BidLine> ladder() {
        List<BidLine> newest = new ArrayList<>();
        lines.descendingMap().values().stream().limit(LADDER_MAX).forEach(placed -> newest.addAll(0, placed));
        Collections.reverse(newest);
        return newest.subList(0, Math.min(newest.size(), LADDER_MAX));
    }

    /** The oldest first. */
    List<BidLine> lines() {
        return lines.values().stream().flatMap(List::stream).toList();
    }

    /** Accepted bids that were not heard here, or had to give way. */
    long missing() {
        return Math.max(0, bids - lines.values().stream().flatMap(List::stream).filter(BidLine::accepted).count());
    }

    List<PriceStep> steps() {
        return List.copyOf(steps.values());
    }

    /** Uid to name. */
    Map<String, String> participants() {
        return Map.copyOf(participants);
    }
}
