package org.gavel.desktop.screens.auctions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.SaleInfo;

/**
 * Hears one auction on the client's thread and keeps what it heard until the screen takes it. If more events arrive than are kept, the
 * oldest are dropped. The price comes from the newest state of the lots, so it is still right.
 */
final class AuctionInbox implements AuctionListener {
    /** Events kept between two ticks: twenty ticks a second make this 80,000 a second. */
    static final int EVENTS_MAX = 4_096;

    /**
     * What has come since the last time.
     *
     * @param events  in the auction's order
     * @param notice  why the auction is delayed at present; empty if it is not
     * @param sale    how all lots stand, if any has changed; else null
     * @param ended   nothing follows
     */
    record Mail(List<AuctionEvent> events, String notice, SaleInfo sale, boolean ended) { }

    private final Deque<AuctionEvent> events = new ArrayDeque<>();
    private String notice = "";
    private SaleInfo sale;
    private boolean ended;
    private final boolean single;

    /** @param single whether the auction sells one item */
    AuctionInbox(boolean single) {
        this.single = single;
    }

    @Override
    public boolean seesAuctionAsSale() {
        return single;
    }

    @Override
    public synchronized void onEvent(AuctionEvent event) {
        if (events.size() >= EVENTS_MAX) {
            events.poll();
        }
        events.add(event);
    }

    @Override
    public synchronized void onSale(SaleInfo now) {
        sale = now;
    }

    @Override
    public synchronized void onNotice(NoticeKind kind, String sentence) {
        notice = kind == NoticeKind.RESUMED ? "" : sentence;
    }

    @Override
    public synchronized void onEnd(ClientException why) {
        ended = true;
    }

    synchronized Mail take() {
        Mail mail = new Mail(new ArrayList<>(events), notice, sale, ended);
        events.clear();
        sale = null;
        return mail;
    }
}
