package org.gavel.desktop.screens.auctions;

import java.util.Optional;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.bidform.Badge;
import org.gavel.desktop.screens.bidform.BidStanding;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.screens.bidform.PublishedPhotos;
import org.gavel.desktop.screens.sale.LotText;
import org.gavel.desktop.screens.sale.SaleModel;
import org.gavel.desktop.screens.sale.SaleNotification;
import org.gavel.desktop.ui.BoardLine;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.monitor.AccountWords;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.text.PlainText;

/** Turns the board's rows into what the cards, the bid form, the notifications and other screens show. */
final class AuctionViews {
    private AuctionViews() {}

    static ItemView item(BoardEntry entry, PublishedPhotos photos) {
        return item(entry, photos.ofItem(entry.row().sale() ? "" : entry.info().itemId()));
    }

    static ItemView item(BoardEntry entry, Photo photo) {
        AuctionRow row = entry.row();
        Long buyNowCents =
                row.isOver() || row.sale() ? null : entry.info().bidding().buyNowCents();
        String buyNow = buyNowCents == null ? "" : row.money().format(buyNowCents);
        String caption = row.sale()
                ? row.isOver() ? "At the hammer" : ""
                : ItemView.Price.captionOf(row.bids(), row.isOver(), row.belowReserve());
        ItemView item = new ItemView(
                row.auctionId(),
                new ItemView.About(
                        row.sale() ? "Sale" : row.auctionId(),
                        row.title(),
                        entry.description(),
                        photo,
                        true,
                        row.sale()),
                new ItemView.Price(caption, row.price(), row.bids(), buyNow, "", false),
                clock(row),
                badge(row),
                status(row),
                listing(row));
        return row.outOfReach() ? item.outOfReach() : item;
    }

    /** Adds the node that leads the auction now, because the ring beside the card may be showing the past. */
    static ItemView withAuctioneer(ItemView item, BoardEntry entry, ClusterView view) {
        ItemView.About about = item.about();
        String label = view.accounts()
                .auction(entry.info())
                .filter(account -> account.state() == GroupState.SERVING
                        && !account.leader().isNobody()
                        && !entry.isOver())
                .map(account -> about.label() + " · led by " + view.nameOf(account.leader()))
                .orElse(about.label());
        return new ItemView(
                item.key(),
                new ItemView.About(
                        label, about.title(), about.description(), about.photo(), about.sample(), about.wholeSale()),
                item.price(),
                item.clock(),
                item.badge(),
                item.status(),
                item.listing());
    }

    /** Returns what a recording knows of an auction, which is only its ID. */
    static ItemView recorded(String auctionId) {
        return new ItemView(
                auctionId,
                new ItemView.About("Replay", auctionId, "", Photo.NONE, false, false),
                ItemView.Price.UNKNOWN,
                ItemView.Clock.of(ItemView.Section.OPEN, -1, false),
                Badge.NONE,
                "A replay shows nodes, not prices.",
                new ItemView.Listing(Mine.NOTHING, false, "", "", "open", ""));
    }

    private static ItemView.Listing listing(AuctionRow row) {
        boolean held = row.state() != AuctionRow.State.RUNNING && row.state() != AuctionRow.State.PREPARED;
        String style = row.isOver() ? "over" : held ? "electing" : "open";
        String keywords = String.join(
                " ",
                row.auctionId(),
                row.leader(),
                row.state().word(),
                row.mine().label());
        return new ItemView.Listing(row.mine(), false, row.leader(), row.remaining(), style, keywords);
    }

    private static ItemView.Clock clock(AuctionRow row) {
        if (row.state() == AuctionRow.State.PREPARED) {
            return ItemView.Clock.of(ItemView.Section.UPCOMING, -1, false);
        }
        return row.isOver()
                ? ItemView.Clock.ENDED
                : ItemView.Clock.of(ItemView.Section.OPEN, row.leftMs(), row.paused());
    }

    private static Badge badge(AuctionRow row) {
        Badge ofEnd = row.sold() ? Badge.SOLD : Badge.NOT_SOLD;
        return row.mine().badgeOr(row.isOver() && !row.sale() ? ofEnd : Badge.NONE);
    }

    private static String status(AuctionRow row) {
        if (row.sale()) {
            return row.isOver() ? LotText.capitalised(row.result()) : "Open the sale to see its lots.";
        }
        if (row.isOver()) {
            return row.mine() == Mine.WON ? "You won it for " + row.price() + "." : LotText.capitalised(row.result());
        }
        String standing = row.bids() == 0
                ? "No bids yet."
                : row.leader().isEmpty() ? "Loading the high bidder…" : "High bidder: " + row.leader();
        return row.mine() == Mine.SELLING
                ? "Your item. " + standing
                : row.mine().statusOr(standing, row.leader(), row.price());
    }

    /** Returns the notification for a change of the user's status in a single auction, if the new status has one. */
    static Optional<SaleNotification> notification(AuctionRow row) {
        String id = row.auctionId();
        String minimum =
                row.minimumCents() < 0 ? "" : ". Min bid is now " + row.money().format(row.minimumCents());
        return Optional.ofNullable(
                switch (row.mine()) {
                    case OUTBID ->
                        new SaleNotification(
                                id,
                                "",
                                "Outbid on " + row.title(),
                                row.leader() + " bid " + row.price() + minimum,
                                true);
                    case WON ->
                        new SaleNotification(id, "", "You won " + row.title(), "Sold to you for " + row.price(), false);
                    case LOST, NOBODYS, CANCELLED ->
                        new SaleNotification(id, "", row.title() + " has ended", row.result(), false);
                    case SOLD, UNSOLD ->
                        new SaleNotification(
                                id, "", "Your auction of " + row.title() + " has ended", row.result(), false);
                    case NOTHING, JOINED, SELLING, LEADING, UNKNOWN, PARTNER, TOO_LOW, BOUGHT -> null;
                });
    }

