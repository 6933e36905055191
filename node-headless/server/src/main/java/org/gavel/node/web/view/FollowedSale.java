package org.gavel.node.web.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.NewsKind;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.sale.SaleNews;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.relay.AuctionRelay;
import org.gavel.protocol.client.relay.RelayAnswer;
import org.gavel.protocol.client.relay.RelayListener;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SellerNames;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;

/**
 * Keeps the view of one sale or single auction up to date. Only {@link #view}, {@link #ownLots} and {@link #news} may
 * be used from another thread than the client's.
 */
final class FollowedSale implements RelayListener {
    /** A smaller correction of the clock is not worth a new view. */
    private static final long CLOCK_TOLERANCE_MS = 100;

    private final AuctionClient client;
    private final AuctionInfo listed;
    private final Consumer<FollowedSale> onChange;
    private final LotTable table = new LotTable();
    private final OwnLots ownLots;
    private final AuctionNews news;
    private final SaleHistory history;
    private final HistoryBidders historyBidders;
    private AuctionRelay relay;
    /** Whether the present relay has reported the lots, and so knows the sale. */
    private boolean known;

    private long listSeq;
    /** The lot of a single auction as it was last reported, or null. */
    private LotInfo item;
    /** The texts of a single auction, whose stored result has none. */
    private LotTexts singleTexts;
    /** The closing time of a sale that has not begun, or null, and the seq for which it was last requested. */
    private Long plannedCloseMs;

    private long plannedSeq = -1;
    private WebDirectory directory = WebDirectory.EMPTY;
    private volatile SaleView view;

    /** Creates a sale that is not followed yet; {@code onChange} asks for a call of {@link #publish}. */
    FollowedSale(AuctionClient client, AuctionInfo listed, Consumer<FollowedSale> onChange) {
        this.client = client;
        this.listed = listed;
        this.onChange = onChange;
        singleTexts = LotTexts.of(listed.title(), null);
        ownLots = new OwnLots(listed.auctionId());
        news = new AuctionNews(listed.auctionId());
        history = new SaleHistory(client, listed.auctionId());
        historyBidders = new HistoryBidders(client, listed.auctionId(), ownLots, () -> onChange.accept(this));
    }

    /** Starts to follow the sale, unless a relay is following it or has seen it end. */
    void follow() {
        if (relay == null || relay.isEnded() && !relay.isOver()) {
            known = false;
            relay = client.relay(listed.auctionId(), listed.group(), this);
        }
    }

    /** Takes over the texts of a single auction that is read again, as after an erasure of names. */
    void keepTextsOf(FollowedSale earlier) {
        if (earlier.listed.group() == listed.group() && earlier.item != null) {
            singleTexts = earlier.complete(earlier.item).texts();
        }
    }

    AuctionInfo listed() {
        return listed;
    }

    /** Returns the latest published view, or null if there is none yet. */
    SaleView view() {
        return view;
    }

    SaleHistory history() {
        return history;
    }

    OwnLots ownLots() {
        return ownLots;
    }

    /** Returns true if there is no view yet and one may still come. */
    boolean isLoading() {
        return view == null && !relay.isEnded();
    }

    /** Is also true for a running sale whose relay has given up, because {@link #follow} starts another. */
    boolean isAwaited() {
        return isLoading()
                || view == null && !relay.isOver() && !listed.status().isOver();
    }

    CompletableFuture<RelayAnswer> bid(RelayedBid bid) {
        return relay.bid(bid);
    }

    void reportBlocked(RelayedBid bid) {
        relay.reportBlocked(bid).thenRun(() -> history().onAttempt(bid.guest()));
    }

    boolean isRepeat(RelayedBid bid) {
        return relay.isRepeat(bid);
    }

    void setDirectory(WebDirectory latest) {
        directory = latest;
        table.setPictures(
                latest.pictures(listed.isSale() ? listed.auctionId() : listed.itemId()), view == null ? 0 : view.seq());
        onChange.accept(this);
    }

    void setSellers(SellerNames sellers) {
        table.setSellers(sellers, view == null ? 0 : view.seq());
        onChange.accept(this);
    }

    void setCorrections(Map<String, ResultRow> byLot) {
        table.setCorrections(byLot).forEach(history::onLotChanged);
        onChange.accept(this);
    }

    @Override
    public void onLots(List<LotInfo> lots, boolean restored) {
        if (listed.isSale() && relay.saleTerms().isEmpty()) {
            return; // The cluster has the result of this sale, but not its lots.
        }
        known = true;
        table.replace(lots.stream().map(this::complete).toList(), relay.seq(), restored);
        // A stored result has no seq, so a reader who has reached this node's seq may still be missing the end.
        listSeq = restored && relay.isOver() ? relay.seq() + 1 : relay.seq();
        relay.lotsOfGuests().forEach((guest, numbers) -> numbers.forEach(lot -> ownLots.add(guest, lot)));
        lots.forEach(this::noteOwners);
        if (restored) {
            history.onSnapshot();
        }
        if (restored && (!ownLots.isEmpty() || lots.stream().anyMatch(lot -> lot.bids() > 0))) {
            historyBidders.checkAll();
        }
    }

    @Override
    public void onLot(LotInfo lot) {
        history.onLotChanged(lot.lot());
        historyBidders.onLot(table.lots().find(lot.lot()).orElseThrow().status(), lot, relay.seq());
        table.update(complete(lot), relay.seq());
        noteOwners(lot);
    }

