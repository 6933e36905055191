package org.gavel.desktop.screens.sale;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.Outcome;

/**
 * The history of one auction or sale, from its ordered events: the bids, the prices over time and the clock. It is part
 * of a {@link SaleModel}, uses no controls and is confined to one thread.
 */
public final class BidLog {
    /** The number of the user's bids that are kept, also across restarts of the app. */
    public static final int OWN_MAX = 100;
    /** The number of bids kept for the export. A full board of full logs takes 60 MB. */
    public static final int LINES_MAX = 2_000;
    /** The number of bids that the history shows. */
    static final int LADDER_MAX = 200;
    /** The number of prices kept for the chart. */
    static final int STEPS_MAX = 2_000;

    private final String me;
    /**
     * The bids by sequence number, because the answer to one of the user's bids may arrive before the events. A
     * maximum's reply shares the number.
     */
    private final NavigableMap<Long, List<BidLine>> lines = new TreeMap<>();
    /** The prices by sequence number, so that an event corrects the time that was estimated for its answer. */
    private final NavigableMap<Long, PriceStep> steps = new TreeMap<>();

    private final NavigableMap<Long, BidLine> ownBids = new TreeMap<>();
    private long endsAtMs = Outcome.ABSENT;
    private long timeMs;
    private long heardMs;
    private long countdownMs = -1;
    private long lastSeq;
    private Outcome closing;
    private boolean current;

    /** @param me the user's bidder ID, as 16 hex digits */
    BidLog(String me) {
        this.me = me;
    }

    /** @param nowMs the feed's clock */
    void absorb(AuctionEvent event, long nowMs) {
        timeMs = Math.max(timeMs, event.timeMs());
        heardMs = nowMs;
        current = event.kind() != EventKind.SNAPSHOT;
        if (event.kind() == EventKind.CLOSED) {
            closing = event.outcome();
        }
        record(event, nowMs);
    }

    /** Records the answer to one of the user's bids, whose event may come later or never, as after a failover. */
    void answered(BidResult result, long nowMs) {
        if (result.seq() > 0 && result.outcome().isBid() && !lines.containsKey(result.seq())) {
            record(AuctionEvent.of("", result.seq(), estimatedTimeMs(), result.outcome(), true), nowMs);
        }
    }

    private void record(AuctionEvent event, long nowMs) {
        if (event.kind() == EventKind.BID) {
            addLines(event, nowMs);
            steps.computeIfPresent(event.seq(), (seq, step) -> new PriceStep(event.timeMs(), step.priceCents()));
        }
        if (event.seq() < lastSeq && closing == null) {
            return; // An answer has already shown a later price.
        }
        lastSeq = Math.max(lastSeq, event.seq());
        if (event.outcome().endsAtMs() != Outcome.ABSENT) {
            endsAtMs = event.outcome().endsAtMs();
        }
        addStep(event);
    }

    private void addStep(AuctionEvent event) {
        long priceCents = event.outcome().priceCents();
        PriceStep last = steps.isEmpty() ? null : steps.lastEntry().getValue();
        if (priceCents == Outcome.ABSENT || last != null && last.priceCents() == priceCents) {
            return;
        }
        if (new PriceStep(event.timeMs(), 0).equals(last)) {
            steps.pollLastEntry(); // An auction that is only being opened has the price 0.
        }
        put(steps, event.seq(), new PriceStep(event.timeMs(), priceCents), STEPS_MAX);
    }

    private void addLines(AuctionEvent event, long nowMs) {
        List<BidLine> placed = BidLine.of(event, me, nowMs);
        lines.put(event.seq(), placed);
        if (lines.size() > LINES_MAX) {
            // The user's own bids stay, however many others follow in a large sale.
            lines.keySet().stream()
                    .filter(seq -> !ownBids.containsKey(seq))
                    .findFirst()
                    .ifPresent(lines::remove);
        }
        placed.stream()
                .filter(bid -> bid.own() && bid.accepted())
                .forEach(bid -> put(ownBids, bid.seq(), bid, OWN_MAX));
    }

    private static <T> void put(NavigableMap<Long, T> kept, long seq, T value, int max) {
        kept.put(seq, value);
        if (kept.size() > max) {
            kept.pollFirstEntry();
        }
    }

    /** Adds the user's bids from an earlier run of the app. */
    public void restore(List<BidLine> earlier) {
        for (BidLine bid : earlier) {
            put(ownBids, bid.seq(), bid, OWN_MAX);
            lines.putIfAbsent(bid.seq(), List.of(bid));
        }
    }

    /** Returns the user's latest accepted bids, oldest first. */
    public List<BidLine> ownBids() {
        return List.copyOf(ownBids.values());
    }

    /** Returns false after a snapshot, which carries the time of the log's last entry, however long ago that was. */
    public boolean isCurrent() {
        return current;
    }

    /** @param leftMs the time left as the board shows it, or -1 */
    public void setCountdownMs(long leftMs) {
        countdownMs = leftMs;
    }

    /** Returns the present auction time by the countdown, or that of the newest event if the end is unknown. */
    long estimatedTimeMs() {
        return countdownMs < 0 || endsAtMs == Outcome.ABSENT ? timeMs : Math.max(timeMs, endsAtMs - countdownMs);
    }

    public boolean isEmpty() {
        return lastSeq == 0 && closing == null;
    }

    public boolean isClosed() {
        return closing != null;
    }

    /** Returns the outcome that ended the auction, or null. */
    public Outcome closing() {
        return closing;
    }

    /** Returns the feed's clock at the newest event. */
    public long heardMs() {
        return heardMs;
    }

    /** Returns the time that was left at the newest event, or {@link Outcome#ABSENT} while no end is known. */
    public long leftMs() {
        return endsAtMs == Outcome.ABSENT || heardMs == 0 ? Outcome.ABSENT : Math.max(0, endsAtMs - timeMs);
    }

    /** Returns the latest bids that meet a condition, newest first. */
    public List<BidLine> ladder(Predicate<BidLine> wanted) {
        List<BidLine> newest = new ArrayList<>();
        lines.descendingMap().values().stream()
                .filter(placed -> wanted.test(placed.get(0)))
                .limit(LADDER_MAX)
                .forEach(placed -> newest.addAll(0, placed));
        Collections.reverse(newest);
        return newest.subList(0, Math.min(newest.size(), LADDER_MAX));
    }

    /** Returns all bids that are kept, oldest first. */
    public List<BidLine> lines() {
        return lines.values().stream().flatMap(List::stream).toList();
    }

    /** Returns how many of an auction's accepted bids were never received or have been dropped. */
    public long missing(long bids) {
        return Math.max(0, bids - lines().stream().filter(BidLine::accepted).count());
    }

    public List<PriceStep> steps() {
        return List.copyOf(steps.values());
    }
}
