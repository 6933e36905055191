package org.gavel.node.client;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.identity.Uid;

/**
 * The open lots and single auctions on which one guest is the high bidder. A clerk who blocks the guest needs them,
 * because those bids stand.
 *
 * @param auctions the auctions in which the guest is winning
 * @param unread the IDs of the auctions that could not be read
 */
public record HighBids(List<InAuction> auctions, List<String> unread) {
    /** The clause to show if the lookup fails. */
    public static final String UNKNOWN = "placed bids stand, but the guest's lots could not be looked up";

    private static final Set<String> UNDER_WAY = Set.of("electing", "running", "paused");

    /** The numbers of the lots of one sale. A single auction has none. */
    public record InAuction(String auctionId, List<String> lots) {
        private String text() {
            return lots.isEmpty()
                    ? auctionId
                    : (lots.size() == 1 ? "lot " : "lots ") + String.join(", ", lots) + " of " + auctionId;
        }
    }

    private static final HighBids NONE = new HighBids(List.of(), List.of());

    public HighBids {
        auctions = List.copyOf(auctions);
        unread = List.copyOf(unread);
    }

    /** Looks through all auctions that are under way, for a guest who is in the web directory. */
    public static CompletableFuture<HighBids> of(AuctionHouse house, int paddle) {
        return house.currentWebDirectory()
                .thenCompose(directory ->
                        of(house, directory.guest(paddle).orElseThrow().uid()));
    }

    private static CompletableFuture<HighBids> of(AuctionHouse house, Uid guest) {
        return house.list().thenCompose(list -> list.auctions().stream()
                .filter(auction -> UNDER_WAY.contains(auction.state()))
                .map(auction -> in(house, auction, guest.toString()))
                .reduce(CompletableFuture.completedFuture(NONE), (all, one) -> all.thenCombine(one, HighBids::plus)));
    }

    private static CompletableFuture<HighBids> in(AuctionHouse house, AuctionInfo auction, String guest) {
        String id = auction.auctionId();
        HighBids unknown = new HighBids(List.of(), List.of(id));
        if (!auction.state().equals("running") || !auction.isReported()) {
            return CompletableFuture.completedFuture(unknown);
        }
        if (!auction.isSale()) {
            return CompletableFuture.completedFuture(guest.equals(auction.leaderId()) ? winning(id, List.of()) : NONE);
        }
        return house.sale(id)
                .thenApply(sale -> sale.lots().stream()
                        .filter(lot -> lot.isOpen() && guest.equals(lot.leader()))
                        .map(LotInfo::lot)
                        .toList())
                .handle((lots, failure) -> failure != null ? unknown : lots.isEmpty() ? NONE : winning(id, lots));
    }

    private static HighBids winning(String auctionId, List<String> lots) {
        return new HighBids(List.of(new InAuction(auctionId, lots)), List.of());
    }

    private HighBids plus(HighBids more) {
        return new HighBids(
                Stream.concat(auctions.stream(), more.auctions.stream()).toList(),
                Stream.concat(unread.stream(), more.unread.stream()).toList());
    }

    /** Returns a clause that tells the clerk where the blocked guest is winning. */
    public String clause() {
        String where = auctions.stream().map(InAuction::text).collect(Collectors.joining(" and on "));
        String known = auctions.isEmpty()
                ? "the guest is not the high bidder on any open lot"
                : "placed bids stand, so the guest is still the high bidder on " + where;
        return unread.isEmpty() ? known : known + ", but " + String.join(", ", unread) + " could not be checked";
    }
}
