package org.gavel.node.verification.linearizability;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.node.client.WrappedHouse;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.identity.Uid;

/** Records a client's operations on auctions, for the linearizability checker. */
public final class RecordedHouse extends WrappedHouse {
    /** Beyond this many auctions, every refused operation counts as possibly sent. */
    private static final int AUCTIONS_MAX = 100_000;

    private final AuctionHouse house;
    private final Uid client;
    private final HistoryRecorder recorder;
    private final Runnable whenClosed;
    /**
     * Whether anything has arrived from each auction that this client follows. A client sends operations only after the
     * auction's state has arrived, so an operation that is refused before then was never sent.
     */
    private final Map<String, Boolean> heard = new ConcurrentHashMap<>();

    /**
     * Wraps a client.
     *
     * @param client the ID under which it bids
     * @param whenClosed runs after the client has been closed
     */
    public RecordedHouse(AuctionHouse house, Uid client, HistoryRecorder recorder, Runnable whenClosed) {
        super(house);
        this.house = house;
        this.client = client;
        this.recorder = recorder;
        this.whenClosed = whenClosed;
        on(HouseCall.Join.class, call -> {
            AuctionListener listener = recording(call.auctionId(), call.listener());
            return recorder.record(
                    Op.JOIN,
                    call.auctionId(),
                    client,
                    0,
                    () -> isUnsent(call.auctionId()),
                    () -> house.join(call.auctionId(), listener));
        });
        on(
                HouseCall.Watch.class,
                call -> house.call(
                        new HouseCall.Watch(call.auctionId(), recording(call.auctionId(), call.listener()))));
        on(HouseCall.ReadQuote.class, call -> {
            // A quote connects to the auction, so a bid behind it would be sent before anything is heard.
            watchOnce(call.auctionId());
            return house.call(call);
        });
        on(HouseCall.Bid.class, call -> recordWatched(Op.BID, call.auctionId(), call.amountCents(), call));
        on(HouseCall.Leave.class, call -> recordWatched(Op.LEAVE, call.auctionId(), 0, call));
        on(HouseCall.Say.class, call -> {
            watchOnce(call.saleId());
            return recorder.say(
                    call.saleId(), client, call.word(), () -> isUnsent(call.saleId()), () -> house.call(call));
        });
    }

    private <T> CompletableFuture<T> recordWatched(Op op, String auctionId, long amountCents, HouseCall<T> call) {
        watchOnce(auctionId);
        return recorder.record(op, auctionId, client, amountCents, () -> isUnsent(auctionId), () -> house.call(call));
    }

    private AuctionListener recording(String auctionId, AuctionListener listener) {
        if (heard.size() < AUCTIONS_MAX) {
            heard.putIfAbsent(auctionId, false);
        }
        return recorder.listener(auctionId, client, listener, () -> heard.replace(auctionId, true));
    }

    private boolean isUnsent(String auctionId) {
        return Boolean.FALSE.equals(heard.get(auctionId));
    }

    /** The checker needs an auction's terms, which the recorder takes from its events. */
    private void watchOnce(String auctionId) {
        if (!recorder.knows(auctionId)) {
            watch(auctionId, event -> {});
        }
        // An operation that is sent while this client does not listen may have arrived, whatever is heard later.
        heard.putIfAbsent(auctionId, true);
    }

    @Override
    public void close() {
        super.close();
        whenClosed.run();
    }
}
