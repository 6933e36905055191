package org.gavel.desktop.screens.auctions;

import java.util.List;
import org.gavel.desktop.model.MoneyFormat;
import org.gavel.desktop.screens.bidform.Badge;
import org.gavel.desktop.screens.bidform.HistoryRow;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.screens.bidform.PublishedPhotos;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.protocol.auction.Reason;

/** Turns the board's rows and books into what the cards and the detail panels show. */
final class AuctionViews {
    private AuctionViews() {}

    static ItemView item(AuctionRow row, PublishedPhotos photos) {
        return new ItemView(
                row.auctionId(),
                new ItemView.About(
                        row.terms().sale() ? "Sale" : row.auctionId(),
                        row.title(),
                        row.terms().description(),
                        photos.ofItem(row.terms().itemId()),
                        true),
                new ItemView.Price(priceCaption(row), row.price(), row.bids(), row.buyNow()),
                clock(row),
                badge(row),
                status(row));
    }

    /** Returns what a recording knows of an auction, which is only its ID. */
    static ItemView recorded(String auctionId) {
        return new ItemView(
                auctionId,
                new ItemView.About("Replay", auctionId, "", Photo.NONE, false),
                ItemView.Price.UNKNOWN,
                new ItemView.Clock(ItemView.Section.OPEN, -1, false),
                Badge.NONE,
                "A replay shows nodes, not prices.");
    }

    static ItemView.Clock clock(AuctionRow row) {
        if (row.state() == AuctionRow.State.PREPARED) {
            return new ItemView.Clock(ItemView.Section.UPCOMING, -1, false);
        }
        return row.isOver()
                ? ItemView.Clock.ENDED
                : new ItemView.Clock(ItemView.Section.OPEN, row.leftMs(), row.paused());
    }

    private static String priceCaption(AuctionRow row) {
        if (row.terms().sale()) {
            return "At the hammer";
        }
        if (row.bids() == 0) {
            return "Start price";
        }
        return row.isOver() ? "Final bid" : row.belowReserve() ? "Current bid · reserve not met" : "Current bid";
    }

    private static Badge badge(AuctionRow row) {
        return switch (row.mine()) {
            case LEADING -> Badge.WINNING;
            case TOO_LOW -> Badge.BELOW_RESERVE;
            case OUTBID -> Badge.OUTBID;
            case WON -> Badge.WON;
            case LOST -> Badge.LOST;
            case SELLING -> Badge.SELLING;
            default ->
                !row.isOver() || row.terms().sale()
                        ? Badge.NONE
                        : row.result().startsWith("sold") ? Badge.SOLD : Badge.NOT_SOLD;
        };
    }

    private static String status(AuctionRow row) {
        if (row.terms().sale()) {
            return row.isOver() ? capitalised(row.result()) : "Open the sale to see its lots.";
        }
        if (row.isOver()) {
            return row.mine() == AuctionRow.Mine.WON
                    ? "You won it for " + row.price() + "."
                    : capitalised(row.result());
        }
        String standing = row.bids() == 0
                ? "No bids yet."
                : row.leader().isEmpty() ? "Loading the high bidder…" : "High bidder: " + row.leader();
        return switch (row.mine()) {
            case LEADING -> "You are winning.";
            case TOO_LOW -> "Your bid is below the reserve and can't win.";
            case OUTBID -> "Outbid. " + row.leader() + " bid " + row.price() + ".";
            case SELLING -> "Your item. " + standing;
            default -> standing;
        };
    }

    private static String capitalised(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    static List<HistoryRow> history(AuctionRow row, BidLog book) {
        MoneyFormat money = row.terms().money();
        return HistoryRow.withOneHighBid(book.ladder().stream()
                .map(bid -> new HistoryRow(
                        bid.seq(),
                        bid.timeMs(),
                        bid.own() ? HistoryRow.YOU : bid.bidder(),
                        money.format(bid.amountCents()),
                        bid.accepted() && bid.amountCents() == row.priceCents(),
                        bid.accepted()
                                ? ""
                                : bid.reason().equals(Reason.NONE)
                                        ? "no reason given"
                                        : bid.reason().sentence(money::format),
                        bid.origin()))
                .toList());
    }

    /** Explains an empty history: bids may exist that the app has not received. */
    static String noBids(AuctionRow row, BidLog book) {
        if (row.bids() == 0) {
            return "No bids yet";
        }
        if (row.isOver()) {
            return "Bid history not available";
        }
        return book.isEmpty() ? "Loading bids…" : row.bids() + (row.bids() == 1 ? " earlier bid" : " earlier bids");
    }

    /** @param single null until the auction's nodes have sent it */
    static String participants(AuctionRow row, SaleModel single) {
        List<String> names = single == null ? List.of() : single.bidderNames();
        if (names.isEmpty()) {
            return row.isOver()
                    ? ""
                    : single == null && row.bids() > 0 ? "Loading participants…" : "No participants yet";
        }
        return names.size() + (names.size() == 1 ? " participant: " : " participants: ") + String.join(", ", names);
    }
}
