package org.gavel.node.client;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.notation.SaleTitles;

/**
 * The lots and single auctions whose buyer or price depends on one guest's bids. A clerk who blocks the guest needs
 * them, because those bids stand.
 *
 * @param bids the guest's lots, in the order of their roles
 * @param unread the IDs of the auctions that could not be read
 */
public record StandingBids(List<Bid> bids, List<String> unread) {
    /** The clause to show if the lookup fails. */
    public static final String UNKNOWN = "placed bids stand, but the guest's lots could not be looked up";

    private static final Set<AuctionStatus> UNDER_WAY = Set.of(
            AuctionStatus.PENDING,
            AuctionStatus.ELECTING,
            AuctionStatus.RUNNING,
            AuctionStatus.BREAK,
            AuctionStatus.PAUSED);
    private static final StandingBids NONE = new StandingBids(List.of(), List.of());

    /** Says what the guest's bid has done to a lot. */
    public enum Role {
        /** The lot is on the guest's bill, after its end or a buy now. */
        BUYER("has won"),
        HIGH_BIDDER("is the high bidder on"),
        /** The guest's bid has set the price of an open lot. Single auctions do not report their runner-up. */
        RUNNER_UP("is the runner-up on");

        private final String words;

        Role(String words) {
            this.words = words;
        }
    }

    /**
     * The guest's part in one lot.
     *
     * @param lot the lot's number, or an empty string for a single auction
     */
    public record Bid(Role role, String auctionId, String lot, String title) {
        public boolean isSingle() {
            return lot.isEmpty();
        }

        /** Returns a clause such as "the guest has won lot 3 (Lamp)". */
        public String clause() {
            return "the guest " + role.words
                    + (isSingle() ? " " + SaleTitles.quoted(title) : " lot " + lot + " (" + title + ")");
        }
    }

    public StandingBids {
        bids = bids.stream().sorted(Comparator.comparing(Bid::role)).toList();
        unread = List.copyOf(unread);
    }

    /** Looks through the ledger and all running auctions, for a guest who is in the web directory. */
    public static CompletableFuture<StandingBids> of(AuctionHouse house, int paddle) {
        // The ledger is read last, so that a lot that is sold meanwhile is not missed.
        return house.currentWebDirectory()
                .thenApply(directory -> directory.guest(paddle).orElseThrow().uid())
                .thenCompose(guest -> underWay(house, guest)
                        .thenCompose(open -> house.ledger().thenApply(ledger -> open.plus(won(ledger, guest)))));
    }

    private static StandingBids won(Ledger ledger, Uid guest) {
        return of(ledger.guestWithId(guest).stream()
                .flatMap(buyer -> ledger.rows().stream().filter(row -> row.isSold() && buyer.equals(row.buyer())))
                .map(row -> new Bid(Role.BUYER, row.saleId(), lotOf(row, ledger), row.title())));
    }

    private static String lotOf(ResultRow row, Ledger ledger) {
        return ledger.sale(row.saleId()).single() ? "" : row.lot();
    }

    private static CompletableFuture<StandingBids> underWay(AuctionHouse house, Uid guest) {
        return house.list().thenCompose(list -> list.auctions().stream()
                .filter(auction -> UNDER_WAY.contains(auction.status()))
                .map(auction -> in(house, auction, guest.toString()))
                .reduce(
                        CompletableFuture.completedFuture(NONE),
                        (all, one) -> all.thenCombine(one, StandingBids::plus)));
    }

    private static CompletableFuture<StandingBids> in(AuctionHouse house, AuctionInfo auction, String guest) {
        String id = auction.auctionId();
        StandingBids unknown = new StandingBids(List.of(), List.of(id));
        // An auction is listed as pending for up to a heartbeat after it has opened.
        if (!auction.status().isServed() && auction.status() != AuctionStatus.PENDING) {
            return CompletableFuture.completedFuture(unknown);
        }
        if (!auction.isSale()) {
            Bid winning = new Bid(Role.HIGH_BIDDER, id, "", auction.title());
            // The list's high bidder may be a heartbeat old.
            return house.histories()
                    .all(HistoryQuery.of(id, ""))
                    .thenApply(page -> page.status() == HistoryPage.Status.PROVISIONAL
                            ? unknown
                            : of(page.ranking().stream()
                                    .limit(1)
                                    .filter(bid -> bid.bidder().id().toString().equals(guest))
                                    .map(bid -> winning)))
                    .exceptionally(failure -> unknown);
        }
        return house.sale(id)
                .thenApply(
                        sale -> of(sale.lots().stream().filter(LotInfo::isOpen).flatMap(lot -> role(lot, guest)
                                .map(role -> new Bid(role, id, lot.lot(), lot.title())))))
                .exceptionally(failure -> unknown);
    }

    private static Stream<Role> role(LotInfo lot, String guest) {
        if (guest.equals(lot.highBidder().id())) {
            return Stream.of(Role.HIGH_BIDDER);
        }
        boolean second = lot.runnerUp() != null && guest.equals(lot.runnerUp().bidder());
        return second ? Stream.of(Role.RUNNER_UP) : Stream.empty();
    }

    private static StandingBids of(Stream<Bid> bids) {
        return new StandingBids(bids.toList(), List.of());
    }

    private StandingBids plus(StandingBids more) {
        return new StandingBids(
                Stream.concat(bids.stream(), more.bids.stream()).toList(),
                Stream.concat(unread.stream(), more.unread.stream()).toList());
    }

    /** Returns the clause that goes before the list of the bids. */
    public String summary() {
        String known = bids.isEmpty()
                ? "the guest has won nothing, and is neither the high bidder nor the runner-up on an open lot"
                : "placed bids stand until you repair them";
        return unread.isEmpty() ? known : known + ", but " + String.join(", ", unread) + " could not be checked";
    }
}
