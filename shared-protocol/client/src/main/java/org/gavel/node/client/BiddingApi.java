package org.gavel.node.client;

import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionHistories;
import org.gavel.protocol.client.AuctionListener;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.JoinResult;
import org.gavel.protocol.client.LeaveResult;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.StartRequest;
import org.gavel.protocol.client.StartResult;

/** Starts auctions and sales, follows them, and bids in them. */
public interface BiddingApi extends Caller {
    /** Starts an auction of one item, exactly once. */
    default CompletableFuture<StartResult> start(StartRequest request) {
        return call(new HouseCall.Start(request));
    }

    /** Starts a sale of many lots. Its lots and its opening are then sent with {@link #say}. */
    default CompletableFuture<StartResult> startSale(SaleRequest request) {
        return call(new HouseCall.StartSale(request));
    }

    /** Takes part in an auction. The listener receives its events in their total order, until it closes. */
    default CompletableFuture<JoinResult> join(String auctionId, AuctionListener listener) {
        return call(new HouseCall.Join(auctionId, listener));
    }

    /** Follows an auction without taking part. A failure goes to the listener. */
    default void watch(String auctionId, AuctionListener listener) {
        call(new HouseCall.Watch(auctionId, listener));
    }

    /** Ends all of this bidder's sessions in an auction. */
    default CompletableFuture<LeaveResult> leave(String auctionId) {
        return call(new HouseCall.Leave(auctionId));
    }

    /** Returns an auction's price and minimum bid for this bidder, without taking part. */
    default CompletableFuture<Quote> quote(String auctionId) {
        return call(new HouseCall.ReadQuote(auctionId));
    }

    /** Returns the state of a sale of many lots, also after its end. */
    default CompletableFuture<SaleInfo> sale(String saleId) {
        return call(new HouseCall.ReadSale(saleId));
    }

    /** Bids exactly once in an auction of one item, and joins it first if necessary. The note may be null. */
    default CompletableFuture<BidResult> bid(String auctionId, long amountCents, String note) {
        return call(new HouseCall.Bid(auctionId, amountCents, note));
    }

    /**
     * Sets, raises or lowers the amount up to which an auction of one item bids for this bidder. {@link #quote} shows
     * it afterwards. For a lot, {@link #say} takes {@link SaleWord#maximum}.
     */
    default CompletableFuture<BidResult> bidMaximum(String auctionId, long maximumCents) {
        return say(auctionId, SaleWord.maximum("", maximumCents, 0));
    }

    /**
     * Buys the item of an auction at once. For a lot, {@link #say} takes {@link SaleWord#buyNow}.
     *
     * @param priceCents the price that the buyer saw, from {@link Quote#buyNowCents}
     */
    default CompletableFuture<BidResult> buyNow(String auctionId, long priceCents) {
        return say(auctionId, SaleWord.buyNow("", priceCents, 0));
    }

    /** Sends a bid for a lot or a clerk's command, exactly once. */
    default CompletableFuture<BidResult> say(String saleId, SaleWord word) {
        return call(new HouseCall.Say(saleId, word));
    }

    /** Returns the reader of the histories of all auctions. */
    default AuctionHistories histories() {
        return new CalledHistories(this);
    }
}
