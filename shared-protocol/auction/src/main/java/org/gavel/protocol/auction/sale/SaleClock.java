package org.gavel.protocol.auction.sale;

import static org.gavel.protocol.auction.sale.LotRejections.notOpen;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.history.LineRecorder;

/**
 * Decides when the lots of a sale end. It only sets their end times; {@link SaleRostrum} sells or passes a lot whose
 * time is up. Every {@code timeMs} is the auction time of the command.
 */
public final class SaleClock {
    /** After a pause or an outage, an open lot has at least this much time left, so that bidders can reconnect. */
    public static final long LEFT_MS_MIN = 30_000;

    private final SaleTerms terms;
    /** The auction time at which the sale reaches its maximum duration. */
    private final long lastsUntilMs;

    private final long liveEndMs;
    private final SaleList lots;
    private final LineRecorder recorder;
    /** The keys of the lots that a clerk has closed and that have yet to be sold or passed. */
    private final Set<String> closing = new LinkedHashSet<>();

    private boolean begun;
    /** The auction time at which the sale was paused, or -1. */
    private long pausedAtMs = -1;
    /** The closing time that a clerk last set, in ms since 1970; or 0. */
    private long closesAtMs;

    SaleClock(AuctionTerms auction, long lastsUntilMs, SaleList lots, LineRecorder recorder) {
        terms = auction.item().sale();
        liveEndMs = Math.max(AuctionTerms.DURATION_MS_MAX, auction.durationMs());
        this.lastsUntilMs = lastsUntilMs;
        this.lots = lots;
        this.recorder = recorder;
    }

    /** Returns the end of a lot that only a clerk closes, which is as late as the sale can last. */
    long liveEndMs() {
        return liveEndMs;
    }

    boolean hasBegun() {
        return begun;
    }

    boolean isPaused() {
        return pausedAtMs >= 0;
    }

    boolean isClosing(LotState lot) {
        return closing.contains(lot.lot().key());
    }

    /** Forgets a clerk's close once the lot is sold, passed or withdrawn. */
    void onEnded(LotState lot) {
        closing.remove(lot.lot().key());
    }

    /** Returns the time on the lots' clock, which stops during a pause. */
    long lotTime(long timeMs) {
        return isPaused() ? pausedAtMs : timeMs;
    }

    /** Returns the auction time at which the next lot ends or opens by itself. */
    long dueAtMs() {
        return !begun || isPaused() || terms.way() == SaleWay.LIVE ? Long.MAX_VALUE : lots.firstEndMs();
    }

    /** Returns the open lots whose time is not up: the one with this number, or all if the number is empty. */
    List<LotState> running(String number, long timeMs) {
        return lots.in(LotPhase.OPEN)
                .filter(lot -> number.isEmpty() || lot.lot().isKey(SaleLot.key(number)))
                .filter(lot -> lot.standing().endsAtMs() > lotTime(timeMs))
                .toList();
    }

    // ---------------------------------------------------------------- The end that a lot is given

    /** Returns the end of the first lot of a silent sale that begins now. */
    long endOfFirstLot(long sentAtMs, long timeMs) {
        return closesAtMs == 0 ? fullTimeFrom(timeMs) : lotTime(timeMs) + (closesAtMs - sentAtMs);
    }

    /** A lot that is added to a silent sale gets as much time as the first ones had, unless there is a closing time. */
    long endOfAddedLot(long timeMs) {
        return closesAtMs == 0 ? fullTimeFrom(timeMs) : endOfSingleLot(timeMs);
    }

    /**
     * Returns the end of a lot that opens on its own. In a silent sale it ends with the last open lot, so that a lot
     * that comes back does not prolong the evening.
     */
    long endOfSingleLot(long timeMs) {
        return switch (terms.way()) {
            case LIVE -> liveEndMs;
            case TIMED -> fullTimeFrom(timeMs);
            case SILENT ->
                lots.in(LotPhase.OPEN)
                        .mapToLong(one -> one.standing().endsAtMs())
                        .reduce(earliestEnd(timeMs), Math::max);
        };
    }

    /** Returns the lot's end after a bid, which the soft close may extend. */
    long endAfterBid(LotState lot, long timeMs) {
        long before = lot.standing().endsAtMs();
        return terms.way() != SaleWay.LIVE && before - timeMs < terms.softCloseMs()
                ? timeMs + terms.softCloseMs()
                : before;
    }

    /** During a pause, the time counts from its start, because resuming moves every end by the length of the pause. */
    private long fullTimeFrom(long timeMs) {
        return lotTime(timeMs) + terms.eachMs();
    }

    /** Returns the earliest end that still gives bidders time to react. */
    private long earliestEnd(long timeMs) {
        return lotTime(timeMs) + Math.min(LEFT_MS_MIN, terms.eachMs());
    }

    // ---------------------------------------------------------------- Commands of a clerk

    /** Starts the clock, or returns why the closing time does not allow it. */
    Optional<Reason> begin(long sentAtMs, long timeMs) {
        Optional<Reason> rejection = closesAtMs == 0 ? Optional.empty() : checkCountdown(closesAtMs - sentAtMs, timeMs);
        if (rejection.isEmpty()) {
            begun = true;
        }
        return rejection;
    }

