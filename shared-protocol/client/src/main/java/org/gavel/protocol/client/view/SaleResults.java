package org.gavel.protocol.client.view;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.FixedPriceInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.ledger.SaleResult.Bid;
import org.gavel.protocol.ledger.SaleResult.Lot;
import org.gavel.protocol.ledger.SaleResult.State;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.notation.Categories;

/** Converts what a client knows about sales and single auctions into the input of the ledger. */
public final class SaleResults {
    private SaleResults() {}

    public static SaleResult of(SaleInfo sale) {
        return of(sale, lot -> lot(sale.saleId(), lot));
    }

    /** Converts a sale that may never end. The high bid of each open lot is kept, as its runner-up. */
    public static SaleResult interrupted(SaleInfo sale) {
        String id = sale.saleId();
        return of(sale, lot -> {
            if (!lot.isOpen() || lot.bids() == 0) {
                return lot(id, lot);
            }
            Bid high = new Bid(lot.highBidder().in(id), lot.priceCents());
            return Lot.of(lot.lot(), lot.title(), orEmpty(lot.seller()), State.OPEN, "", null, high, 0);
        });
    }

    private static SaleResult of(SaleInfo sale, Function<LotInfo, Lot> lots) {
        String id = sale.saleId();
        return new SaleResult(
                id,
                sale.title(),
                sale.currency(),
                sale.premiumPermille(),
                false,
                sale.phase() == SalePhase.FINISHED,
                sale.bidders().stream()
                        .map(one -> bidder(id, one.uid(), one.paddle(), one.name()))
                        .toList(),
                sale.lots().stream().flatMap(lot -> rows(id, lot, lots)).toList(),
                !sale.rules().includes(RuleSet.FORMAT_21) && !Currencies.wasWhole(sale.currency()));
    }

    /** Each purchase at a fixed price is a sold lot of its own, and the purchases stand for the listed lot. */
    private static Stream<Lot> rows(String saleId, LotInfo lot, Function<LotInfo, Lot> whole) {
        Stream<Lot> rows = lot.hasFixedPrice() && !lot.fixedPrice().asBought().isEmpty()
                ? lot.fixedPrice().asBought().stream().map(purchase -> purchase(saleId, lot, purchase))
                : Stream.of(whole.apply(lot));
        String category = Categories.orEmpty(lot.category());
        return rows.map(row -> row.withDetails(
                        lot.amounts().valueCents() == null ? 0 : lot.amounts().valueCents(), lot.hasFixedPrice())
                .withCategory(category));
    }

    private static Lot purchase(String saleId, LotInfo lot, FixedPriceInfo.Purchase purchase) {
        Bid buyer =
                new Bid(bidder(saleId, purchase.bidder(), purchase.paddle(), purchase.name()), purchase.priceCents());
        int quantity = Objects.requireNonNullElse(lot.fixedPrice().quantity(), 0);
        return new Lot(
                purchase.lot(),
                lot.title(),
                orEmpty(lot.seller()),
                State.SOLD,
                "",
                buyer,
                null,
                0,
                0,
                true,
                quantity,
                "");
    }

    /** Converts an auction of one item. */
    public static SaleResult of(AuctionInfo auction) {
        String id = auction.auctionId();
        boolean over = auction.status().isOver();
        Lot lot;
        if (auction.bidding().winner() != null) {
            Bid winner = new Bid(winner(auction), auction.bidding().priceCents());
            lot = Lot.sold(auction.itemId(), auction.title(), "", winner, null, 0);
        } else {
            String reason = over ? orEmpty(auction.notice()) : "";
            lot = Lot.notSold(auction.itemId(), auction.title(), "", over ? State.UNSOLD : State.OPEN, reason);
        }
        return new SaleResult(id, auction.title(), "", 0, true, over, List.of(), List.of(lot), false);
    }

    private static Bidder winner(AuctionInfo auction) {
        return Bidder.of(
                auction.auctionId(),
                new HistoryLine.Person(
                        Uid.parseHex(auction.bidding().winner()),
                        orEmpty(auction.bidding().leader()),
                        0));
    }

    private static Lot lot(String saleId, LotInfo lot) {
        String seller = orEmpty(lot.seller());
        if (lot.isSold()) {
            LotInfo.Bid second = lot.runnerUp();
            Bid winner = new Bid(lot.highBidder().in(saleId), lot.priceCents());
            Bid runnerUp = second == null
                    ? null
                    : new Bid(bidder(saleId, second.bidder(), second.paddle(), second.name()), second.amountCents());
            return Lot.sold(
                    lot.lot(),
                    lot.title(),
                    seller,
                    winner,
                    runnerUp,
                    lot.timing().soldAtMs());
        }
        if (lot.isOpen() || lot.phase() == LotPhase.WAITING) {
            return Lot.notSold(lot.lot(), lot.title(), seller, lot.isOpen() ? State.OPEN : State.WAITING, "");
        }
        return Lot.notSold(lot.lot(), lot.title(), seller, State.UNSOLD, whyUnsold(lot));
    }

    private static String whyUnsold(LotInfo lot) {
        if (lot.phase() == LotPhase.WITHDRAWN) {
            return "withdrawn";
        }
        if (lot.bids() == 0) {
            return lot.hasFixedPrice() ? "nobody bought" : "nobody bid";
        }
        return Boolean.FALSE.equals(lot.reserveMet()) ? "the reserve was not reached" : "passed";
    }

    private static Bidder bidder(String saleId, String uid, int paddle, String name) {
        return new Bidder(saleId, Uid.parseHex(uid), paddle, orEmpty(name));
    }

    private static String orEmpty(String text) {
        return text == null ? "" : text;
    }
}
