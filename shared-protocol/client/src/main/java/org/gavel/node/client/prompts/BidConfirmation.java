package org.gavel.node.client.prompts;

import java.util.Optional;
import java.util.function.LongFunction;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.money.Money;

/**
 * Holds the question that the terminal and the desktop app ask before a bid that is probably a mistake, because an
 * accepted bid is binding.
 *
 * @param risk a sentence that says what is unusual about the bid
 * @param question a question to answer with yes or no
 */
public record BidConfirmation(String risk, String question) {
    /** A bid above this multiple of the asking price probably has an extra digit or a misplaced decimal point. */
    static final long FACTOR_MAX = 10;
    /**
     * The asking price counts as at least this much, or every first bid on an item that starts at 0 would look like a
     * typo.
     */
    static final long ASKING_CENTS_MIN = 100;

    /** Returns the amount above which a bid or a maximum needs a confirmation, given the asking price. */
    public static long confirmAboveCents(long minimumCents) {
        // The product cannot overflow, because amounts are limited.
        return Math.min(FACTOR_MAX * Math.max(minimumCents, ASKING_CENTS_MIN), Money.AMOUNT_CENTS_MAX);
    }

    /**
     * Returns the question before a bid of any kind, or nothing if the bid is ordinary or will be rejected anyway. A
     * buy-now always has a question, because it cannot be undone.
     */
    public static Optional<BidConfirmation> before(
            BidKind kind, long amountCents, Quote quote, LongFunction<String> money) {
        String amount = money.apply(amountCents);
        if (kind == BidKind.BUY_NOW) {
            return Optional.of(new BidConfirmation(
                    "Buying now ends the bidding at once and is binding.", "Buy it now for " + amount + "?"));
        }
        if (quote.minimumCents() < 0 || amountCents < quote.minimumCents()) {
            return Optional.empty();
        }
        String risk =
                kind == BidKind.BID ? riskOfBid(amountCents, quote, money) : riskOfMaximum(amountCents, quote, money);
        String question = (kind == BidKind.BID ? "Bid " : "Bid up to ") + amount + " anyway?";
        return risk.isEmpty() ? Optional.empty() : Optional.of(new BidConfirmation(risk, question));
    }

    /** Returns the question before a bid of the last known high bidder, while the auction cannot say who leads now. */
    public static BidConfirmation beforeUnsureRaise(long amountCents, Quote quote, LongFunction<String> money) {
        String risk = "If your bid of " + money.apply(quote.priceCents())
                + " is still the highest, this raises your own bid. " + typo(amountCents, quote, money);
        return new BidConfirmation(risk.strip(), "Bid " + money.apply(amountCents) + " anyway?");
    }

    /** Adds what the bidder pays with the buyer's premium, unless that is 0. */
    public BidConfirmation withPremium(BidKind kind, long amountCents, long premiumCents, LongFunction<String> money) {
        return premiumCents == 0
                ? this
                : new BidConfirmation(risk + " " + cost(kind, amountCents + premiumCents, money), question);
    }

    /** Mentions the buyer's premium although the sale has not said whether it has one. */
    public BidConfirmation withUnknownPremium() {
        return new BidConfirmation(risk + " Any buyer's premium is added.", question);
    }

    /** Says what a winning bid costs, given its total with the buyer's premium. */
    public static String cost(BidKind kind, long totalCents, LongFunction<String> money) {
        return "With the premium, you pay " + (kind == BidKind.MAXIMUM ? "at most " : "") + money.apply(totalCents)
                + ".";
    }

    /** Returns the question before a purchase at a fixed price. */
    public static BidConfirmation beforePurchase(int count, long eachCents, LongFunction<String> money) {
        return new BidConfirmation(
                "A purchase is binding and is billed at once.",
                "Buy " + count + " for " + money.apply(count * eachCents) + "?");
    }

    private static String riskOfBid(long amountCents, Quote quote, LongFunction<String> money) {
        String own = quote.leads()
                ? "You are already the high bidder at " + money.apply(quote.priceCents())
                        + ". This raises your own bid."
                : "";
        return (own + " " + typo(amountCents, quote, money)).strip();
    }

    /** A high bidder's new maximum does not bid against its owner, and lowering one is never a risk. */
    private static String riskOfMaximum(long amountCents, Quote quote, LongFunction<String> money) {
        return quote.maximumCents() != null && amountCents <= quote.maximumCents()
                ? ""
                : typo(amountCents, quote, money);
    }

    private static String typo(long amountCents, Quote quote, LongFunction<String> money) {
        return amountCents > confirmAboveCents(quote.minimumCents())
                ? money.apply(amountCents) + " is more than ten times the asking price of "
                        + money.apply(quote.minimumCents()) + "."
                : "";
    }
}
