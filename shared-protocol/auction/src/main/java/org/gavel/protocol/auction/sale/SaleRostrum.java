package org.gavel.protocol.auction.sale;

import static org.gavel.protocol.auction.sale.LotRejections.alreadyOver;
import static org.gavel.protocol.auction.sale.LotRejections.notOpen;
import static org.gavel.protocol.auction.sale.LotRejections.unknown;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.LotPhase;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.PriceRules;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.history.LineRecorder;
import org.gavel.protocol.identity.Uid;

/** Opens the lots of a sale and ends them, on a clerk's command or when their time is up. It knows the current lot. */
final class SaleRostrum {
    private final SaleTerms terms;
    private final SaleList lots;
    private final SaleClock clock;
    private final SaleTotals totals;
    private final LineRecorder recorder;

    /** By lot key. A claim counts only while its lot is sold. */
    private final Map<String, WinnersClaim> claims = new HashMap<>();

    /** The key of the current lot, which is the one that was last opened on its own; or empty. */
    private String front = "";

    SaleRostrum(SaleTerms terms, SaleList lots, SaleClock clock, SaleTotals totals, LineRecorder recorder) {
        this.terms = terms;
        this.lots = lots;
        this.clock = clock;
        this.totals = totals;
        this.recorder = recorder;
    }

    String front() {
        return front;
    }

    /** Returns the lot with this number, or the current lot if the number is empty. Returns null if there is none. */
    LotState lotOrCurrent(String number) {
        return lots.lot(number.isEmpty() ? front : number);
    }

    Map<String, WinnersClaim> claims() {
        return lots.in(LotPhase.SOLD)
                .map(lot -> lot.lot().key())
                .filter(claims::containsKey)
                .collect(Collectors.toUnmodifiableMap(key -> key, claims::get));
    }

    /** Returns the winner of a sold lot, if the sale keeps a maximum of that winner which a block would end. */
    Optional<Uid> claimant(LotState lot, RuleSet rules) {
        boolean hasMaximum =
                claims.getOrDefault(lot.lot().key(), WinnersClaim.NONE).maximumCents() > 0;
        return hasMaximum && rules.includes(RuleSet.FORMAT_22)
                ? Optional.of(lot.standing().leader())
                : Optional.empty();
    }

    void endClaims(Uid bidder, RuleSet rules) {
        lots.in(LotPhase.SOLD)
                .filter(lot -> claimant(lot, rules).filter(bidder::equals).isPresent())
                .forEach(lot -> claims.put(lot.lot().key(), WinnersClaim.NONE));
    }

    void restore(SaleSnapshot snapshot) {
        front = snapshot.front();
        claims.clear();
        claims.putAll(snapshot.claims());
    }

    // ---------------------------------------------------------------- Opening lots

    CommandResult begin(long sentAtMs, long timeMs) {
        if (clock.hasBegun()) {
            return CommandResult.rejected(ReasonCode.ALREADY_BEGUN);
        }
        if (lots.first(LotPhase.WAITING) == null) {
            return CommandResult.rejected(lots.isEmpty() ? ReasonCode.NO_LOTS : ReasonCode.NO_LOT_TO_BEGIN_WITH);
        }
        Optional<Reason> rejection = clock.begin(sentAtMs, timeMs);
        if (rejection.isPresent()) {
            return CommandResult.rejected(rejection.get());
        }
        if (terms.way() == SaleWay.SILENT) {
            openWaitingLots(clock.endOfFirstLot(sentAtMs, timeMs));
            return CommandResult.done(null);
        }
        return CommandResult.done(open(lots.first(LotPhase.WAITING), timeMs));
    }

    /** Opens the lots that a clerk has just added, if they need not wait for their turn. */
    void onListed(long timeMs) {
        if (opensLotsAtOnce()) {
            openWaitingLots(clock.endOfAddedLot(timeMs));
        }
    }

    private boolean opensLotsAtOnce() {
        return clock.hasBegun() && terms.way() == SaleWay.SILENT;
    }

    private void openWaitingLots(long firstEndMs) {
        long endsAtMs = firstEndMs;
        for (LotState lot : lots.in(LotPhase.WAITING).toList()) {
            lots.put(lot.opened(endsAtMs));
            endsAtMs += terms.staggerMs();
        }
    }

    CommandResult next(String number, long timeMs) {
        if (!clock.hasBegun()) {
            return CommandResult.rejected(ReasonCode.NOT_BEGUN);
        }
        if (terms.way() == SaleWay.SILENT) {
            return CommandResult.rejected(ReasonCode.ALL_LOTS_OPEN);
        }
        LotState current = lots.lot(front);
        if (current != null && current.phase() == LotPhase.OPEN) {
            return stillOpen(current);
        }
        LotState next = number.isEmpty() ? lots.first(LotPhase.WAITING) : lots.lot(number);
        if (next == null) {
            return number.isEmpty() ? CommandResult.rejected(ReasonCode.NO_LOT_LEFT) : unknown(number);
        }
        return next.phase() == LotPhase.SOLD ? alreadyOver(next) : CommandResult.done(open(next, timeMs));
    }

