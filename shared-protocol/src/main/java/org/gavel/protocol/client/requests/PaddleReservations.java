package org.gavel.protocol.client.requests;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.text.Sellers;
import org.gavel.protocol.wire.Json;

/**
 * Tells the ring when a clerk has used a paddle from the range that it allots. The guest who later checked in with that
 * number would otherwise be billed for the clerk's bids, or be named as a seller.
 */
public final class PaddleReservations {
    /** A sale continues without a manager, so the clerk's answer waits no longer than this. */
    private static final long WAIT_MS = 2_000;

    /** A refusal is shown for this long, because the client cannot tell whether its advice has been followed. */
    private static final long REFUSAL_SHOWN_MS = 60_000;

    private record HeldAnswer(Set<Integer> awaited, Runnable release) {}

    private final Host host;
    private final ServerCalls calls;
    /** The paddles that are reserved or being reserved, of which there are at most {@link SaleWord#PADDLE_MAX}. */
    private final Set<Integer> requested = new HashSet<>();

    private final Set<Integer> unconfirmed = new TreeSet<>();
    private final Set<Integer> refused = new TreeSet<>();
    private final Queue<HeldAnswer> held = new ArrayDeque<>();
    private Consumer<String> warnings = sentence -> {};
    private boolean asking;
    private long refusedAtMs;
    private String refusalCause = "";

    public PaddleReservations(Host host, ServerCalls calls) {
        this.host = host;
        this.calls = calls;
    }

    public void onWarning(Consumer<String> listener) {
        warnings = listener;
    }

    /** Passes on answers in the order of their arrival. The first use of a paddle waits briefly for its reservation. */
    public CompletableFuture<BidResult> after(SaleWord command, CompletableFuture<BidResult> answer) {
        CompletableFuture<BidResult> passed = new CompletableFuture<>();
        answer.whenComplete((result, failure) -> {
            if (failure == null) {
                hold(result.accepted() ? newPaddles(command, result) : List.of(), () -> passed.complete(result));
            } else {
                hold(List.of(), () -> passed.completeExceptionally(failure));
            }
        });
        return passed;
    }

    /** Stops asking, and warns of the reservations that the ring has not confirmed. */
    public void close() {
        if (!unconfirmed.isEmpty()) {
            warnings.accept(warning("no manager has answered", unconfirmed));
        }
        unconfirmed.clear();
        releaseAnswers();
    }

    /** Returns the warning of a recent refusal, for programs that poll, or else null. */
    public String recentRefusal() {
        return refused.isEmpty() || host.nowMs() - refusedAtMs > REFUSAL_SHOWN_MS
                ? null
                : warning(refusalCause, refused);
    }

    private static String warning(String cause, Collection<Integer> paddles) {
        return "these paddles could not be reserved (" + cause + "), so a guest who checks in may get one;"
                + " add them to the guest list: "
                + paddles.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private List<Integer> newPaddles(SaleWord command, BidResult result) {
        IntStream used = command.bidKind() != null && command.paddle() > 0 && isForTheRoom(result)
                ? IntStream.of(command.paddle())
                : command.lots().stream().flatMapToInt(lot -> Sellers.paddle(lot.seller()).stream());
        return used.filter(paddle -> paddle >= SaleWord.FIRST_OWN_PADDLE && !requested.contains(paddle))
                .boxed()
                .toList();
    }

    private static boolean isForTheRoom(BidResult result) {
        String by = result.outcome().by();
        return !by.isEmpty() && Participant.isInTheRoom(Uid.parseHex(by));
    }

    private void hold(List<Integer> paddles, Runnable release) {
        HeldAnswer answer = new HeldAnswer(new HashSet<>(paddles), release);
        held.add(answer);
        if (requested.addAll(paddles)) {
            unconfirmed.addAll(paddles);
            paddles.forEach(refused::remove);
            host.schedule(WAIT_MS, () -> {
                answer.awaited().clear();
                releaseAnswers();
            });
            if (!asking) {
                ask();
            }
        }
        releaseAnswers();
    }

    private void releaseAnswers() {
        while (!held.isEmpty() && held.peek().awaited().stream().noneMatch(unconfirmed::contains)) {
            held.remove().release().run();
        }
    }

    /** The next use of these paddles asks again. */
    private void onRefusal(String cause, List<Integer> paddles) {
        if (recentRefusal() == null) {
            refused.clear();
        }
        paddles.forEach(requested::remove);
        refused.addAll(paddles);
        refusalCause = cause;
        refusedAtMs = host.nowMs();
        warnings.accept(warning(cause, paddles));
    }

    private void ask() {
        asking = !unconfirmed.isEmpty();
        if (!asking) {
            return;
        }
        List<Integer> paddles = List.copyOf(unconfirmed);
        String argument = Json.object("paddles", Json.array(paddles, paddle -> Bidder.inTheRoom("", paddle, "")
                        .id()
                        .toString()))
                .toString();
        calls.call("reserve", argument).whenComplete((body, failure) -> {
            boolean isRefused = failure instanceof RefusedException;
            if (isRefused && !unconfirmed.isEmpty()) {
                onRefusal(failure.getMessage(), paddles);
            }
            if (failure == null || isRefused) {
                paddles.forEach(unconfirmed::remove);
                ask();
                releaseAnswers();
            } else if (!unconfirmed.isEmpty()) {
                host.schedule(ServerCalls.REPEAT_MS, this::ask);
            }
        });
    }
}
