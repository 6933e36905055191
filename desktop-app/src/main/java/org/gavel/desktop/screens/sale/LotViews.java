package org.gavel.desktop.screens.sale;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gavel.desktop.model.AuctionBidders;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.Badge;
import org.gavel.desktop.screens.bidform.BidStanding;
import org.gavel.desktop.screens.bidform.ItemView;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.desktop.screens.bidform.Photo;
import org.gavel.desktop.ui.ReadingOrder;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.Purchases;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.notation.Categories;
import org.gavel.protocol.text.Plurals;

/** Turns a sale's lots into what the cards, the table and the detail panel show. */
public final class LotViews {
    /** The results list all of them. */
    private static final int BUYERS_SHOWN = 30;

    private LotViews() {}

    public static ItemView item(SaleModel sale, LotRow row, Photo photo, boolean sample, long nowMs) {
        LotInfo lot = row.lot();
        ItemView.Clock clock = clock(sale, row, nowMs);
        ItemView item = new ItemView(
                row.number(),
                new ItemView.About(
                        "Lot " + row.number(),
                        lot.title(),
                        Objects.requireNonNullElse(lot.description(), ""),
                        photo,
                        sample,
                        false),
                price(sale, lot),
                clock,
                row.mine().badgeOr(badge(row)),
                sale.correction(lot).map(now -> corrected(sale, now)).orElseGet(() -> status(sale, row)),
                listing(sale, row, clock));
        return sale.isOutOfReach() ? item.outOfReach() : item;
    }

    private static ItemView.Price price(SaleModel sale, LotInfo lot) {
        MoneyFormat money = sale.money();
        if (lot.hasFixedPrice()) {
            String stock = lot.fixedPrice().describe() + (sale.isCorrected(lot) ? " (corrected)" : "");
            return new ItemView.Price("Fixed price", money.format(lot.priceCents()), 0, "", stock, false);
        }
        boolean isCorrected = sale.correction(lot)
                .filter(ResultRow::isSold)
                .filter(now ->
                        now.hammer() == null || now.priceCents() != now.hammer().priceCents())
                .isPresent();
        String caption = ItemView.Price.captionOf(lot.bids(), !lot.isOpen(), Boolean.FALSE.equals(lot.reserveMet()));
        return new ItemView.Price(
                isCorrected ? "Corrected price" : lot.isSold() ? "Hammer price" : caption,
                money.format(lot.priceCents()),
                lot.bids(),
                lot.amounts().buyNowCents() == null
                        ? ""
                        : money.format(lot.amounts().buyNowCents()),
                "",
                lot.isCountPartial());
    }

    private static ItemView.Listing listing(SaleModel sale, LotRow row, ItemView.Clock clock) {
        LotInfo lot = row.lot();
        String state =
                clock.leftMs() >= 0 ? Durations.clock(clock.leftMs()) : isWaiting(lot) ? "" : LotText.state(sale, lot);
        String style = lot.isOpen() ? "open" : clock.section() == ItemView.Section.UPCOMING ? "to-come" : "over";
        String category = Categories.orEmpty(lot.category());
        return new ItemView.Listing(
                row.mine(), row.starred(), "", isSoldOut(lot) ? "sold out" : state, style, category);
    }

    private static boolean isSoldOut(LotInfo lot) {
        return lot.hasFixedPrice() && lot.fixedPrice().isSoldOut();
    }

    private static String corrected(SaleModel sale, ResultRow now) {
        return now.isSold()
                ? "Corrected: sold to " + now.buyer().label() + " for "
                        + sale.money().format(now.priceCents())
                : "Corrected: the sale was voided";
    }

    private static ItemView.Clock clock(SaleModel sale, LotRow row, long nowMs) {
        if (row.lot().isOpen()) {
            return ItemView.Clock.of(ItemView.Section.OPEN, sale.leftMs(row.lot(), nowMs), sale.isClockStopped());
        }
        return isWaiting(row.lot()) && !sale.isOver()
                ? ItemView.Clock.of(ItemView.Section.UPCOMING, -1, false)
                : ItemView.Clock.ENDED;
    }

    private static boolean isWaiting(LotInfo lot) {
        return lot.phase() == LotPhase.WAITING;
    }

    private static Badge badge(LotRow row) {
        if (isSoldOut(row.lot())) {
            return Badge.SOLD_OUT;
        }
        if (row.lot().isOpen() || isWaiting(row.lot())) {
            return row.starred() ? Badge.STARRED : Badge.NONE;
        }
        return row.lot().isSold() ? Badge.SOLD : Badge.NOT_SOLD;
    }

    private static String status(SaleModel sale, LotRow row) {
        LotInfo lot = row.lot();
        String calls = LotText.calls(lot);
        String price = sale.money().format(lot.priceCents());
        String standing =
                switch (row.mine()) {
                    case WON ->
                        "You won it. To pay, before any correction: "
                                + sale.money().format(sale.toPay(lot));
                    case BOUGHT -> "You have " + sale.purchases(lot).size() + " on your bill.";
                    default ->
                        row.mine()
                                .statusOr(othersStatus(sale, lot), sale.names().highBidder(lot), price);
                };
        return calls.isEmpty() ? standing : "G" + calls.substring(1) + "! " + standing;
    }