    private LotState open(LotState lot, long timeMs) {
        LotState before = lots.lot(front);
        if (before != null) {
            lots.put(before.settled());
        }
        front = lot.lot().key();
        recorder.onNewOffer(lot);
        return lots.put(lot.opened(clock.endOfSingleLot(timeMs)));
    }

    CommandResult reoffer(String number, long timeMs) {
        LotState lot = lots.lot(number);
        if (lot == null) {
            return unknown(number);
        }
        if (lot.phase() != LotPhase.SOLD && lot.phase() != LotPhase.PASSED) {
            return CommandResult.rejected(
                    ReasonCode.CANNOT_REOFFER, lot.lot().number(), lot.phase().word());
        }
        totals.subtractHammerPrice(lot);
        return CommandResult.done(offerAfresh(lot, timeMs));
    }

    /** Brings a withdrawn lot back. It keeps its bids if it can open at once. */
    CommandResult restoreLot(String number, long timeMs, RuleSet rules) {
        LotState lot = lots.lot(number);
        if (lot == null) {
            return unknown(number);
        }
        if (lot.phase() != LotPhase.WITHDRAWN) {
            return CommandResult.rejected(
                    ReasonCode.NOT_WITHDRAWN, lot.lot().number(), lot.phase().word());
        }
        boolean mayOpen = terms.way() == SaleWay.SILENT || lot.lot().isKey(front);
        if (!mayOpen || lot.standing().bids() == 0) {
            return CommandResult.done(offerAfresh(lot, timeMs));
        }
        // A new list may have changed the reserve while the lot was withdrawn.
        Standing standing = PriceRules.of(lot.lot(), terms).liftedToReserve(lot.standing(), lot.maximumCents());
        if (rules.includes(RuleSet.FORMAT_19)) {
            recorder.onTerms(lot.lot(), List.of(), Uid.NOBODY);
        }
        recorder.onLifted(lot, standing);
        LotState reopened = lot.withPhase(LotPhase.OPEN).withStanding(standing.withEnd(clock.endOfSingleLot(timeMs)));
        return CommandResult.done(lots.put(totals.countBids(lot, reopened)));
    }

    /** Discards a lot's bids, but no purchase. */
    private LotState offerAfresh(LotState lot, long timeMs) {
        recorder.onNewOffer(lot);
        return lots.put(
                opensLotsAtOnce()
                        ? lot.opened(clock.endOfSingleLot(timeMs))
                        : LotState.waiting(lot.lot()).withPurchases(lot.purchases()));
    }

    // ---------------------------------------------------------------- Ending lots

    CommandResult call() {
        LotState lot = lots.openLot(front);
        if (lot == null) {
            return CommandResult.rejected(ReasonCode.NO_CURRENT_LOT);
        }
        int calls = Math.min(lot.calls() + 1, LotState.CALLS_MAX);
        return CommandResult.done(lots.put(lot.withCalls(calls)))
                .withRemark((calls == 1 ? ReasonCode.GOING_ONCE : ReasonCode.GOING_TWICE).with());
    }

    CommandResult hammer(String number, boolean sold, long timeMs, RuleSet rules) {
        if (terms.way() != SaleWay.LIVE) {
            return CommandResult.rejected(ReasonCode.ENDS_BY_CLOCK, terms.way().word());
        }
        LotState lot = lots.openLot(number.isEmpty() ? front : number);
        if (lot == null) {
            return notOpen(number, ReasonCode.NO_CURRENT_LOT);
        }
        if (!sold && !lot.purchases().isEmpty()) {
            return CommandResult.rejected(
                    ReasonCode.LOT_HAS_PURCHASES,
                    lot.lot().number(),
                    lot.purchases().sold());
        }
        if (sold && !lot.canBeSold()) {
            return CommandResult.rejected(
                    lot.standing().bids() == 0 ? ReasonCode.LOT_HAS_NO_BIDS : ReasonCode.LOT_BELOW_RESERVE,
                    lot.lot().number());
        }
        return end(lot.withEnd(timeMs), sold, true, rules);
    }