    @Override
    public void onBid(String lot, Uid bidder, List<PlacedBid> placed) {
        ownLots.add(bidder, lot);
        history.onBid(bidder, relay.seq(), relay.timeMs());
        historyBidders.onBid(lot, bidder, relay.seq());
    }

    @Override
    public void onAllNews(SaleNews all) {
        news.setAll(all.byGuest());
    }

    @Override
    public void onNews(Uid guest, List<SaleNews.Item> items) {
        news.set(guest, items);
        // A clerk may have changed a maximum, which only the guest's private lines show.
        if (!items.isEmpty() && items.get(items.size() - 1).kind() != NewsKind.OUTBID) {
            history.onAttempt(guest);
        }
    }

    AuctionNews news() {
        return news;
    }

    /** Returns the guests whose lots or news have changed since the last call. */
    List<Uid> publishGuests() {
        List<Uid> guests = new ArrayList<>(ownLots.publish());
        if (item != null) {
            news.setSingle(item, ownLots.biddersOn(AuctionRelay.ONLY_LOT), relay);
        }
        guests.addAll(news.takeChanged());
        return guests;
    }

    @Override
    public void onRefused(Uid bidder) {
        history.onAttempt(bidder);
    }

    @Override
    public void onProgress() {
        onChange.accept(this);
    }

    private void noteOwners(LotInfo lot) {
        item = listed.isSale() ? null : lot;
        ownLots.setPurchases(lot.lot(), lot.hasFixedPrice() ? lot.fixedPrice().purchases() : List.of());
        Uid bidder = lot.highBidder().isNobody()
                ? null
                : Uid.parseHex(lot.highBidder().id());
        ownLots.setHighBidder(
                lot.lot(), bidder, lot.isOpen() && bidder != null ? relay.maximumOf(bidder, lot.lot()) : 0);
    }

    /** Adds what the stored result of a single auction lacks: the title, and the paddle of a guest. */
    private LotInfo complete(LotInfo lot) {
        if (listed.isSale() || !lot.title().isEmpty()) {
            return lot;
        }
        int paddle = lot.highBidder().isNobody()
                ? 0
                : directory
                        .guest(Uid.parseHex(lot.highBidder().id()))
                        .map(WebGuest::paddle)
                        .orElse(0);
        return new LotInfo(
                lot.lot(),
                singleTexts,
                lot.phase(),
                lot.reserveMet(),
                lot.priceCents(),
                0,
                lot.bids(),
                new LotInfo.HighBidder(lot.highBidder().id(), lot.highBidder().name(), paddle),
                null,
                new LotInfo.Timing(0, 0, lot.timing().soldAtMs()),
                LotInfo.Amounts.NONE,
                null,
                null);
    }

    /** The event's currency may have been corrected since the auction was listed. */
    private String singleCurrency() {
        String ofEvent = directory.event().get(EventField.CURRENCY);
        return ofEvent.isEmpty() && listed.currency() != null ? listed.currency() : ofEvent;
    }

    /** Replaces the view if anything has changed, and returns true if it did. */
    boolean publish(long nowMs) {
        SaleView before = view;
        if (!known) {
            return false;
        }
        followPlannedClose();
        SaleView.Clock clock = clock(before, nowMs);
        boolean connected = relay.isConnected() || relay.isOver();
        Optional<SaleTerms> terms = relay.saleTerms();
        String currency = terms.map(SaleTerms::currency).orElseGet(this::singleCurrency);
        if (before != null
                && before.seq() == relay.seq()
                && before.lots() == table.lots()
                && before.clock() == clock
                && before.connected() == connected
                && before.currency().equals(currency)
                && Objects.equals(before.plannedCloseMs(), plannedCloseMs)
                && before.state().equals(relay.state())) {
            return false;
        }
        view = new SaleView(
                listed.auctionId(),
                listed.isSale() ? relay.title().orElse(listed.title()) : listed.title(),
                terms.map(sale -> sale.way().word()).orElse("single"),
                relay.state(),
                relay.seq(),
                clock,
                connected,
                terms.map(SaleTerms::premiumPermille).orElse(0),
                currency,
                Amount.decimals(currency),
                terms.map(sale -> sale.way() != SaleWay.LIVE).orElse(true),
                plannedCloseMs,
                listSeq,
                table.lots());
        return true;
    }

    /** The client's own view of the sale has the closing time, and it follows the same replica as the relay. */
    private void followPlannedClose() {
        if (!relay.state().equals(SalePhase.PREPARED.word())) {
            plannedCloseMs = null;
        } else if (plannedSeq != relay.seq()) {
            plannedSeq = relay.seq();
            client.sale(listed.auctionId()).whenComplete((sale, failure) -> {
                if (failure == null) {
                    client.host().atEndOfPass(() -> {
                        plannedCloseMs = sale.plannedCloseMs();
                        onChange.accept(this);
                    });
                } else {
                    client.host().schedule(ClusterFollower.POLL_MS, () -> {
                        plannedSeq = -1;
                        onChange.accept(this);
                    });
                }
            });
        }
    }

    private SaleView.Clock clock(SaleView before, long nowMs) {
        boolean holds = before != null
                && before.clockRunning() == relay.isClockRunning()
                && Math.abs(before.clock().at(nowMs) - relay.timeMs()) <= CLOCK_TOLERANCE_MS;
        return holds ? before.clock() : new SaleView.Clock(relay.timeMs(), relay.isClockRunning(), nowMs);
    }
}