    /** Sets the closing time. In a sale that has begun, it replaces the end of every lot that is still running. */
    CommandResult setClosingTime(long atMs, long sentAtMs, long timeMs) {
        if (terms.way() != SaleWay.SILENT) {
            return CommandResult.rejected(ReasonCode.SILENT_SALES_ONLY);
        }
        Optional<Reason> rejection = checkCountdown(atMs - sentAtMs, timeMs);
        if (rejection.isPresent()) {
            return CommandResult.rejected(rejection.get());
        }
        List<LotState> running = running("", timeMs);
        if (begun && running.isEmpty()) {
            return CommandResult.rejected(ReasonCode.NO_OPEN_LOT);
        }
        closesAtMs = atMs;
        long endsAtMs = lotTime(timeMs) + (atMs - sentAtMs);
        for (LotState lot : running) {
            lots.put(moved(lot, endsAtMs - lot.standing().endsAtMs(), timeMs));
            endsAtMs += terms.staggerMs();
        }
        return CommandResult.done(null);
    }

    private Optional<Reason> checkCountdown(long leftMs, long timeMs) {
        if (leftMs <= 0) {
            return Optional.of(ReasonCode.CLOSING_TIME_PASSED.with());
        }
        return leftMs > Math.min(AuctionTerms.DURATION_MS_MAX, lastsUntilMs - timeMs)
                ? Optional.of(ReasonCode.CLOSING_TIME_TOO_LATE.with())
                : Optional.empty();
    }

    CommandResult moveEnd(String number, long byMs, long timeMs) {
        if (terms.way() == SaleWay.LIVE) {
            return CommandResult.rejected(ReasonCode.ENDS_BY_HAMMER);
        }
        if (byMs == 0 || byMs < -AuctionTerms.DURATION_MS_MAX || byMs > AuctionTerms.DURATION_MS_MAX) {
            return CommandResult.rejected(ReasonCode.INVALID_MOVE);
        }
        List<LotState> running = running(number, timeMs);
        if (running.isEmpty()) {
            return notOpen(number, ReasonCode.NO_OPEN_LOT);
        }
        running.forEach(lot -> lots.put(moved(lot, byMs, timeMs)));
        return CommandResult.done(number.isEmpty() ? null : lots.lot(number));
    }

    /** Moves a lot's end, but never so far forward that a slip of the clerk would end the bidding at once. */
    private LotState moved(LotState lot, long byMs, long timeMs) {
        long endsAtMs = lot.standing().endsAtMs();
        return lot.withEnd(Math.max(endsAtMs + byMs, Math.min(endsAtMs, earliestEnd(timeMs))));
    }

    /** Moves the end of the lots to the present. Each of them is then sold or passed in an entry of its own. */
    CommandResult closeLots(String number, long timeMs, RuleSet rules) {
        if (terms.way() == SaleWay.LIVE) {
            return CommandResult.rejected(ReasonCode.ENDS_BY_HAMMER);
        }
        if (isPaused()) {
            return CommandResult.rejected(ReasonCode.RESUME_FIRST);
        }
        LotState first = number.isEmpty() ? lots.first(LotPhase.OPEN) : lots.openLot(number);
        if (first == null) {
            return notOpen(number, ReasonCode.NO_OPEN_LOT);
        }
        for (LotState lot : number.isEmpty() ? lots.in(LotPhase.OPEN).toList() : List.of(first)) {
            lots.put(lot.withEnd(timeMs));
            recorder.onClosed(lot);
            if (rules.includes(RuleSet.FORMAT_8)) {
                closing.add(lot.lot().key());
            }
        }
        return CommandResult.done(number.isEmpty() ? null : lots.lot(number));
    }

    CommandResult pause(long timeMs) {
        if (isPaused()) {
            return CommandResult.rejected(ReasonCode.ALREADY_PAUSED);
        }
        pausedAtMs = timeMs;
        return CommandResult.done(null);
    }

    CommandResult resume(long timeMs) {
        if (!isPaused()) {
            return CommandResult.rejected(ReasonCode.NOT_PAUSED);
        }
        long pausedMs = timeMs - pausedAtMs;
        pausedAtMs = -1;
        extendOpenLots(pausedMs, timeMs);
        return CommandResult.done(null);
    }

    /** Gives the open lots their minimum remaining time after a period in which nobody could bid. */
    void extendAfterOutage(long timeMs) {
        if (!isPaused()) {
            extendOpenLots(0, timeMs);
        }
    }

    private void extendOpenLots(long byMs, long timeMs) {
        if (terms.way() != SaleWay.LIVE) {
            long earliestMs = earliestEnd(timeMs);
            lots.change(lot -> lot.phase() == LotPhase.OPEN && !isClosing(lot)
                    ? lot.withEnd(Math.max(lot.standing().endsAtMs() + byMs, earliestMs))
                    : lot);
        }
    }

    // ---------------------------------------------------------------- Snapshots

    long pausedAtMs() {
        return pausedAtMs;
    }

    long closesAtMs() {
        return closesAtMs;
    }

    List<String> closing() {
        return List.copyOf(closing);
    }

    void restore(SaleSnapshot snapshot) {
        begun = snapshot.begun();
        pausedAtMs = snapshot.pausedAtMs();
        closesAtMs = snapshot.closesAtMs();
        closing.clear();
        closing.addAll(snapshot.closing());
    }
}
