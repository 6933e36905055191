package org.gavel.desktop.screens.auctions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.gavel.desktop.model.MoneyFormat;
import org.gavel.desktop.screens.bidform.BidOrigin;

/**
 * Tracks bids whose answers timed out. The client keeps retrying them, and the auction's ordered events reveal their
 * outcome, even after a failover.
 */
final class AwaitedBids {
    /**
     * A bid without an answer.
     *
     * @param group the number of the auction's group
     * @param title the item's title
     * @param afterSeq the highest sequence number that was known when the bid was sent
     */
    record Bid(String auctionId, long group, String title, long amountCents, long afterSeq, MoneyFormat money) {}

    /**
     * The outcome of such a bid.
     *
     * @param accepted whether the auction accepted the bid
     * @param sentence the message for the user
     */
    record Resolution(Bid bid, boolean accepted, String sentence) {}

    private final List<Bid> bids = new ArrayList<>();

    void add(Bid bid) {
        bids.add(bid);
    }

    /** Removes and returns the bids whose outcome the books show. */
    List<Resolution> settled(Function<String, AuctionBook> books) {
        List<Resolution> known = new ArrayList<>();
        for (Bid bid : List.copyOf(bids)) {
            resolution(bid, books.apply(bid.auctionId())).ifPresent(resolution -> {
                bids.remove(bid);
                known.add(resolution);
            });
        }
        return known;
    }

    private static Optional<Resolution> resolution(Bid bid, AuctionBook book) {
        String amount = "Your bid of " + bid.money().format(bid.amountCents());
        Optional<BidLine> line = book.lines().stream()
                .filter(each -> each.own() && each.origin() == BidOrigin.DIRECT)
                .filter(each -> each.seq() > bid.afterSeq() && each.amountCents() == bid.amountCents())
                .findFirst();
        if (line.isPresent()) {
            BidLine ordered = line.get();
            String prefix = amount + " was ";
            return Optional.of(new Resolution(
                    bid,
                    ordered.accepted(),
                    prefix
                            + (ordered.accepted()
                                    ? "accepted"
                                    : "rejected: " + ordered.reason().sentence(bid.money()::format))));
        }
        if (book.iLead() && book.priceCents() == bid.amountCents()) {
            // The events in between were replaced by a snapshot or by the auction's result.
            return Optional.of(new Resolution(bid, true, amount + " was accepted"));
        }
        return book.isClosed() ? Optional.of(new Resolution(bid, false, amount + " did not win")) : Optional.empty();
    }
}
