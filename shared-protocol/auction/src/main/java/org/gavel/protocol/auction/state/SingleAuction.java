package org.gavel.protocol.auction.state;

import java.util.List;
import java.util.Optional;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionRules;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.BidEffect;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.HighBid;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.history.LineRecorder;
import org.gavel.protocol.auction.sale.Sale;
import org.gavel.protocol.auction.sale.SaleClock;
import org.gavel.protocol.identity.Uid;

/** The rules and the state of an auction of one item. {@link AuctionState} has either this or a {@link Sale}. */
final class SingleAuction {
    private final AuctionTerms terms;
    private final Bidders bidders;
    private final LineRecorder recorder;

    private Standing standing;
    private CommandId leadingBid = CommandId.NONE;
    private HighBid highBid = HighBid.PLAIN;
    /** The auction time at which the auction went into a break, or -1. */
    private long pausedAtMs = -1;

    SingleAuction(AuctionTerms terms, Bidders bidders, Standing standing, LineRecorder recorder) {
        this.terms = terms;
        this.bidders = bidders;
        this.standing = standing;
        this.recorder = recorder;
    }

    /**
     * Applies a bid, a maximum or a buy-now.
     *
     * @param closed why the auction takes nothing at this time, if so
     */
    CommandResult bid(CommandId id, AuctionCommand command, long timeMs, Optional<Reason> closed) {
        Uid client = id.client();
        BidKind kind = BidKind.ofType(command.type());
        long amountCents = command.amountCents();
        Participant known = bidders.of(client);
        Optional<Reason> refusal = closed.isPresent() ? closed : check(kind, client, amountCents);
        if (refusal.isEmpty() && known == null) {
            refusal = bidders.checkAdmission(client, command.name());
        }
        Participant bidder = known == null ? bidders.admitted(client, command.name(), false) : known;
        if (refusal.isPresent()) {
            recorder.onRefused("", SaleWord.bid(kind, "", amountCents, 0), bidder, refusal.get());
            return CommandResult.rejectedBid(kind, amountCents, null, null, refusal.get());
        }
        BidEffect effect =
                PriceRules.of(terms.item()).place(kind, standing, highBid.maximumCents(), bidder, amountCents);
        bidders.put(effect.placesBid() ? bidder.withBid() : bidder);
        recorder.onBid("", kind, amountCents, bidder, false, effect);
        highBid = highBid.after(kind, effect);
        leadingBid = effect.isWonBy(client) ? id : leadingBid;
        if (effect.placesBid()) {
            // A buy-now moves the end to the present, so the auctioneer appends the close at once.
            standing = effect.after()
                    .withEnd(highBid.bought() ? timeMs : AuctionRules.endAfterBid(terms, standing.endsAtMs(), timeMs));
        }
        return CommandResult.acceptedBid(kind, effect, null, bidder, bidders);
    }

    private Optional<Reason> check(BidKind kind, Uid client, long amountCents) {
        if (isInBreak()) {
            return Optional.of(ReasonCode.SALE_PAUSED.with());
        }
        return client.equals(terms.seller())
                ? Optional.of(ReasonCode.OWN_ITEM.with())
                : PriceRules.of(terms.item()).check(kind, standing, client, amountCents);
    }

    void rename(Participant joined) {
        if (joined.uid().equals(standing.leader())) {
            standing = standing.withLeaderName(joined.name());
        }
    }

    long maximumOf(Uid bidder) {
        return bidder.equals(standing.leader()) ? highBid.maximumCents() : 0;
    }

    List<Uid> maximumHolders() {
        return highBid.maximumCents() > 0 ? List.of(standing.leader()) : List.of();
    }

    void endMaximums(Uid bidder) {
        if (maximumOf(bidder) > 0) {
            recorder.onMaximumEnded("", bidder);
            highBid = highBid.withoutMaximum();
        }
    }

    void beginBreak(long timeMs) {
        pausedAtMs = timeMs;
    }

    void resume(long timeMs) {
        long leftMs = Math.max(standing.endsAtMs() - pausedAtMs, Math.min(SaleClock.LEFT_MS_MIN, terms.durationMs()));
        standing = standing.withEnd(timeMs + leftMs);
        pausedAtMs = -1;
    }

    boolean isInBreak() {
        return pausedAtMs >= 0;
    }

    void endEarly(long timeMs) {
        standing = standing.withEnd(timeMs);
        recorder.onEndedEarly();
    }

    /** Ends the auction, and returns why the item is not sold, or nothing if it is. */
    Optional<Reason> finish() {
        pausedAtMs = -1;
        highBid = highBid.withoutMaximum();
        boolean isSold = AuctionRules.isSold(terms, standing);
        recorder.onHammer("", isSold, standing.leader(), standing.priceCents(), false);
        if (isSold) {
            return Optional.empty();
        }
        return Optional.of(
                standing.bids() == 0
                        ? ReasonCode.NO_BIDS.with()
                        : ReasonCode.RESERVE_NOT_REACHED.with(terms.item().reserveCents()));
    }

    Standing standing() {
        return standing;
    }

    CommandId leadingBid() {
        return leadingBid;
    }

    HighBid highBid() {
        return highBid;
    }

    long pausedAtMs() {
        return pausedAtMs;
    }

    void restore(AuctionSnapshot snapshot) {
        leadingBid = snapshot.leadingBid();
        highBid = snapshot.highBid();
        pausedAtMs = snapshot.pausedAtMs();
    }
}
