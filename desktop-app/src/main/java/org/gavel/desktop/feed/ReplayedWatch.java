package org.gavel.desktop.feed;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.NoticeKind;
import org.gavel.protocol.client.SaleInfo;

/**
 * Stands in for a screen's listener during a replay. The screen takes it over after a step back, because watching anew
 * would send datagrams and so change the restored run.
 */
final class ReplayedWatch implements AuctionListener {
    private static final int HEARD_MAX = 1_000;

    private final boolean asSale;
    private final Deque<Consumer<AuctionListener>> heard = new ArrayDeque<>();
    private SaleInfo lastSale;
    private AuctionListener screen;

    ReplayedWatch(AuctionListener original) {
        asSale = original.seesAuctionAsSale();
    }

    /** Tells the listener what was heard so far, and everything that follows. */
    void handOver(AuctionListener listener) {
        screen = listener;
        if (lastSale != null) {
            listener.onSale(lastSale);
        }
        heard.forEach(call -> call.accept(listener));
        heard.clear();
    }

    private void pass(Consumer<AuctionListener> call) {
        if (screen != null) {
            call.accept(screen);
            return;
        }
        if (heard.size() == HEARD_MAX) {
            heard.poll();
        }
        heard.add(call);
    }

    @Override
    public boolean seesAuctionAsSale() {
        return asSale;
    }

    @Override
    public void onSale(SaleInfo sale) {
        lastSale = sale;
        if (screen != null) {
            screen.onSale(sale);
        }
    }

    @Override
    public void onEvent(AuctionEvent event) {
        pass(listener -> listener.onEvent(event));
    }

    @Override
    public void onNotice(NoticeKind kind, String sentence) {
        pass(listener -> listener.onNotice(kind, sentence));
    }

    @Override
    public void onEnd(ClientException failure) {
        pass(listener -> listener.onEnd(failure));
    }
}
