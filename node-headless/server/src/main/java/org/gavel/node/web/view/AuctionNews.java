package org.gavel.node.web.view;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.NewsKind;
import org.gavel.protocol.auction.sale.SaleNews;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.relay.AuctionRelay;
import org.gavel.protocol.identity.Uid;

/**
 * Publishes the news of one sale or single auction. Only {@link #of} may be called from another thread than the
 * client's.
 */
final class AuctionNews {
    private final String saleId;
    private final Map<Uid, List<SaleNews.Item>> published = new ConcurrentHashMap<>();
    private final Set<Uid> changed = new LinkedHashSet<>();

    AuctionNews(String saleId) {
        this.saleId = saleId;
    }

    /** Takes a guest's items from the state of a sale. */
    void set(Uid guest, List<SaleNews.Item> items) {
        if (!items.equals(published.getOrDefault(guest, List.of()))) {
            published.put(guest, items);
            changed.add(guest);
        }
    }

    /** Takes all items from a snapshot of a sale. */
    void setAll(Map<Uid, List<SaleNews.Item>> byGuest) {
        List.copyOf(published.keySet()).forEach(guest -> set(guest, byGuest.getOrDefault(guest, List.of())));
        byGuest.forEach(this::set);
    }

    /**
     * Works out the news of a single auction. It has no clerk, so nothing is ever taken back, and how it stands says
     * all. A guest is outbid once for each of their bids, and the end has the number 0.
     */
    void setSingle(LotInfo item, List<Uid> bidders, AuctionRelay relay) {
        Uid high = item.highBidder().isNobody()
                ? Uid.NOBODY
                : Uid.parseHex(item.highBidder().id());
        for (Uid guest : bidders) {
            boolean isHigh = guest.equals(high);
            if (item.isOpen()) {
                set(guest, isHigh ? List.of() : single(relay.bidsOf(guest), NewsKind.OUTBID, 0));
            } else if (item.isSold()) {
                set(guest, isHigh ? single(0, NewsKind.WON, item.priceCents()) : single(0, NewsKind.LOST, 0));
            } else {
                set(guest, single(0, item.phase() == LotPhase.WITHDRAWN ? NewsKind.WITHDRAWN : NewsKind.UNSOLD, 0));
            }
        }
    }

    private static List<SaleNews.Item> single(long serial, NewsKind kind, long priceCents) {
        return List.of(new SaleNews.Item(serial, AuctionRelay.ONLY_LOT, kind, priceCents, 0, false, false));
    }

    /** Returns the guests whose news has changed since the last call. */
    List<Uid> takeChanged() {
        List<Uid> guests = List.copyOf(changed);
        changed.clear();
        return guests;
    }

    Set<Uid> guests() {
        return published.keySet();
    }

    /** Returns a guest's items, oldest first. A sale knows a guest who has not bid in it only by the paddle. */
    Stream<NewsItem> of(GuestView guest) {
        return Stream.of(Bidders.roomId(guest.paddle()), guest.uid())
                .distinct()
                .flatMap(id -> published.getOrDefault(id, List.of()).stream())
                .sorted(Comparator.comparingLong(SaleNews.Item::serial))
                .map(item -> NewsItem.of(saleId, item));
    }
}
