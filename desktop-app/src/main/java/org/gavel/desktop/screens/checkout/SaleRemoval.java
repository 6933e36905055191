package org.gavel.desktop.screens.checkout;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.client.SalePaddle;
import org.gavel.protocol.auction.PlacedBid;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.text.Plurals;

/**
 * What removing a guest's bids would do to one sale.
 *
 * @param sale null if the sale could not be checked
 * @param paddle the guest's paddle in this sale, or 0
 * @param trouble why it could not be checked, or an empty string
 */
record SaleRemoval(String title, SaleInfo sale, int paddle, RemovalPreview preview, String trouble) {
    private static final RemovalPreview NOTHING = new RemovalPreview(List.of(), List.of());

    /** Asks all sales, because those that have ended may have lots to correct. */
    static CompletableFuture<List<SaleRemoval>> ofAllSales(
            AuctionHouse house, int eventPaddle, Predicate<String> isCancelled) {
        return house.status().thenCompose(status -> {
            List<CompletableFuture<SaleRemoval>> each = status.auctions().stream()
                    .filter(info -> info.isSale() && !isCancelled.test(info.auctionId()))
                    .filter(info -> !info.status().isOver() || info.status() == AuctionStatus.FINISHED)
                    .map(info -> of(house, info, eventPaddle))
                    .toList();
            return CompletableFuture.allOf(each.toArray(CompletableFuture<?>[]::new))
                    .thenApply(
                            done -> each.stream().map(CompletableFuture::join).toList());
        });
    }

    private static CompletableFuture<SaleRemoval> of(AuctionHouse house, AuctionInfo info, int eventPaddle) {
        return house.sale(info.auctionId())
                .thenCompose(sale -> SalePaddle.find(house, sale, eventPaddle)
                        .thenCompose(found -> previewed(house, sale, found.orElse(0))))
                .exceptionally(failure -> new SaleRemoval(info.title(), null, 0, NOTHING, Failures.message(failure)));
    }

    private static CompletableFuture<SaleRemoval> previewed(AuctionHouse house, SaleInfo sale, int paddle) {
        CompletableFuture<RemovalPreview> answer = paddle == 0
                ? CompletableFuture.completedFuture(NOTHING)
                : house.histories().previewRemoval(sale.saleId(), paddle);
        return answer.thenApply(preview -> new SaleRemoval(sale.title(), sale, paddle, preview, ""));
    }

    int bids() {
        return preview.changes().stream().mapToInt(RemovalPreview.Change::bids).sum();
    }

    /** Removes the bids, after making the user a clerk of the sale if necessary. */
    CompletableFuture<Void> apply(AuctionHouse house) {
        return ClerkCommands.send(house, sale, SaleWord.removeBids(paddle, ""));
    }

    /** Describes the effect on each unsold lot. */
    List<String> changes(Map<Integer, String> guests) {
        return preview.changes().stream()
                .map(change ->
                        name(change.lot()) + ": " + Plurals.count(change.bids(), "bid") + " to remove. High bid now: "
                                + bid(change.before(), guests) + ". Afterwards: " + bid(change.after(), guests) + ".")
                .toList();
    }

    /** Says what to do about each lot that the removal cannot change. */
    List<String> corrections() {
        return preview.closedLots().stream()
                .map(number ->
                        name(number) + ": " + lot(number).map(this::advice).orElse("check it in the sale's Results."))
                .toList();
    }

    private String advice(LotInfo lot) {
        if (lot.hasFixedPrice()) {
            return "the guest's purchase stands. Void it in the sale's Results.";
        }
        if (!lot.isSold()) {
            return "bidding is closed, and the guest's bids stand. Check it in the sale's Results.";
        }
        return lot.highBidder().paddle() == paddle
                ? "the guest has won it. In the sale's Results, sell it to the runner-up or void it."
                : "it is sold, and the guest's bids may have raised the price. Correct that in the sale's Results.";
    }

    private String bid(PlacedBid bid, Map<Integer, String> guests) {
        if (bid == null) {
            return "none";
        }
        String name = bid.name().isBlank() ? guests.getOrDefault(bid.paddle(), "") : bid.name();
        return new MoneyFormat(sale.currency()).format(bid.amountCents()) + " by "
                + (name.isEmpty() ? bid.shownName() : name);
    }

    private String name(String number) {
        return "Lot " + number
                + lot(number).map(lot -> " (" + lot.title() + ")").orElse("");
    }

    private Optional<LotInfo> lot(String number) {
        return sale.lots().stream().filter(lot -> lot.lot().equals(number)).findFirst();
    }
}
