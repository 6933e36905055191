package org.gavel.node.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.Undone;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.money.AmountNotation;

/** Tells a clerk of the refund that is due after a purchase was taken back, in the terminal and the app. */
public final class ClerkRefund {
    /** Tells the clerk what to do if the ledger did not answer. */
    public static final String UNCHECKED = "The bill could not be read; if the guest has paid, a refund may be due";

    private ClerkRefund() {}

    /** Returns a sentence for each refund that is due to the guest whose purchase was undone. */
    public static CompletableFuture<List<String>> after(LedgerApi house, Undone undone, AmountNotation notation) {
        return undone == null || undone.kind() != Undone.Kind.PURCHASE
                ? CompletableFuture.completedFuture(List.of())
                : house.ledger().thenApply(ledger -> refunds(ledger, undone.paddle(), notation));
    }

    private static List<String> refunds(Ledger ledger, int paddle, AmountNotation notation) {
        return ledger.refundsDue().stream()
                .filter(bill -> bill.guest().paddles().contains(paddle))
                .map(bill -> bill.refundSentence(notation))
                .toList();
    }
}
