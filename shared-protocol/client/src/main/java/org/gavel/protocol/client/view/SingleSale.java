package org.gavel.protocol.client.view;

import java.util.List;
import java.util.Map;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;

/** Shows a single auction as a timed sale of one lot, whose only clerk is the seller. */
public final class SingleSale {
    private SingleSale() {}

    /** Returns an auction that has been opened, with the reader's own maximum. */
    public static SaleInfo of(AuctionState auction, long seq, long timeMs, Uid reader) {
        LotInfo lot = SingleLot.of(auction, auction.maximumOf(reader, ""));
        return sale(auction.terms().auctionId(), auction, lot, seq, timeMs, reader);
    }

    /** Returns an auction as its stored result shows it. The state may be older than the result, or empty. */
    public static SaleInfo ended(
            String auctionId, AuctionState auction, ReportedOutcome result, long timeMs, Uid reader) {
        return sale(auctionId, auction, SingleLot.of(auction, result), result.seq(), timeMs, reader);
    }

    private static SaleInfo sale(
            String auctionId, AuctionState auction, LotInfo lot, long seq, long timeMs, Uid reader) {
        AuctionTerms terms = auction.terms();
        return new SaleInfo(
                auctionId,
                lot.title(),
                SaleWay.TIMED,
                SalePhase.of(!lot.isOpen(), true, auction.isInBreak()),
                new SaleInfo.Position(seq, auction.clockMs(timeMs), lot.lot()),
                0,
                "",
                new SaleInfo.Desk(
                        terms == null ? List.of() : List.of(terms.seller().toString()), true),
                reader.toString(),
                List.of(lot),
                auction.participants().stream()
                        .map(one -> new BidderInfo(one.paddle(), one.uid().toString(), one.name(), one.bids(), null))
                        .toList(),
                null,
                terms == null ? null : saleTerms(terms),
                RuleSet.CURRENT,
                Map.of(),
                SaleInfo.Secrets.NONE);
    }

    private static SaleTerms saleTerms(AuctionTerms terms) {
        Steps steps = new Steps(List.of(new Steps.Step(0, terms.item().incrementCents())));
        return new SaleTerms(SaleWay.TIMED, terms.durationMs(), 0, terms.extendWindowMs(), 0, "", steps);
    }
}
