package org.gavel.protocol.client.session;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.EventKind;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleInfo;

/** Who listens to one auction in one client, and what a late listener must still be told. */
final class Audience {
    /** Listeners of one auction in one client. */
    static final int LISTENERS_MAX = 64;

    private final String auctionId;
    private final List<AuctionListener> listeners = new ArrayList<>();
    private AuctionEvent closing;
    private boolean untold;
    private long endsAtMs = ReportedOutcome.ABSENT;
    private long timeMs;
    private String lastNotice = "";

    Audience(String auctionId) {
        this.auctionId = auctionId;
    }

    boolean isFull() {
        return listeners.size() >= LISTENERS_MAX;
    }

    RefusedException full() {
        return new RefusedException("at most " + LISTENERS_MAX + " listeners can follow " + auctionId);
    }

    boolean isEmpty() {
        return listeners.isEmpty();
    }

    /**
     * The first that comes when the stream has long begun, as after a bid, needs a snapshot of its own: with nobody listening, nothing was kept.
     * Nobody else misses what that stands for, and commands are answered through it as through any other.
     *
     * @param begun the stream has begun
     */
    void add(AuctionListener listener, boolean begun) {
        untold |= begun && listeners.isEmpty();
        listeners.add(listener);
    }

    /** Who listens has not been told yet how the auction stands. */
    boolean isUntold() {
        return untold;
    }

    /** The event that ended the auction; null while it is not known to have ended. */
    AuctionEvent closing() {
        return closing;
    }

    /** The close is the last event: what came too late has a number behind it, and its own answer. */
    void tell(AuctionEvent event) {
        if (closing != null) {
            return;
        }
        timeMs = event.timeMs();
        untold &= event.kind() != EventKind.SNAPSHOT;
        if (event.kind() == EventKind.CLOSED) {
            closing = event;
        }
        each(event);
        if (!listeners.isEmpty()) {
            tellExtension(event);
        }
    }

    /** An accepted bid may move the end (rules.md): told as an event of its own, under the bid's number. */
    private void tellExtension(AuctionEvent event) {
        long end = event.outcome().lot().isEmpty() ? event.outcome().endsAtMs() : ReportedOutcome.ABSENT; // a lot's end is not the sale's
        boolean moved = endsAtMs != ReportedOutcome.ABSENT && end > endsAtMs && event.kind() == EventKind.BID;
        if (end != ReportedOutcome.ABSENT) {
            endsAtMs = end;
        }
        if (moved) {
            each(new AuctionEvent(auctionId, event.seq(), event.timeMs(),
                    ReportedOutcome.of("{\"type\":\"extended\",\"endsAtMs\":" + end + "}"), event.own(), EventKind.EXTENDED));
        }
    }

    /** @param manyLots false for a single auction, which only some listeners want as a sale */
    boolean wantsSale(boolean manyLots) {
        for (int i = 0; i < listeners.size(); i++) {
            if (manyLots || listeners.get(i).seesAuctionAsSale()) {
                return true;
            }
        }
        return false;
    }

    void tell(SaleInfo sale, boolean manyLots) {
        for (int i = 0; i < listeners.size(); i++) {
            if (manyLots || listeners.get(i).seesAuctionAsSale()) {
                listeners.get(i).onSale(sale);
            }
        }
    }

    private void each(AuctionEvent event) {
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).onEvent(event);
        }
    }

    /** Auction time that was left at the last event; without an end, for ever. */
    long leftMs() {
        return endsAtMs == ReportedOutcome.ABSENT ? Long.MAX_VALUE : endsAtMs - timeMs;
    }

    void onSilence(long seconds) {
        notice(NoticeKind.SILENT, "no node of the cluster has responded for " + seconds + " s, which is longer than " + auctionId + " could last; if the nodes come back, 'join " + auctionId + "' shows its result");
    }

    /** Once, however often it is found out. */
    void notice(NoticeKind kind, String sentence) {
        if (sentence.equals(lastNotice)) {
            return;
        }
        lastNotice = sentence;
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).onNotice(kind, sentence);
        }
    }

    void end(ClientException failure) {
        List<AuctionListener> all = List.copyOf(listeners);
        listeners.clear();
        all.forEach(listener -> listener.onEnd(failure));
    }

    /** A listener that comes after the end. */
    void tellEnd(AuctionListener listener) {
        if (closing != null) {
            listener.onEvent(closing);
        }
        listener.onEnd(null);
    }
}
