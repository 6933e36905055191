package org.gavel.node.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.ledger.PaddleNaming;

/** Carries a name that a clerk gave in a sale over to the ledger, for the terminal and the app. */
public final class ClerkNaming {
    /** Tells the clerk what to do if the ledger did not answer. */
    public static final String UNCHECKED = "The name was not compared with the guest list; check the guests later";

    private ClerkNaming() {}

    /** Records what follows from a name that the sale has accepted, and returns the sentences for the clerk. */
    public static CompletableFuture<List<String>> settle(LedgerApi house, String saleId, SaleWord naming) {
        return house.ledger()
                .thenApply(ledger -> PaddleNaming.of(ledger, saleId, naming.paddle(), naming.text()))
                .thenCompose(it -> it.changes().isEmpty()
                        ? CompletableFuture.completedFuture(it.notes())
                        : house.recordAll(it.changes(), "").thenApply(ledger -> it.notes()));
    }
}
