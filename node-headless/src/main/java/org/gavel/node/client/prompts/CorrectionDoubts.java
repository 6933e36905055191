package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.notation.Sellers;

/**
 * Finds the reasons to ask before a correction is recorded. Each is a full sentence, and an empty list means that no
 * question is needed.
 */
public final class CorrectionDoubts {
    /** The question that follows the doubts. */
    public static final String QUESTION = "Correct the lot anyway?";

    /** An extra zero multiplies a price by exactly this much. */
    static final int EXTRA_ZERO = 10;

    private CorrectionDoubts() {}

    /** Returns the doubts about a correction or a void of this row. */
    public static List<String> before(Ledger ledger, ResultRow row, Change change, AmountNotation notation) {
        if (!(change instanceof Change.Correction correction)) {
            return change instanceof Change.Voiding ? aboutTakingAway(ledger, row) : List.of();
        }
        List<String> doubts = new ArrayList<>();
        Bidder buyer = correction.buyer();
        if (buyer != null && !hasBought(ledger, buyer, row)) {
            doubts.addAll(aboutBuyer(ledger, row, buyer));
            doubts.addAll(aboutTakingAway(ledger, row));
            ledger.overselling(row).ifPresent(doubts::add);
        }
        Long priceCents = correction.priceCents();
        long hammerCents = row.hammer() == null ? 0 : row.hammer().priceCents();
        long presentCents = row.isSold() ? row.priceCents() : hammerCents;
        if (priceCents != null && presentCents > 0 && priceCents >= EXTRA_ZERO * presentCents) {
            doubts.add(notation.billed(priceCents, row.currency()) + " is at least ten times the "
                    + (row.isSold() ? "present" : "hammer") + " price of "
                    + notation.billed(presentCents, row.currency()) + ".");
        }
        return List.copyOf(doubts);
    }

    private static boolean hasBought(Ledger ledger, Bidder bidder, ResultRow row) {
        return row.isSold() && ledger.guest(bidder).filter(row.buyer()::equals).isPresent();
    }

    private static List<String> aboutBuyer(Ledger ledger, ResultRow row, Bidder buyer) {
        // The ledger does not know the bidders of a sale that is left out of the bills.
        if (buyer.paddle() != 0 && ledger.guests(buyer.paddle()).isEmpty() && !ledger.isExcluded(row.saleId())) {
            return List.of("Paddle " + buyer.paddle() + " has neither a name nor a bid so far.");
        }
        return ledger.unmerged().guest(buyer).stream()
                .filter(guest -> guest.bidders().stream()
                        .anyMatch(one -> Sellers.isGuest(row.seller(), guest.name(), one.paddle())))
                .map(guest -> guest.label() + " is the seller of lot " + row.lot() + ".")
                .toList();
    }

    /** Returns the doubts about taking a lot off its buyer's bill. */
    public static List<String> aboutTakingAway(Ledger ledger, ResultRow row) {
        return row.collected()
                ? List.of("Lot " + row.lot() + " was already collected by "
                        + row.buyer().label() + ".")
                : List.of();
    }

    /**
     * Returns the doubts about selling to the runner-up. The amount of a reserve is secret, so a client only knows
     * whether the winning bid reached it.
     *
     * @param lot the lot as its sale shows it, or null if that is not available
     */
    public static List<String> beforeRunnerUp(
            Ledger ledger, ResultRow row, Change change, LotInfo lot, AmountNotation notation) {
        List<String> doubts = new ArrayList<>(before(ledger, row, change, notation));
        if (!(change instanceof Change.Correction sale)) {
            return doubts;
        }
        String amount = notation.billed(sale.priceCents(), row.currency());
        if (isPaperBid(ledger, sale) && (lot == null || sale.priceCents() < lowestKnownBid(lot))) {
            doubts.add("The paper bid of " + amount
                    + " may be below this lot's start price, which is in your list of lots.");
        }
        if (lot != null && lot.reserveMet() != null) {
            doubts.add("The runner-up's bid of " + amount
                    + (lot.reserveMet() || sale.priceCents() > lot.priceCents()
                            ? " may be below this lot's reserve, which is in your list of lots."
                            : " is below this lot's reserve."));
        }
        return doubts;
    }

    private static boolean isPaperBid(Ledger ledger, Change.Correction sale) {
        return ledger.entries().stream()
                .anyMatch(entry -> entry.change() instanceof Change.PaperBid bid
                        && bid.hammer().equals(sale.hammer())
                        && bid.cents() == sale.priceCents());
    }

    /** A lot with bids no longer shows its start price, but each of those bids has reached it. */
    private static long lowestKnownBid(LotInfo lot) {
        return lot.runnerUp() == null ? lot.priceCents() : lot.runnerUp().amountCents();
    }
}