    /** Sells a lot to its high bidder, whatever its reserve. An expected price of 0 allows any price. */
    CommandResult accept(String number, long expectedCents, long timeMs, RuleSet rules) {
        LotState lot = lotOrCurrent(number);
        if (lot == null) {
            return number.isEmpty() ? CommandResult.rejected(ReasonCode.NO_CURRENT_LOT) : unknown(number);
        }
        if (lot.phase() == LotPhase.SOLD || lot.phase() == LotPhase.WITHDRAWN) {
            return alreadyOver(lot);
        }
        if (lot.standing().bids() == 0) {
            return CommandResult.rejected(ReasonCode.NO_BID_TO_ACCEPT, lot.lot().number());
        }
        if (!rules.includes(RuleSet.FORMAT_8)) {
            return end(lot.withEnd(timeMs), true, true, rules);
        }
        long priceCents = lot.acceptCents(terms);
        if (expectedCents != 0 && expectedCents != priceCents) {
            return CommandResult.rejected(
                    ReasonCode.ACCEPT_PRICE_CHANGED, lot.lot().number());
        }
        Standing lifted = PriceRules.of(lot.lot(), terms).liftedTo(lot.standing(), priceCents);
        recorder.onLifted(lot, lifted);
        return end(totals.countBids(lot, lot.withStanding(lifted.withEnd(timeMs))), true, true, rules);
    }

    /** Sells a lot whose buy-now price a bidder has just accepted. */
    LotState sellAtOnce(LotState lot, long timeMs, RuleSet rules) {
        LotState sold = end(lot.withEnd(timeMs), true, false, rules).lot();
        claims.replace(lot.lot().key(), new WinnersClaim(0, true));
        return sold;
    }

    /** Takes a lot out of the sale. Its purchases stay on the bills. */
    CommandResult withdraw(String number) {
        LotState lot = lotOrCurrent(number);
        if (lot == null) {
            return unknown(number);
        }
        if (isSoldOrAboutToBe(lot)) {
            return alreadyOver(lot.withPhase(LotPhase.SOLD));
        }
        clock.onEnded(lot);
        LotState kept = lot.phase() == LotPhase.PASSED ? lot.withoutMaximums() : lot;
        return CommandResult.done(lots.put(kept.withPhase(LotPhase.WITHDRAWN).settled()));
    }

    /** A clerk's close is final, so a lot that it will sell counts as sold. */
    boolean isSoldOrAboutToBe(LotState lot) {
        return lot.phase() == LotPhase.SOLD || clock.isClosing(lot) && lot.canBeSold();
    }

    /** Ends one lot whose time is up, or else opens the next lot. Returns null if neither is due. */
    CommandResult tick(long timeMs, RuleSet rules) {
        if (clock.dueAtMs() > timeMs) {
            return null;
        }
        LotState ended = lots.in(LotPhase.OPEN)
                .filter(one -> one.standing().endsAtMs() <= timeMs)
                .findFirst()
                .orElse(null);
        if (ended != null) {
            return end(ended, ended.canBeSold(), false, rules);
        }
        LotState next = lots.first(LotPhase.WAITING);
        return next == null ? null : CommandResult.announce(SaleAction.NEXT, open(next, timeMs));
    }

    /** Ends one open lot at its current price. Returns null if no lot is open. */
    CommandResult closeOne(long timeMs, RuleSet rules) {
        LotState open = lots.first(LotPhase.OPEN);
        return open == null ? null : end(open.withEnd(timeMs), open.canBeSold(), false, rules);
    }

    private CommandResult end(LotState lot, boolean sold, boolean byClerk, RuleSet rules) {
        recorder.onHammer(lot.lot().number(), sold, lot.standing().leader(), lot.hammerCents(), byClerk);
        clock.onEnded(lot);
        LotState ended = lot.withPhase(sold ? LotPhase.SOLD : LotPhase.PASSED).withoutMaximums();
        totals.addHammerPrice(ended);
        if (sold
                && rules.includes(RuleSet.FORMAT_21)
                && terms.way() != SaleWay.LIVE
                && !lot.lot().hasFixedPrice()) {
            claims.put(lot.lot().key(), new WinnersClaim(lot.maximumCents(), false));
        }
        if (!sold && rules.includes(RuleSet.FORMAT_8)) {
            ended = ended.withMaximum(lot.maximumCents()); // A clerk may still accept it.
        }
        return CommandResult.announce(
                sold ? SaleAction.SOLD : SaleAction.PASSED,
                lots.put(terms.way() == SaleWay.SILENT ? ended.settled() : ended));
    }

    // ---------------------------------------------------------------- Ending the sale

    CommandResult endSale() {
        LotState open = lots.first(LotPhase.OPEN);
        return open == null ? CommandResult.announce(SaleAction.END, null) : stillOpen(open);
    }

    /** Returns true if a timed or silent sale has no open or waiting lots left. */
    boolean isDone() {
        return clock.hasBegun()
                && terms.way() != SaleWay.LIVE
                && lots.first(LotPhase.WAITING) == null
                && lots.first(LotPhase.OPEN) == null;
    }

    /** Rejects a command that needs this lot to have ended, and names the command that ends it in this kind of sale. */
    private CommandResult stillOpen(LotState lot) {
        ReasonCode code = terms.way() == SaleWay.LIVE ? ReasonCode.LOT_STILL_OPEN : ReasonCode.LOT_STILL_RUNNING;
        return CommandResult.rejected(code, lot.lot().number());
    }
}
