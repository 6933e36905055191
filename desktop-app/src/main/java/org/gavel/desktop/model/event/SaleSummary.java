package org.gavel.desktop.model.event;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.desktop.feed.Market;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.text.PlainText;

/**
 * One sale of an event.
 *
 * @param details nothing while the computers that hold the sale do not answer
 */
public record SaleSummary(String id, String title, BiddingState state, Optional<SaleInfo> details) {
    /**
     * Lists the sales that the cluster names, oldest first.
     *
     * @param details the known states of sales, by ID
     * @param event what {@link EventStatus#bidding} returns
     */
    public static List<SaleSummary> of(Market market, Map<String, SaleInfo> details, BiddingState event) {
        List<AuctionInfo> auctions =
                market.status() == null ? List.of() : market.status().auctions();
        return auctions.stream()
                .filter(auction -> auction.isSale() && auction.status() != AuctionStatus.LAPSED)
                .sorted(Comparator.comparingLong(AuctionInfo::group))
                .map(auction -> of(auction, details.get(auction.auctionId()), event))
                .toList();
    }

    private static SaleSummary of(AuctionInfo auction, SaleInfo sale, BiddingState event) {
        boolean paused = event == BiddingState.PAUSED || auction.standsStill();
        BiddingState state;
        if (auction.status().isOver()) {
            state = BiddingState.ENDED;
        } else if (event == BiddingState.UNKNOWN
                && (sale == null || sale.phase() == SalePhase.RUNNING || sale.phase() == SalePhase.PAUSED)) {
            state = event;
        } else if (sale == null) {
            state = paused ? BiddingState.PAUSED : BiddingState.NOT_STARTED;
        } else {
            state = switch (sale.phase()) {
                case PREPARED -> BiddingState.NOT_STARTED;
                case RUNNING -> paused ? BiddingState.PAUSED : BiddingState.OPEN;
                case PAUSED -> BiddingState.PAUSED;
                case FINISHED -> BiddingState.ENDED;
            };
        }
        return new SaleSummary(
                auction.auctionId(),
                PlainText.line(sale == null ? auction.title() : sale.title()),
                state,
                Optional.ofNullable(sale));
    }

    public List<LotInfo> lots() {
        return details.map(SaleInfo::lots).orElse(List.of());
    }

    /** Returns true if the sale has its lots and only waits for somebody to start the bidding. */
    public boolean isReady() {
        return state == BiddingState.NOT_STARTED && !lots().isEmpty();
    }
}
