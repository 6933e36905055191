package org.gavel.protocol.client.view;

import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.identity.Uid;

/** Shows the item of a single auction as a lot, without its reserve or anybody else's maximum. */
public final class SingleLot {
    /** The number under which the item is reported. */
    public static final String NUMBER = "1";

    private SingleLot() {}

    /** Returns the item of an auction that has been opened. */
    public static LotInfo of(AuctionState auction) {
        return of(auction, 0);
    }

    /** Returns the item with the maximum of the bidder who reads it. */
    static LotInfo of(AuctionState auction, long maximumCents) {
        LotPhase ended = auction.sold() ? LotPhase.SOLD : LotPhase.PASSED;
        return lot(auction, auction.phase().isOver() ? ended : LotPhase.OPEN, auction.standing(), null, maximumCents);
    }

    /** Returns the item as the stored result shows it. Its title is empty if the state has never had the terms. */
    public static LotInfo of(AuctionState auction, ReportedOutcome result) {
        if (result.kind() != EntryKind.CLOSED) {
            Standing before = new Standing(auction.standing().priceCents(), Uid.NOBODY, "", 0, 0, 0);
            return lot(auction, LotPhase.WITHDRAWN, before, null, 0);
        }
        Standing end = new Standing(
                result.priceCents(),
                result.leader().isEmpty() ? Uid.NOBODY : Uid.parseHex(result.leader()),
                result.leaderName(),
                0,
                result.bids(),
                result.endsAtMs());
        boolean belowReserve = result.hasReason(ReasonCode.RESERVE_NOT_REACHED);
        return lot(auction, result.sold() ? LotPhase.SOLD : LotPhase.PASSED, end, belowReserve ? false : null, 0);
    }

    /** Builds the lot; {@code reserveMet} counts only if the terms are unknown. */
    private static LotInfo lot(
            AuctionState auction, LotPhase phase, Standing standing, Boolean reserveMet, long maximumCents) {
        Item item = auction.terms() == null ? null : auction.terms().item();

        boolean open = phase == LotPhase.OPEN;
        long buyNowCents = open ? PriceRules.of(item).buyNowOffer(standing.bids(), standing.priceCents()) : 0;
        int paddle =
                auction.participant(standing.leader()).map(Participant::paddle).orElse(0);
        return new LotInfo(
                NUMBER,
                item == null ? LotTexts.of("", null) : LotTexts.of(item.title(), item.description()),
                phase,
                item == null ? reserveMet : reserveMet(item, standing),
                standing.priceCents(),
                open ? standing.minimumCents() : 0,
                standing.bids(),
                LotInfo.HighBidder.of(standing, paddle),
                null,
                new LotInfo.Timing(0, open ? standing.endsAtMs() : 0, phase == LotPhase.SOLD ? standing.endsAtMs() : 0),
                LotInfo.Amounts.of(buyNowCents, open ? maximumCents : 0, 0),
                null,
                null);
    }

    private static Boolean reserveMet(Item item, Standing standing) {
        return item.reserveCents() == null || item.reserveCents() == 0
                ? null
                : standing.bids() > 0 && standing.priceCents() >= item.reserveCents();
    }
}
