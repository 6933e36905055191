package org.gavel.node.cli.sale;

import static org.gavel.node.cli.command.ClientCommand.await;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkNaming;
import org.gavel.node.client.ClerkRefund;
import org.gavel.node.client.prompts.ClerkEntry;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Undone;
import org.gavel.protocol.client.PresentResults;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.requests.RoomPaddles;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.money.AmountNotation;

/** Connects a clerk to the event's ledger, which knows the guests of other sales and takes late corrections. */
final class ClerkLedger {
    /** A sale runs without the ring, so a clerk waits no longer than this for a guest's name. */
    private static final long LOOKUP_MS_MAX = 1_500;
    /** A ledger that is older than this is read again when the next bid is entered. */
    private static final long REFRESH_MS = 5_000;

    /** A change that is in the ledger, and the sentence that describes it. */
    record Recorded(Change change, String description) {}

    private final AuctionHouse house;
    private final Set<Integer> lookedUp = new HashSet<>();
    private volatile Map<Integer, String> names = Map.of();
    private volatile Ledger last = Ledger.EMPTY;
    private boolean hasAsked;
    /** True while the last read that was waited for is unanswered, so that further maxima do not wait in vain. */
    private volatile boolean isSilent;

    private long askedNs;

    ClerkLedger(AuctionHouse house) {
        this.house = house;
    }

    /** Returns the guests' names by paddle, as of the last look-up. Any thread may call it. */
    Map<Integer, String> names() {
        return names;
    }

    /** Returns the ledger as of the last look-up. */
    Ledger last() {
        return last;
    }

    /** Reads what the doubts about this command or its refusal depend on, unless that is known well enough. */
    void lookUp(SaleWord command, SaleInfo sale) {
        if (ClerkEntry.mayChangeBill(command, sale)
                || command.bidKind() == BidKind.MAXIMUM && !isSilent
                || command.paddle() != 0 && !hasAsked) {
            readInPassing();
            lookedUp.add(command.paddle());
        } else if (command.paddle() != 0) {
            lookUp(command.paddle(), sale);
            refreshInBackground();
        }
    }

    /** Reads the guests again the first time that a paddle without a name turns up. */
    void lookUp(int paddle, SaleInfo sale) {
        boolean named = names.containsKey(paddle)
                || sale.bidders().stream()
                        .anyMatch(one -> one.paddle() == paddle && !one.name().isEmpty());
        if (paddle != 0 && !named && lookedUp.add(paddle)) {
            readInPassing();
        }
    }

    /** Another desk may block a guest during the sale, but no bid should wait for that news. */
    private void refreshInBackground() {
        if (System.nanoTime() - askedNs > TimeUnit.MILLISECONDS.toNanos(REFRESH_MS)) {
            askedNs = System.nanoTime();
            house.ledger().thenAccept(this::remember);
        }
    }

    /** Returns the sale with the names that the desk has given to its high bidders. */
    SaleInfo withLeadersNamed(SaleInfo sale) {
        if (sale.lots().stream().anyMatch(lot -> lot.isOpen() && lot.bids() > 0)) {
            readInPassing();
        }
        return sale.withGuestNames(names);
    }

    /** Returns the sale with the names and the corrections of the last look-up. Any thread may call it. */
    SaleInfo shown(SaleInfo sale) {
        return sale.withGuestNames(names).withResults(PresentResults.of(last, sale.saleId()));
    }

    /** Returns the same, after a look-up if a correction may have changed the sale's totals. */
    SaleInfo current(SaleInfo sale) {
        if (sale.mayBeCorrected()) {
            readInPassing();
        }
        return shown(sale);
    }

    /** Makes the next {@link #lookUp} of this paddle read the guests again, since it may be handed out meanwhile. */
    void forget(int paddle) {
        lookedUp.remove(paddle);
    }

    private void readInPassing() {
        hasAsked = true;
        isSilent = true;
        askedNs = System.nanoTime();
        await(house.ledger()
                .thenApply(this::remember)
                .exceptionally(failure -> null)
                .completeOnTimeout(null, LOOKUP_MS_MAX, TimeUnit.MILLISECONDS));
    }

    private Ledger remember(Ledger ledger) {
        isSilent = false;
        last = ledger;
        names = RoomPaddles.names(ledger);
        return ledger;
    }

    /** Returns the change that names a paddle of a sale that has finished. */
    static Change naming(Ledger ledger, SaleInfo sale, int paddle, String name) {
        return holder(ledger.unmerged(), sale, paddle)
                .map(guest -> ledger.changes().rename(guest, name))
                .orElseGet(() -> ledger.changes().name(paddle, name));
    }

    /** Carries a name that the sale has accepted over to the ledger, and returns the sentences for the clerk. */
    List<String> settleName(SaleInfo sale, SaleWord naming) {
        List<String> unchecked = List.of(ClerkNaming.UNCHECKED);
        return await(ClerkNaming.settle(house, sale.saleId(), naming)
                .thenCompose(notes -> house.ledger().thenApply(this::remember).thenApply(ledger -> notes))
                .exceptionally(failure -> unchecked)
                .completeOnTimeout(unchecked, 2 * LOOKUP_MS_MAX, TimeUnit.MILLISECONDS));
    }

    /** Returns the sentences about a refund that an undo has made due. */
    List<String> refundsAfter(Undone undone) {
        List<String> unchecked = List.of(ClerkRefund.UNCHECKED);
        return await(ClerkRefund.after(house, undone, AmountNotation.TERMINAL)
                .exceptionally(failure -> unchecked)
                .completeOnTimeout(unchecked, 2 * LOOKUP_MS_MAX, TimeUnit.MILLISECONDS));
    }

    private static Optional<Guest> holder(Ledger ledger, SaleInfo sale, int paddle) {
        return sale.bidders().stream()
                .filter(one -> one.paddle() == paddle)
                .findFirst()
                .flatMap(one -> ledger.guest(new Bidder(sale.saleId(), Uid.parseHex(one.uid()), paddle, one.name())));
    }

    /** Records a change, and returns it with its description. */
    Recorded record(Change change, String reason) {
        return new Recorded(
                change, remember(await(house.record(change, reason))).describe(change));
    }
}
