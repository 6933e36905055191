package org.gavel.protocol.auction;

import java.util.Optional;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.notation.Sellers;

/**
 * The bidding rules, as pure functions of an auction's state. Each check returns the reason for a rejection, or an
 * empty result if the command is allowed. A check that passes creates no reason, because accepted bids are the hot
 * path.
 */
public final class AuctionRules {
    private AuctionRules() {}

    /** Checks that a client may act as the seller. Anybody may act for the house. */
    public static Optional<Reason> checkSeller(AuctionTerms terms, Uid client) {
        boolean may = terms.seller().isNobody() || terms.seller().equals(client);
        return may ? Optional.empty() : reject(ReasonCode.SELLER_ONLY);
    }

    /** Checks that an amount is valid and reaches the minimum bid. */
    static Optional<Reason> checkAmount(Standing standing, long incrementCents, long amountCents) {
        long minimumCents = standing.minimumCents();
        if (amountCents < 1) {
            return reject(ReasonCode.AMOUNT_NOT_POSITIVE, minimumCents);
        }
        if (amountCents > Money.AMOUNT_CENTS_MAX) {
            return reject(ReasonCode.AMOUNT_TOO_LARGE, Money.AMOUNT_CENTS_MAX, minimumCents);
        }
        if (amountCents >= minimumCents) {
            return Optional.empty();
        }
        if (minimumCents > Money.AMOUNT_CENTS_MAX) {
            return reject(ReasonCode.NO_HIGHER_BID, amountCents, standing.priceCents(), Money.AMOUNT_CENTS_MAX);
        }
        if (standing.bids() == 0) {
            return reject(ReasonCode.BELOW_START_PRICE, amountCents, minimumCents);
        }
        return reject(ReasonCode.BID_TOO_LOW, amountCents, standing.priceCents(), incrementCents, minimumCents);
    }

    /** Checks that the end has not come. */
    public static Optional<Reason> checkTime(long endsAtMs, long timeMs) {
        return timeMs < endsAtMs ? Optional.empty() : reject(ReasonCode.TIME_OVER, endsAtMs, timeMs);
    }

    /** Checks that a lot accepts bids at the given auction time, and that this bidder may bid on it. */
    public static Optional<Reason> checkLot(
            LotState lot, Participant bidder, boolean paused, long timeMs, RuleSet rules) {
        String number = lot.lot().number();
        return switch (lot.phase()) {
            case WAITING -> reject(ReasonCode.LOT_NOT_OPEN_YET, number);
            case OPEN -> checkOpenLot(lot, bidder, paused, timeMs, rules);
            case SOLD, PASSED, WITHDRAWN ->
                reject(ReasonCode.LOT_OVER, number, lot.phase().word());
        };
    }

    private static Optional<Reason> checkOpenLot(
            LotState lot, Participant bidder, boolean paused, long timeMs, RuleSet rules) {
        String number = lot.lot().number();
        if (paused) {
            return reject(ReasonCode.SALE_PAUSED);
        }
        if (timeMs >= lot.standing().endsAtMs()) {
            return reject(ReasonCode.LOT_TIME_OVER, number);
        }
        return isSeller(bidder, lot.lot(), rules) ? reject(ReasonCode.OWN_LOT, number) : Optional.empty();
    }

    /** Returns the end time after a bid that was accepted at {@code timeMs}, which the soft close may extend. */
    public static long endAfterBid(AuctionTerms terms, long endsAtMs, long timeMs) {
        return endsAtMs - timeMs < terms.extendWindowMs() ? timeMs + terms.extendWindowMs() : endsAtMs;
    }

    /** Returns true if the item has a bid that reaches its reserve. */
    public static boolean isSold(AuctionTerms terms, Standing standing) {
        Long reserveCents = terms.item().reserveCents();
        return standing.bids() > 0 && (reserveCents == null || standing.priceCents() >= reserveCents);
    }

    /** Returns true if the list of lots names this bidder as the seller, by name or by paddle number. */
    private static boolean isSeller(Participant bidder, SaleLot lot, RuleSet rules) {
        String seller = lot.seller();
        if (rules.includes(RuleSet.FORMAT_18)) {
            return Sellers.isGuest(seller, bidder.name(), bidder.paddle());
        }
        return !seller.isEmpty()
                && (seller.equalsIgnoreCase(bidder.name()) || seller.equals(Integer.toString(bidder.paddle())));
    }

    private static Optional<Reason> reject(ReasonCode code, Object... arguments) {
        return Optional.of(code.with(arguments));
    }
}
