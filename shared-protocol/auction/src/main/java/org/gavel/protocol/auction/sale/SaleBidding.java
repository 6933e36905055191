package org.gavel.protocol.auction.sale;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.protocol.auction.AuctionRules;
import org.gavel.protocol.auction.BidEffect;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.LotBid;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.auction.Pricing;
import org.gavel.protocol.auction.Purchases;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleContext;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.history.LineRecorder;
import org.gavel.protocol.identity.Uid;

/** Checks and places the bids, maximums and purchases of a sale. {@link PriceRules} decides what they do to a price. */
final class SaleBidding {
    private final String auctionId;
    private final SaleList lots;
    private final SaleClock clock;
    private final SaleRostrum rostrum;
    private final SalePaddles paddles;
    private final SaleTotals totals;
    private final LineRecorder recorder;

    SaleBidding(
            String auctionId,
            SaleList lots,
            SaleClock clock,
            SaleRostrum rostrum,
            SalePaddles paddles,
            SaleTotals totals,
            LineRecorder recorder) {
        this.auctionId = auctionId;
        this.lots = lots;
        this.clock = clock;
        this.rostrum = rostrum;
        this.paddles = paddles;
        this.totals = totals;
        this.recorder = recorder;
    }

    /** Handles a client's own bid, or one that a clerk enters for a paddle. Only a clerk may leave out the lot. */
    CommandResult bid(CommandId id, SaleWord word, long timeMs, SaleContext sale) {
        if (word.paddle() < 0 || word.paddle() > SaleWord.PADDLE_MAX) {
            return CommandResult.rejected(word, null, null, ReasonCode.INVALID_PADDLE.with(SaleWord.PADDLE_MAX));
        }
        boolean isOwn = word.paddle() == 0;
        LotState lot = isOwn ? lots.lot(word.lot()) : rostrum.lotOrCurrent(word.lot());
        Participant bidder = isOwn ? sale.bidders().admitted(id.client(), "", true) : paddles.holder(word.paddle());
        Optional<Reason> rejection = check(lot, bidder, word, timeMs, sale);
        if (rejection.isPresent()) {
            return CommandResult.rejected(word, lot, bidder, rejection.get());
        }
        return lot.lot().hasFixedPrice()
                ? purchase(lot, bidder, word, sale)
                : place(lot, bidder, id, word, timeMs, sale);
    }

    /** Returns the reason for rejecting a bid, or an empty result if the bid is accepted. */
    private Optional<Reason> check(LotState lot, Participant bidder, SaleWord word, long timeMs, SaleContext sale) {
        if (lot == null) {
            return Optional.of(
                    word.lot().isEmpty()
                            ? ReasonCode.LOT_REQUIRED.with(auctionId, exampleLot())
                            : ReasonCode.UNKNOWN_LOT.with(word.lot()));
        }
        Optional<Reason> rejection = AuctionRules.checkLot(lot, bidder, clock.isPaused(), timeMs, sale.rules())
                .or(() -> sale.bidders().checkAdmission(bidder.uid(), bidder.name()));
        if (rejection.isPresent()) {
            return rejection;
        }
        if (word.isBelowAsking() && !mayBeBelowAsking(word, sale)) {
            return Optional.of(ReasonCode.BELOW_ASKING_NOT_ALLOWED.with());
        }
        if (lot.lot().pricing() instanceof Pricing.Fixed offer) {
            boolean isFull = lots.unitsBought() + (long) word.count() > Purchases.PER_SALE_MAX;
            return Optional.ofNullable(offer.fault(lot.lot().number(), lot.purchases(), word))
                    .or(() -> Optional.ofNullable(
                            isFull ? ReasonCode.TOO_MANY_PURCHASES.with(Purchases.PER_SALE_MAX) : null));
        }
        if (word.count() != 1) {
            return Optional.of(ReasonCode.ONLY_ONE.with(lot.lot().number()));
        }
        return bidOf(lot, bidder, word, sale).check();
    }

