package org.gavel.node.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.gavel.protocol.client.Erasure;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.ledger.PaymentMethod;

/** Reads and changes the ledger, which says who owes what. */
public interface LedgerApi extends Caller {
    /** Returns the ledger's title, or an empty string. Unlike {@link #ledger}, it need not follow the sales. */
    default CompletableFuture<String> title() {
        return call(new HouseCall.ReadTitle());
    }

    /** Returns the ledger's title, or an empty string. Unlike {@link #ledger}, it need not follow the sales. */
    default CompletableFuture<Ledger> ledger() {
        return call(new HouseCall.ReadLedger());
    }

    /**
     * Appends an entry to the ledger, exactly once, and returns the ledger that contains it.
     *
     * @param change a change from {@link Ledger#changes}
     * @param reason why the entry is made; may be null or empty
     */
    default CompletableFuture<Ledger> record(Change change, String reason) {
        return recordAll(List.of(change), reason);
    }

    /** Appends several entries in order. If one fails, those before it stay and the rest are not sent. */
    default CompletableFuture<Ledger> recordAll(List<Change> changes, String reason) {
        return call(new HouseCall.RecordChanges(changes, reason));
    }

    /** Corrects who bought a lot or for how much, also after the sale. A null paddle or price is kept as it is. */
    default CompletableFuture<Ledger> correct(
            String saleId, String lot, Integer paddle, Long priceCents, String reason) {
        return recordPrepared(ledger -> ledger.changes().correct(saleId, lot, paddle, null, priceCents), reason);
    }

    /** Takes a sold lot off its buyer's bill. */
    default CompletableFuture<Ledger> voidSale(String saleId, String lot, String reason) {
        return recordPrepared(ledger -> ledger.changes().voidSale(saleId, lot), reason);
    }

    /**
     * Records that a guest has paid whatever is due.
     *
     * @param guest a paddle, a name or both, as for {@link Ledger#find}
     */
    default CompletableFuture<Ledger> checkout(String guest, PaymentMethod method) {
        return recordPrepared(ledger -> ledger.changes().pay(ledger.guest(guest), method), "");
    }

    /**
     * Puts one guest's purchases and payments on another's bill. Both paddles keep working, and reversing the entry
     * separates them again. Each guest is given as for {@link Ledger#find}.
     */
    default CompletableFuture<Ledger> mergeBills(String from, String into) {
        return recordPrepared(ledger -> ledger.changes().merge(ledger.guest(from), ledger.guest(into)), "");
    }

    /**
     * Replaces the names of all guests and bidders with pseudonyms on every node, which cannot be undone. It is refused
     * while an auction runs, and needs an operator if the cluster has any.
     */
    default CompletableFuture<Erasure> eraseNames() {
        return call(new HouseCall.EraseNames());
    }

    private CompletableFuture<Ledger> recordPrepared(Function<Ledger, Change> prepare, String reason) {
        return ledger().thenCompose(ledger -> {
            try {
                return record(prepare.apply(ledger), reason);
            } catch (LedgerException e) {
                return CompletableFuture.failedFuture(new RefusedException(e.getMessage()));
            }
        });
    }
}
