package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.text.Names;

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

    /**
     * Returns the doubts about a new buyer or price.
     *
     * @param paddle the new paddle, or null
     * @param priceCents the new price, or null
     */
    public static List<String> before(Ledger ledger, ResultRow row, Integer paddle, Long priceCents) {
        List<String> doubts = new ArrayList<>();
        if (paddle != null && ledger.guests(paddle).isEmpty()) {
            doubts.add("Paddle " + paddle + " has neither a name nor a bid so far.");
        }
        if (paddle != null) {
            doubts.addAll(beforeVoid(ledger, row));
            doubts.addAll(aboutBuyer(ledger, row, paddle));
        }
        long hammerCents = row.hammer() == null ? 0 : row.hammer().priceCents();
        long presentCents = row.isSold() ? row.priceCents() : hammerCents;
        if (priceCents != null && presentCents > 0 && priceCents >= EXTRA_ZERO * presentCents) {
            doubts.add(Amount.format(priceCents, row.currency()) + " is at least ten times the "
                    + (row.isSold() ? "present" : "hammer") + " price of "
                    + Amount.format(presentCents, row.currency()) + ".");
        }
        return List.copyOf(doubts);
    }

    private static List<String> aboutBuyer(Ledger ledger, ResultRow row, int paddle) {
        List<String> doubts = new ArrayList<>();
        if (row.isSold() && ledger.guests(paddle).contains(row.buyer())) {
            return doubts;
        }
        ledger.unmerged().guests(paddle).stream()
                .filter(guest -> !row.seller().isEmpty() && Names.isSame(row.seller(), guest.name()))
                .forEach(guest -> doubts.add(guest.label() + " is the seller of lot " + row.lot() + "."));
        doubts.addAll(aboutCollection(row));
        return doubts;
    }

    private static List<String> aboutCollection(ResultRow row) {
        return row.collected()
                ? List.of("Lot " + row.lot() + " was already collected by "
                        + row.buyer().label() + ".")
                : List.of();
    }

    /** Returns the doubt about taking a purchase from its buyer while its sale still counts it as theirs. */
    public static List<String> beforeVoid(Ledger ledger, ResultRow row) {
        if (!ledger.hasFixedPrice(row)
                || row.hammer() == null
                || ledger.sale(row.saleId()).finished()) {
            return List.of();
        }
        return List.of("The running sale would still count this purchase for "
                + row.hammerBuyer().label() + ", and not offer it again. The clerk's undo takes it back there too.");
    }

    /**
     * Returns the doubts about selling to the runner-up. The amount of a reserve is secret, so a client only knows
     * whether the winning bid reached it.
     *
     * @param lot the lot as its sale shows it, or null if that is not available
     */
    public static List<String> beforeRunnerUp(ResultRow row, LotInfo lot) {
        List<String> doubts = new ArrayList<>(aboutCollection(row));
        if (row.runnerUp() == null || lot == null || lot.reserveMet() == null) {
            return doubts;
        }
        doubts.add("The runner-up's bid of " + Amount.format(row.runnerUpCents(), row.currency())
                + (lot.reserveMet()
                        ? " may be below this lot's reserve, which is in your list of lots."
                        : " is below this lot's reserve."));
        return doubts;
    }
}
