package org.gavel.protocol.client.relay;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.session.LogReplica;
import org.gavel.protocol.client.session.SessionObserver;
import org.gavel.protocol.client.view.SingleLot;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.LogEntry;

/**
 * Follows one sale or single auction through failovers on behalf of many guests, and bids for them. The client itself
 * never becomes a participant. A single auction appears as a sale with the one lot {@link #ONLY_LOT}. Like the
 * {@code AuctionClient} that creates it, a relay is used only on the host's thread.
 */
public final class AuctionRelay {
    /** The number under which the item of a single auction is reported. */
    public static final String ONLY_LOT = SingleLot.NUMBER;

    private final Host host;
    private final RelayListener listener;
    private final RelayedLots lots;
    private final RelayBids bids;
    private final SessionObserver observer = new Observer();
    private boolean connected;
    private boolean ended;
    /** The auctioneer's clock when it was last heard, and the host's clock at that moment. */
    private long heardTimeMs;

    private long heardAtMs;

    public AuctionRelay(
            Host host,
            String auctionId,
            LogReplica log,
            RelayListener listener,
            Function<byte[], CompletableFuture<BidResult>> session) {
        this.host = host;
        this.listener = listener;
        lots = new RelayedLots(log, listener);
        bids = new RelayBids(host, auctionId, lots, session);
    }

    public SessionObserver observer() {
        return observer;
    }

    /**
     * Bids for a guest, exactly once for each guest and key among all relays. When the future completes, the listener
     * has heard of the bid. If it fails, the bid may still take effect, and a repeat tells whether it did.
     */
    public CompletableFuture<RelayAnswer> bid(RelayedBid bid) {
        return bids.bid(bid);
    }

    /** Adds a blocked guest's first attempt on a lot to the history. It never places the bid. */
    public CompletableFuture<Void> reportBlocked(RelayedBid bid) {
        return bids.reportBlocked(bid);
    }

    /** Returns true if {@link #bid} would answer this bid without submitting it again. */
    public boolean isRepeat(RelayedBid bid) {
        return bids.isRepeat(bid);
    }

    /** Returns the latest place in the auction's order that has been applied. */
    public long seq() {
        return lots.seq();
    }

    /** Returns the terms of a sale, or nothing for a single auction. */
    public Optional<SaleTerms> saleTerms() {
        return lots.saleTerms();
    }

    /** Returns the present title, or nothing until the auction's state has arrived. */
    public Optional<String> title() {
        return lots.title();
    }

    /** Returns prepared, running, paused or finished. */
    public String state() {
        return lots.state();
    }

    /** Returns the present time by the auction's clock. */
    public long timeMs() {
        return lots.pausedAtMs() >= 0 ? lots.pausedAtMs() : auctionTimeMs();
    }

    private long auctionTimeMs() {
        return heardTimeMs + (connected && !lots.isOver() ? host.nowMs() - heardAtMs : 0);
    }

    /** Returns true unless the sale is paused or over, or nobody can bid. */
    public boolean isClockRunning() {
        return connected && !lots.isOver() && lots.pausedAtMs() < 0;
    }

    /** Returns true while the relay follows an auctioneer that can commit. */
    public boolean isConnected() {
        return connected;
    }

    /** Returns true if the auction is known to have ended. */
    public boolean isOver() {
        return lots.isOver();
    }

    /** Returns true if the relay hears nothing more. Unless the auction is over, a new relay may succeed. */
    public boolean isEnded() {
        return ended;
    }

    /** Returns a bidder's standing maximum for a lot, or 0. It must be shown to nobody else. */
    public long maximumOf(Uid bidder, String lot) {
        return lots.maximumOf(bidder, lot);
    }

    /** Returns how many bids of a guest have been accepted. */
    public long bidsOf(Uid guest) {
        return lots.bidsOf(guest);
    }

    /** Returns the lots on which each guest has had a relayed bid accepted. */
    public Map<Uid, List<String>> lotsOfGuests() {
        return lots.lotsOfGuests();
    }

    private void hear(long timeMs) {
        heardTimeMs = timeMs;
        heardAtMs = host.nowMs();
    }

    private void progress() {
        listener.onProgress();
        bids.onProgress();
    }

    private final class Observer implements SessionObserver {
        @Override
        public boolean needsSnapshot() {
            return lots.needsSnapshot();
        }

        @Override
        public void onSnapshot() {
            lots.onSnapshot();
            hear(Math.max(auctionTimeMs(), lots.timeMs())); // A snapshot has only the time of its last entry.
            progress();
        }

        @Override
        public void onEntry(LogEntry entry, Outcome outcome) {
            if (entry.kind() == LogEntry.Kind.COMMAND) {
                hear(entry.timeMs());
            }
            lots.onApplied(outcome);
            progress();
        }

        @Override
        public void onResult(ReportedOutcome result) {
            hear(auctionTimeMs());
            lots.finish(result);
            hear(Math.max(heardTimeMs, lots.timeMs()));
            progress();
        }

        @Override
        public void onAuctionTime(long timeMs) {
            hear(timeMs);
            progress();
        }

        @Override
        public void onConnected(boolean isConnected) {
            hear(auctionTimeMs());
            connected = isConnected;
            progress();
        }

        @Override
        public void onEnd() {
            ended = true;
            bids.onEnd();
            onConnected(false);
        }
    }
}