    private static String othersStatus(SaleModel sale, LotInfo lot) {
        if (isWaiting(lot) && sale.isOver()) {
            return "The sale ended before this lot was offered.";
        }
        if (lot.hasFixedPrice()) {
            return isWaiting(lot)
                    ? "Not open yet."
                    : isSoldOut(lot) ? "Sold out." : lot.isOpen() ? "Buy it at the fixed price." : "No longer on sale.";
        }
        if (lot.isOpen()) {
            return lot.bids() == 0
                    ? "No bids yet."
                    : "High bidder: " + sale.names().highBidder(lot);
        }
        if (isWaiting(lot)) {
            return lot.amounts().buyNowCents() == null
                    ? "Not open yet."
                    : "Not open yet. Buy-now price: "
                            + sale.money().format(lot.amounts().buyNowCents());
        }
        return lot.isSold()
                ? "At the hammer: sold to " + sale.names().highBidder(lot)
                : "At the hammer: not sold (" + lot.phase().word() + ")";
    }

    public static BidStanding standing(SaleModel sale, LotRow row) {
        LotInfo lot = row.lot();
        int countMax = lot.hasFixedPrice() ? countMax(lot.fixedPrice()) : 0;
        long minimum = lot.isOpen() && countMax == 0 ? lot.minimumCents() : -1;
        long increment = lot.bids() > 0 && minimum > 0 ? minimum - lot.priceCents() : Steps.usual(lot.priceCents());
        return new BidStanding(
                lot.priceCents(),
                minimum,
                increment,
                row.mine().isHighBidder(),
                row.mine() == Mine.TOO_LOW,
                closedWhy(sale, row),
                new BidStanding.Delay("", sale.isOutOfReach() ? BidStanding.OUT_OF_REACH : ""),
                sale.money(),
                new BidStanding.Options(
                        sale.info().takesMaximums() && countMax == 0,
                        lot.amounts().maximumCents(),
                        lot.amounts().buyNowCents(),
                        Boolean.FALSE.equals(lot.reserveMet()),
                        countMax,
                        sale.purchases(lot).size()),
                lot.hasFixedPrice() ? 0 : sale.info().premiumPermille());
    }

    private static int countMax(FixedPriceInfo offer) {
        int left = Objects.requireNonNullElse(offer.left(), Purchases.PER_ORDER_MAX);
        return Math.max(1, Math.min(Purchases.PER_ORDER_MAX, left));
    }

    private static String closedWhy(SaleModel sale, LotRow row) {
        LotInfo lot = row.lot();
        if (sale.correction(lot).isPresent()) {
            return "Bidding on lot " + lot.lot() + " has ended.";
        }
        String name = "Lot " + lot.lot();
        return switch (lot.phase()) {
            case OPEN ->
                sale.info().phase() == SalePhase.PAUSED ? "The sale is paused. You can bid again when it resumes." : "";
            case WAITING ->
                sale.isOver()
                        ? name + " was not offered."
                        : name + " is not open yet. "
                                + (row.starred()
                                        ? "You will be notified when it opens."
                                        : "Star it to be notified when it opens.");
            case SOLD ->
                name + " was sold to " + sale.names().highBidder(lot) + " for "
                        + sale.money().format(lot.priceCents());
            case PASSED, WITHDRAWN -> name + " was " + lot.phase().word() + ".";
        };
    }

    /** Returns a line on the current lot, if there is one, and another on the user's lots. */
    public static String progress(SaleModel sale) {
        LotRow now = sale.isOver() ? null : sale.currentLot();
        String mine = sale.ownSummary();
        return now == null
                ? mine
                : ReadingOrder.leftToRight("Now " + now.name() + ", "
                                + sale.money().format(now.lot().priceCents())) + "\n" + mine;
    }

    /** Returns a line for each buyer at a fixed price. */
    public static String buyers(SaleModel sale, FixedPriceInfo offer) {
        Map<Integer, Integer> counts = new LinkedHashMap<>();
        offer.purchases().forEach(one -> counts.merge(one.paddle(), 1, Integer::sum));
        String shown = counts.entrySet().stream()
                .limit(BUYERS_SHOWN)
                .map(one -> ReadingOrder.leftToRight(
                                ("Paddle " + one.getKey() + " " + sale.names().of(one.getKey())).strip())
                        + (one.getValue() == 1 ? "" : " × " + one.getValue()))
                .collect(Collectors.joining("\n"));
        return shown + (counts.size() > BUYERS_SHOWN ? "\nand " + (counts.size() - BUYERS_SHOWN) + " more" : "");
    }

    /**
     * Counts the participants who are connected. A bidder whose program has closed has not left, and is named apart.
     */
    public static String participants(SaleModel sale, ItemView item, AuctionBidders attached) {
        if (!sale.isKnown() || sale.info().bidders().isEmpty()) {
            return item.clock().equals(ItemView.Clock.ENDED)
                    ? ""
                    : !sale.isKnown() && item.price().bids() > 0 ? "Loading participants…" : "No participants";
        }
        // A guest with a paddle bids through a web node, and so has no client.
        Predicate<BidderInfo> isAway = one -> !sale.isOver()
                && !sale.isUser(one.uid())
                && one.paddle() == 0
                && attached.isAbsent(Uid.parseHex(one.uid()));
        List<String> present = sale.names().all(isAway.negate());
        List<String> away = sale.names().all(isAway);
        return (present.isEmpty()
                        ? "No participants"
                        : Plurals.count(present.size(), "participant") + ": " + String.join(", ", present))
                + (away.isEmpty() ? "" : " · not connected: " + String.join(", ", away));
    }
}