    static BoardLine line(AuctionRow row) {
        return new BoardLine(
                row.auctionId(),
                row.title(),
                row.price(),
                row.priceCents() < 0 ? -1 : row.bids(),
                row.leader(),
                row.isOver() ? "" : row.money().format(row.minimumCents()),
                row.isOver() || row.outOfReach() ? -1 : Math.floorDiv(row.leftMs(), 1_000) * 1_000,
                row.outOfReach(),
                row.mine().label(),
                !row.isOver() && row.mine().isBidding(),
                row.isOver(),
                row.paused(),
                row.money());
    }

    static BidStanding standing(BoardEntry entry, boolean readOnly, ClusterView view) {
        AuctionRow row = entry.row();
        boolean delayed = !row.isOver()
                && row.state() != AuctionRow.State.BREAK
                && (row.state() != AuctionRow.State.RUNNING
                        || row.outOfReach()
                        || !entry.notice().isEmpty());
        return new BidStanding(
                row.priceCents(),
                row.minimumCents(),
                entry.incrementCents(),
                row.mine().isHighBidder(),
                row.belowReserve(),
                closedWhy(entry, readOnly, view),
                delayed ? delay(entry, view) : BidStanding.Delay.NONE,
                row.money(),
                options(row, entry.sale()),
                0);
    }

    private static BidStanding.Options options(AuctionRow row, SaleModel sale) {
        if (row.isOver() || row.sale()) {
            return BidStanding.Options.NONE;
        }
        LotInfo lot = sale.isKnown() ? sale.currentLot().lot() : null;
        return new BidStanding.Options(
                true,
                lot != null && row.mine().isHighBidder() ? lot.amounts().maximumCents() : null,
                lot != null ? lot.amounts().buyNowCents() : null,
                false,
                0,
                0);
    }

    private static String closedWhy(BoardEntry entry, boolean readOnly, ClusterView view) {
        if (entry.row().isOver()) {
            return "The auction has ended: " + entry.row().result();
        }
        if (readOnly) {
            return "You can't bid, because this app is read-only.";
        }
        if (entry.info().isSale()) {
            return "Open the sale to bid on its lots.";
        }
        if (entry.row().state() == AuctionRow.State.BREAK) {
            return "The auction is in a break. Click Resume once the guests are connected.";
        }
        if (entry.sale().isClerk()) {
            return "You can't bid on your own item.";
        }
        if (!view.isStale()) {
            return "";
        }
        return view.power().isCut() ? "Bidding is paused until the power is back." : BidStanding.OUT_OF_REACH;
    }

    /** Explains a delay in a bidder's terms. The protocol's own notice appears beside the auction's state. */
    static BidStanding.Delay delay(BoardEntry entry, ClusterView view) {
        return new BidStanding.Delay(entry.stored().sentence(entry, view), causeOfDelay(entry, view));
    }

    private static String causeOfDelay(BoardEntry entry, ClusterView view) {
        AuctionRow.State state = entry.row().state();
        Optional<GroupAccount> account = view.accounts().auction(entry.info()).filter(GroupAccount::isCounted);
        if (state == AuctionRow.State.NO_QUORUM && account.isPresent()) {
            // An event's banner names the computers, and its users do not know the names of nodes.
            return entry.row().sale()
                    ? "The sale is paused because too few of its computers are responding."
                    : "Bidding is paused. " + AccountWords.advice(account.get());
        }
        if (entry.row().outOfReach()) {
            AuctionInfo.Copies copies = entry.info().nodes().copies();
            return copies == null || copies.missing().isEmpty()
                    ? BidStanding.OUT_OF_REACH
                    : BidStanding.outOfReach(PlainText.line(String.join(" and ", copies.missing())));
        }
        if (state == AuctionRow.State.NO_QUORUM) {
            return PlainText.line(entry.info().notice()) + ".";
        }
        // A sale's page has no state chip that could show the notice.
        if (state == AuctionRow.State.PAUSED
                && entry.row().sale()
                && !entry.notice().isEmpty()) {
            return "Too few of the sale's computers are responding (" + PlainText.line(entry.notice()) + ").";
        }
        if (state == AuctionRow.State.PENDING
                || entry.row().bids() == 0
                        && entry.sale().progress().isEmpty()
                        && account.filter(AuctionViews::hasLostAuctioneer).isEmpty()) {
            return "The auction is about to start.";
        }
        return state == AuctionRow.State.PAUSED
                        || account.isEmpty() && view.accounts().ring().lacksQuorum()
                ? "The auction is paused because too few of its computers are responding."
                : "Another computer is taking over the auction.";
    }

    /** Returns true if the group has committed entries under an auctioneer that no longer leads it. */
    private static boolean hasLostAuctioneer(GroupAccount account) {
        return account.members().stream()
                .flatMap(member -> member.log().stream())
                .anyMatch(log -> log.commitIndex() > 0 && (account.leader().isNobody() || log.epoch() > 1));
    }
}