    private static boolean mayBeBelowAsking(SaleWord word, SaleContext sale) {
        return word.bidKind() == BidKind.BID && word.isClerks() && sale.terms().way() == SaleWay.LIVE;
    }

    private String exampleLot() {
        LotState open = lots.first(LotPhase.OPEN);
        return open == null ? "12" : open.lot().number();
    }

    private LotBid bidOf(LotState lot, Participant bidder, SaleWord word, SaleContext sale) {
        return new LotBid(
                lot.standing(),
                lot.maximumCents(),
                PriceRules.of(lot.lot(), sale.terms()),
                bidder,
                word.bidKind(),
                word.amountCents(),
                paddles.partnerInLead(lot, bidder),
                word.isBelowAsking());
    }

    /** Records a purchase. A lot that is sold out stays open, so that an undo or a higher quantity takes effect. */
    private CommandResult purchase(LotState lot, Participant buyer, SaleWord word, SaleContext sale) {
        sale.bidders().put(buyer.withBid());
        recorder.onPurchase(lot, buyer, word);
        totals.countPurchases(1, word.count() * word.amountCents());
        Purchases purchases = lot.purchases().with(buyer.uid(), word.count(), word.amountCents());
        return CommandResult.purchased(lots.put(lot.withPurchases(purchases).withCalls(0)), buyer, word.count());
    }

    private CommandResult place(
            LotState lot, Participant bidder, CommandId id, SaleWord word, long timeMs, SaleContext sale) {
        BidKind kind = word.bidKind();
        LotBid bid = bidOf(lot, bidder, word, sale);
        BidEffect effect = bid.effect();
        if (sale.rules().includes(RuleSet.FORMAT_19)) {
            recorder.onTerms(
                    lot.lot(), paddles.partnersOf(bidder), kind == BidKind.MAXIMUM ? bidder.uid() : Uid.NOBODY);
        }
        if (word.isBelowAsking()) {
            recorder.onBelowAsking(lot.lot());
        }
        recorder.onBid(lot.lot().number(), kind, word.amountCents(), bidder, word.isClerks(), effect);
        LotState now;
        if (effect.placesBid()) {
            sale.bidders().put(bidder.withBid());
            CommandId leading = effect.isWonBy(bidder.uid()) ? id : lot.leadingBid();
            now = totals.countBids(lot, lot.withBid(effect, leading, clock.endAfterBid(lot, timeMs)));
        } else if (sale.rules().includes(RuleSet.FORMAT_8) && word.isClerks()) {
            now = lot.withClerksMaximum(effect.maximumCents());
        } else {
            now = lot.withMaximum(effect.maximumCents());
        }
        lots.put(now);
        if (kind == BidKind.BUY_NOW) {
            now = rostrum.sellAtOnce(now, timeMs, sale.rules());
        }
        CommandResult result = CommandResult.acceptedBid(kind, effect, now, bidder, sale.bidders());
        return bid.takesOver() ? result.withRemark(ReasonCode.SAME_BILL_LEADS.with(bid.partnerInLead())) : result;
    }

    // ---------------------------------------------------------------- Maximums

    List<Uid> maximumHolders(RuleSet rules) {
        return lots.all().stream()
                .flatMap(lot -> lot.phase() == LotPhase.SOLD
                        ? Stream.concat(lot.maximumHolders(), rostrum.claimant(lot, rules).stream())
                        : Stream.concat(lot.maximumHolders(), recorder.maximumSetters(lot)))
                .distinct()
                .toList();
    }

    void endMaximums(Uid bidder, RuleSet rules) {
        rostrum.endClaims(bidder, rules);
        lots.all().stream()
                .filter(lot -> lot.phase() != LotPhase.SOLD)
                .forEach(lot -> recorder.onMaximumEnded(lot.lot().number(), bidder));
        lots.change(lot -> lot.maximumHolders().anyMatch(bidder::equals) ? lot.withoutMaximums(bidder::equals) : lot);
    }
}
