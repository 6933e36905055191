package org.gavel.desktop.testing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.HouseCall;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.EntryRules;
import org.gavel.protocol.ledger.Gap;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.money.TypedAmount;

/** A ledger in memory that applies the ring's rules, and answers requests only when a test tells it to. */
public final class FakeLedger {
    private final List<SaleResult> sales;
    private final List<LedgerEntry> entries = new ArrayList<>();
    private final Queue<Runnable> requests = new ArrayDeque<>();
    private Ledger ledger = Ledger.EMPTY;
    private String failure;

    public FakeLedger(SaleResult... sales) {
        this.sales = List.of(sales);
    }

    /** Returns a finished sale with a premium of 10 %. */
    public static SaleResult sale(String id, String currency, SaleResult.Lot... lots) {
        return new SaleResult(id, id, currency, 100, false, true, List.of(), List.of(lots), false);
    }

    public static SaleResult.Lot sold(String saleId, String lot, int paddle, String name, long cents) {
        SaleResult.Bid winner = new SaleResult.Bid(Bidder.inTheRoom(saleId, paddle, name), cents);
        return SaleResult.Lot.sold(lot, "Thing " + lot, "", winner, null, 1);
    }

    public Ledger ledger() {
        ledger = ledger.updated(sales, entries, List.of());
        return ledger;
    }

    /** Appends an entry at once, as another desk would. */
    public Ledger append(Change sent, String reason) {
        Change change = sent instanceof Change.Charge charge && !charge.isAsked() ? withCurrency(charge) : sent;
        Optional<String> complaint = EntryRules.complaint(entries, change, reason);
        if (complaint.isPresent()) {
            throw new RefusedException(complaint.get());
        }
        entries.add(new LedgerEntry(entries.size() + 1, new Uid(7), "mika", 0, reason, change));
        return ledger();
    }

    /** Makes every ledger from now on one that a node without a quorum has sent. */
    public void loseQuorum() {
        ledger = ledger.withGaps(List.of(Gap.ofAll("The event is paused, so what was entered last may be missing.")));
    }

    /** Makes all requests fail with this message, or succeed again if it is null. */
    public void failWith(String message) {
        failure = message;
    }

    /** Answers all requests in order, including those that the answers cause. */
    public void answer() {
        while (!requests.isEmpty()) {
            requests.remove().run();
        }
    }

    public AuctionHouse house() {
        return FakeCalls.house()
                .on(HouseCall.ReadLedger.class, call -> later(this::ledger))
                .on(HouseCall.RecordChanges.class, call -> later(() -> append(call)));
    }

    /** Appends a call's entries at once. */
    public Ledger append(HouseCall.RecordChanges call) {
        call.changes().forEach(change -> append(change, call.reason()));
        return ledger();
    }

    private CompletableFuture<Ledger> later(Supplier<Ledger> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    if (failure != null) {
                        throw new RefusedException(failure);
                    }
                    return work.get();
                },
                requests::add);
    }

    private Change withCurrency(Change.Charge charge) {
        TypedAmount typed =
                new TypedAmount(charge.amount().cents(), charge.amount().currency());
        String currency = ledger().changes().currencyOf(charge.guest(), typed);
        return new Change.Charge(charge.guest(), charge.title(), new Amount(typed.cents(), currency), true);
    }
}
