package org.gavel.protocol.client.view;

import java.util.List;
import java.util.Objects;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.OpenLead;

/** Finds who is winning the open lots of sales and single auctions. */
public final class Leads {
    private Leads() {}

    public static List<OpenLead> of(SaleInfo sale) {
        return sale.lots().stream()
                .filter(lot -> lot.isOpen()
                        && !lot.hasFixedPrice()
                        && !lot.highBidder().isNobody())
                .map(lot -> of(sale, lot))
                .toList();
    }

    private static OpenLead of(SaleInfo sale, LotInfo lot) {
        LotInfo.HighBidder high = lot.highBidder();
        Bidder bidder = new Bidder(
                sale.saleId(), Uid.parseHex(high.id()), high.paddle(), Objects.requireNonNullElse(high.name(), ""));
        return new OpenLead(
                sale.saleId(), lot.lot(), lot.title(), bidder, new Amount(lot.priceCents(), sale.currency()));
    }

    /** Returns the lead of an auction of one item, as the manager last heard of it. */
    public static List<OpenLead> of(AuctionInfo auction) {
        AuctionInfo.Bidding bidding = auction.bidding();
        if (auction.status().isOver() || bidding.leaderId() == null) {
            return List.of();
        }
        HistoryLine.Person high = new HistoryLine.Person(
                Uid.parseHex(bidding.leaderId()), Objects.requireNonNullElse(bidding.leader(), ""), 0);
        return List.of(new OpenLead(
                auction.auctionId(),
                auction.itemId(),
                auction.title(),
                Bidder.of(auction.auctionId(), high),
                new Amount(bidding.priceCents(), Objects.requireNonNullElse(auction.currency(), ""))));
    }
}
