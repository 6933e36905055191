package org.gavel.protocol.client.requests;

import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiPredicate;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.sale.Amendments;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.EntryJson;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.ledger.SaleAmendments;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.wire.Json;

/** Sends the requests that change the ledger, or that change who may write to it. */
public final class LedgerWriter {
    /** The commands of a sale that apply to the checkout too. */
    private static final Set<SaleAction> DESK_COMMANDS =
            Set.of(SaleAction.ADMIT, SaleAction.CLOSE_DESK, SaleAction.OPEN_DESK);

    private static final long AMENDMENT_POLL_MS = 10;
    /** A sale that is paused gets its amendments later, and the desk does not wait for that. */
    private static final int AMENDMENT_POLLS_MAX = 100;

    private final Host host;
    private final ServerCalls calls;
    private final LedgerReader reader;
    private final String name;
    /** Tells whether this client's replica of a sale has yet to apply some amendments. */
    private final BiPredicate<String, Amendments> lacks;

    public LedgerWriter(
            Host host, ServerCalls calls, LedgerReader reader, String name, BiPredicate<String, Amendments> lacks) {
        this.host = host;
        this.lacks = lacks;
        this.calls = calls;
        this.reader = reader;
        this.name = name;
    }

    /** Appends the changes in order, and stops at the first one that fails. */
    public CompletableFuture<Ledger> record(List<Change> changes, String reason) {
        CompletableFuture<String> recorded = CompletableFuture.completedFuture("{}");
        List<Change> stored;
        try {
            stored = changes.stream().map(reader::toStore).toList();
        } catch (LedgerException e) {
            boolean isCurrency = e.kind() == LedgerException.Kind.WRONG_CURRENCY;
            return CompletableFuture.failedFuture(
                    new RefusedException(isCurrency ? RefusalCode.WRONG_CURRENCY : RefusalCode.OTHER, e.getMessage()));
        }
        for (Change change : stored) {
            JsonObject argument = Json.object("byName", name, "reason", reason, "change", EntryJson.toJson(change));
            recorded = recorded.thenCompose(previous -> calls.call(RequestKind.RECORD, argument.toString()));
        }
        CompletableFuture<Ledger> read = recorded.thenCompose(last -> reader.readUpTo(
                        ReplyJson.parse(last, reply -> reply.numberOr("entry", -1L)))
                .exceptionally(failure -> {
                    throw new NoAnswerException("the entry was recorded, so do not repeat it, but the ledger could"
                            + " not be read afterwards: " + message(failure));
                }));
        return changes.stream().anyMatch(SaleAmendments::mayChange) ? read.thenCompose(this::afterAmendments) : read;
    }

    /** Waits for the running sales to follow the ledger, so that this client's next command finds them corrected. */
    private CompletableFuture<Ledger> afterAmendments(Ledger ledger) {
        CompletableFuture<Ledger> followed = new CompletableFuture<>();
        Map<String, Amendments> wanted = new HashMap<>();
        ledger.sales().stream()
                .filter(sale -> !sale.finished() && !sale.single())
                .forEach(sale ->
                        wanted.put(sale.saleId(), SaleAmendments.of(sale.saleId(), sale.bidders(), ledger.entries())));
        poll(wanted, AMENDMENT_POLLS_MAX, () -> followed.complete(ledger));
        return followed;
    }

    private void poll(Map<String, Amendments> wanted, int pollsLeft, Runnable then) {
        wanted.entrySet().removeIf(sale -> !lacks.test(sale.getKey(), sale.getValue()));
        if (wanted.isEmpty() || pollsLeft == 0) {
            then.run();
        } else {
            host.schedule(AMENDMENT_POLL_MS, () -> poll(wanted, pollsLeft - 1, then));
        }
    }

    public static boolean concernsCheckout(SaleWord command) {
        return DESK_COMMANDS.contains(command.action());
    }

    /**
     * Applies a desk command to the checkout once the sale has accepted it. The checkout outlasts the sale, so after
     * the sale's end the command applies to the checkout alone.
     */
    public CompletableFuture<BidResult> applyToCheckout(String saleId, SaleWord command, BidResult answer) {
        boolean isOver = !answer.accepted() && answer.seq() == 0;
        if (!answer.accepted() && !isOver) {
            return CompletableFuture.completedFuture(answer);
        }
        String argument = Json.object("auctionId", saleId, "action", command.type(), "clerk", command.text())
                .toString();
        CompletableFuture<String> applied = calls.call(RequestKind.DESK, argument);
        if (isOver) {
            String accepted =
                    Json.object("type", command.type(), "result", "accepted").toString();
            return applied.thenApply(body -> new BidResult(0, ReportedOutcome.of(accepted)));
        }
        return applied.thenApply(body -> answer).exceptionally(failure -> {
            throw new NoAnswerException("the sale accepted the command, but the checkout did not confirm it, so give it"
                    + " again: " + message(failure));
        });
    }

    private static String message(Throwable failure) {
        return (failure instanceof CompletionException ? failure.getCause() : failure).getMessage();
    }
}
