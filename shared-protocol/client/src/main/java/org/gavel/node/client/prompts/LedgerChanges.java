package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gavel.node.client.BiddingApi;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Hammer;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.text.Plurals;

/**
 * Changes of the ledger that one command or dialog records together.
 *
 * @param ledger the ledger from which they were prepared
 * @param sale the sale of a corrected lot, or null if no lot is corrected or the sale cannot be read
 */
public record LedgerChanges(Ledger ledger, List<Change> changes, SaleInfo sale) implements Entry {
    /** Returns the entry for changes that correct no price. */
    public static LedgerChanges of(Ledger ledger, List<Change> changes) {
        return new LedgerChanges(ledger, changes, null);
    }

    /** Returns the entry for any change, with the sale whose terms a new price is compared with. */
    public static CompletableFuture<LedgerChanges> read(BiddingApi house, Ledger ledger, Change change) {
        CompletableFuture<SaleInfo> sale = change instanceof Change.Correction it && it.priceCents() != null
                ? house.sale(it.hammer().saleId()).exceptionally(failure -> null)
                : CompletableFuture.completedFuture(null);
        return sale.thenApply(info -> new LedgerChanges(ledger, List.of(change), info));
    }

    @Override
    public Assessment assess(AmountNotation notation) {
        List<Change.NewName> names = changes.stream()
                .flatMap(change -> change instanceof Change.Naming it ? it.names().stream() : Stream.empty())
                .toList();
        List<Doubt> doubts = new ArrayList<>(NamingDoubts.about(ledger, names, notation));
        Ledger before = ledger;
        for (Change change : changes) {
            Ledger after = before.after(change);
            doubts.addAll(doubts(before, change, after, notation));
            before = after;
        }
        return doubts.isEmpty() ? Assessment.CLEAR : asking(doubts);
    }

    private List<Doubt> doubts(Ledger before, Change change, Ledger after, AmountNotation notation) {
        if (change instanceof Change.Correction it) {
            return CorrectionDoubts.about(before, row(before, it.hammer()), it, sale, notation);
        }
        if (change instanceof Change.Voiding it) {
            return CorrectionDoubts.aboutTakingAway(before, row(before, it.hammer()));
        }
        if (change instanceof Change.Payment it) {
            return PaymentDoubts.about(before, it, notation);
        }
        if (change instanceof Change.Collection it) {
            return PaymentDoubts.about(before, it, notation);
        }
        if (change instanceof Change.Charge it && !it.isAsked()) {
            return List.of(); // The manager gives it the cluster's currency, so it opens no separate bill.
        }
        List<Doubt> doubts = new ArrayList<>();
        if (change instanceof Change.Reversal it) {
            before.reversalAdvice(it.number()).ifPresent(advice -> doubts.add(new Doubt(DoubtKind.RELIED_ON, advice)));
            new StandingPaperBids(before).aboutReversing(it.number()).ifPresent(doubts::add);
        } else if (change instanceof Change.Cancellation it) {
            doubts.add(aboutCancelling(before, it.saleId()));
        }
        doubts.addAll(aboutRefunds(before, after, notation));
        doubts.addAll(aboutWarnings(before, after, notation));
        return doubts;
    }

    private static ResultRow row(Ledger ledger, Hammer hammer) {
        return ledger.row(hammer.saleId(), hammer.lot());
    }

    private static Doubt aboutCancelling(Ledger ledger, String saleId) {
        long sold = ledger.rows(saleId).stream().filter(ResultRow::isSold).count();
        return new Doubt(
                DoubtKind.IRREVERSIBLE,
                "'" + ledger.sale(saleId).title() + "' cannot be continued afterwards, and its bids and "
                        + Plurals.count(sold, "sold lot") + " stop counting.");
    }

    /** A merge or a new name may only move a refund that was due already, so the guests' refunds are added up. */
    private static List<Doubt> aboutRefunds(Ledger before, Ledger after, AmountNotation notation) {
        List<Bill> grown = after.refundsDue().stream()
                .filter(bill -> bill.balanceCents()
                        < before.refundsDue().stream()
                                .filter(old -> old.currency().equals(bill.currency())
                                        && after.guest(old.guest().reference())
                                                .filter(bill.guest()::equals)
                                                .isPresent())
                                .mapToLong(Bill::balanceCents)
                                .sum())
                .toList();
        if (grown.isEmpty()) {
            return List.of();
        }
        Bill first = grown.get(0);
        return List.of(new Doubt(
                DoubtKind.ALREADY_PAID,
                first.guest().label() + " would have paid " + notation.billed(-first.balanceCents(), first.currency())
                        + " too much"
                        + (grown.size() == 1 ? "." : ", and in all " + grown.size() + " refunds would be due.")));
    }

    /** A warning that only changes its words, as after a guest is renamed, is not a new one. */
    private static List<Doubt> aboutWarnings(Ledger before, Ledger after, AmountNotation notation) {
        List<String> old = before.irregularities(notation);
        List<String> now = after.irregularities(notation);
        return now.size() <= old.size()
                ? List.of()
                : now.stream()
                        .filter(sentence -> !old.contains(sentence))
                        .limit(1)
                        .map(sentence ->
                                new Doubt(DoubtKind.IRREGULAR_BILLS, "The checkout would then warn: " + sentence))
                        .toList();
    }

    private Assessment asking(List<Doubt> doubts) {
        Change first = changes.get(0);
        DoubtKind kind = doubts.get(0).kind();
        if (kind == DoubtKind.UNPAID_COLLECTION) {
            return new Assessment(doubts, "Hand over the lots before they are paid?", "Hand them over");
        }
        if (kind == DoubtKind.REFUND) {
            return new Assessment(doubts, "Record the refund?", "Record the refund");
        }
        if (first instanceof Change.Correction || first instanceof Change.Voiding) {
            return new Assessment(doubts, "Correct the lot anyway?", "Correct it");
        }
        if (first instanceof Change.Payment) {
            return new Assessment(doubts, "Record the payment anyway?", "Record it");
        }
        if (first instanceof Change.Naming) {
            return new Assessment(doubts, "Change the names anyway?", "Change them");
        }
        if (first instanceof Change.Reversal it) {
            return new Assessment(doubts, "Reverse entry " + it.number() + "?", "Reverse it");
        }
        return first instanceof Change.Cancellation
                ? new Assessment(doubts, "Cancel the sale?", "Cancel the sale")
                : new Assessment(doubts, "Record it anyway?", "Record it");
    }
}
