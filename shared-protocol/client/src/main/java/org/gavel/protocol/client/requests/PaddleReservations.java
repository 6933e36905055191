package org.gavel.protocol.client.requests;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.NoClusterException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.notation.Sellers;
import org.gavel.protocol.wire.Json;

/**
 * Holds a clerk's command back until the ring has reserved the paddles that it brings into a sale. A guest who checks
 * in therefore has the paddle before the command is sent, or never gets it. If the ring does not confirm, the command
 * is refused. Paddles of the room's own range, and those that the sale has already, need no ring.
 */
public final class PaddleReservations {
    /** This outlasts the election of a manager. The client's later commands wait too, to keep their order. */
    private static final long WAIT_MS = 5_000;

    private record Held(
            CompletableFuture<Void> cleared,
            Supplier<CompletableFuture<BidResult>> send,
            CompletableFuture<BidResult> answer) {}

    private final ServerCalls calls;
    private final Function<String, CompletableFuture<SaleInfo>> sales;

    private final Queue<Held> held = new ArrayDeque<>();

    public PaddleReservations(ServerCalls calls, Function<String, CompletableFuture<SaleInfo>> sales) {
        this.calls = calls;
        this.sales = sales;
    }

    /**
     * Sends a command after those before it, once no check-in can get its paddles.
     *
     * @param confirmed the paddles that the sale's own ring has reserved or allotted, to which this method adds
     */
    public CompletableFuture<BidResult> before(
            String saleId, Set<Integer> confirmed, SaleWord command, Supplier<CompletableFuture<BidResult>> send) {
        List<Integer> paddles = newPaddles(command, confirmed);
        if (paddles.isEmpty() && held.isEmpty()) {
            return send.get();
        }
        Held waiting = new Held(
                paddles.isEmpty() ? CompletableFuture.completedFuture(null) : clear(saleId, paddles, confirmed),
                send,
                new CompletableFuture<>());
        held.add(waiting);
        waiting.cleared().whenComplete((nothing, failure) -> release());
        return waiting.answer();
    }

    private static List<Integer> newPaddles(SaleWord command, Set<Integer> confirmed) {
        IntStream used = command.bidKind() != null || command.action() == SaleAction.PADDLE
                ? IntStream.of(command.paddle())
                : command.lots().stream().flatMapToInt(lot -> Sellers.paddle(lot.seller()).stream());
        return used.filter(paddle -> paddle >= SaleWord.FIRST_OWN_PADDLE && paddle <= SaleWord.PADDLE_MAX)
                .filter(paddle -> !confirmed.contains(paddle))
                .distinct()
                .boxed()
                .toList();
    }

    /** Asks the ring and the sale at once, because the answer of either may be enough. */
    private CompletableFuture<Void> clear(String saleId, List<Integer> paddles, Set<Integer> confirmed) {
        CompletableFuture<Void> cleared = new CompletableFuture<>();
        CompletableFuture<SaleInfo> asked = sales.apply(saleId).whenComplete((sale, failure) -> {
            if (failure == null && paddles.stream().allMatch(paddle -> has(sale, paddle))) {
                cleared.complete(null);
            }
        });
        String argument = Json.object("paddles", Json.array(paddles, paddle -> Bidder.inTheRoom("", paddle, "")
                        .id()
                        .toString()))
                .toString();
        calls.call(RequestKind.RESERVE, leftMs -> argument, WAIT_MS).whenComplete((body, failure) -> {
            if (failure == null) {
                confirmed.addAll(paddles);
                cleared.complete(null);
            } else {
                asked.whenComplete((sale, unread) -> cleared.completeExceptionally(refusal(paddles, failure)));
            }
        });
        return cleared;
    }

    private static boolean has(SaleInfo sale, int paddle) {
        return sale.bidders().stream().anyMatch(bidder -> bidder.paddle() == paddle);
    }

    private static Throwable refusal(List<Integer> paddles, Throwable failure) {
        if (failure instanceof NoClusterException) {
            return failure;
        }
        return new RefusedException("nothing was entered, because " + (paddles.size() == 1 ? "paddle " : "paddles ")
                + paddles.stream().map(String::valueOf).collect(Collectors.joining(", "))
                + " could not be reserved ("
                + (failure instanceof RefusedException ? failure.getMessage() : "no manager has answered")
                + "); try again, or use a paddle below " + SaleWord.FIRST_OWN_PADDLE);
    }

    private void release() {
        while (!held.isEmpty() && held.peek().cleared().isDone()) {
            Held next = held.remove();
            next.cleared().thenCompose(nothing -> next.send().get()).whenComplete((result, failure) -> {
                if (failure == null) {
                    next.answer().complete(result);
                } else {
                    next.answer()
                            .completeExceptionally(
                                    failure instanceof CompletionException ? failure.getCause() : failure);
                }
            });
        }
    }
}
